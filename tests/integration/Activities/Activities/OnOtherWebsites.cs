using System.Net;
using System.Xml.Linq;
using static NetworkBackend.Tests.Feeds.Syndication.FeedRules;

namespace NetworkBackend.Tests.Activities;

/// <summary>The feed of what is on next, which WordPress and others show as a list.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class OnOtherWebsites(RunningGateway gateway)
{
    private string Site => gateway.Public.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);

    [Fact]
    public async Task the_activity_feed_lists_the_soonest_first_with_time_and_page_link()
    {
        var (one, two, three) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var network = await gateway.CreateNetwork();
        var late = await Open(one, "Kurs", new(2099, 9, 16, 16, 0, 0, TimeSpan.Zero));
        var soon = await Open(two, "Kafé & prat", new(2099, 9, 15, 16, 30, 0, TimeSpan.Zero));
        await Open(three, "Annet", new(2099, 9, 14, 16, 0, 0, TimeSpan.Zero));

        var both = string.Join(',', new[] { one, two }.Order(StringComparer.Ordinal));
        var items = await Items($"centre={both}");
        Assert.Equal(
            ["Tirsdag 15. september 2099 kl. 18.30–20.30: Kafé & prat", "Onsdag 16. september 2099 kl. 18–20: Kurs"],
            items.Select(it => it.Element("title")!.Value)
        );
        Assert.Equal(
            [$"{Site}/aktiviteter/kafe-prat-{soon}", $"{Site}/aktiviteter/kurs-{late}"],
            items.Select(it => it.Element("link")!.Value)
        );
        Assert.All(items, it => Assert.Null(it.Element("pubDate"))); // websites would sort by it
        Assert.Single(await Items($"centre={both}&limit=1"));

        await gateway
            .Operator.Post($"/v1/activities/{soon}/shape", new { to = "cancelled", reason = "Syk" }, IfMatch.Any)
            .IsStatus(200);
        await Waiting.Until(async () =>
            (await Items($"centre={two}")).Single().Element("title")!.Value
            == "Avlyst: tirsdag 15. september 2099 kl. 18.30–20.30: Kafé & prat"
        );

        // WordPress shows an empty feed as an error.
        Assert.Equal([$"{Site}/tilbud"], (await Items($"network={network}")).Select(it => it.Element("link")!.Value));
    }

    [Theory]
    [InlineData(6, "nb", "Tirsdag 15. september 2099 kl. 18–24")]
    [InlineData(3, "en", "Tuesday 15 September 2099 at 18:00–21:00")]
    [InlineData(44, "nn", "Tysdag 15. september 2099 kl. 18 – torsdag 17. september 2099 kl. 14")]
    public async Task every_format_of_the_activity_feed_shows_the_end_time(int hours, string language, string expected)
    {
        var centre = await gateway.CreateCentre();
        await Open(centre, "Tur", new(2099, 9, 15, 16, 0, 0, TimeSpan.Zero), hours);

        foreach (var format in new[] { "rss", "atom", "json", "html" })
        {
            var feed = await gateway.Public.Http.GetStringAsync(
                $"/feeds/activities.{format}?centre={centre}&lang={language}"
            );
            Assert.Contains($"{expected}: ", WebUtility.HtmlDecode(feed), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task the_activity_feed_gives_404_for_an_unknown_centre_and_400_for_an_unknown_parameter()
    {
        await gateway.Public.Get("/feeds/activities.rss?centre=nobody").IsProblem(404, "feed.not_found");
        await gateway.Public.Get("/feeds/activities.rss?network=nothing").IsProblem(404, "feed.not_found");
        await gateway.Public.Get("/feeds/activities.rss?senter=kbt").IsProblem(400, "query.invalid");
    }

    private async Task<XElement[]> Items(string query)
    {
        var feed = await gateway.Public.Get($"/feeds/activities.rss?{query}");
        Assert.Empty(
            BrokenByRss(feed.IsStatus(200).Body, $"{Site}/feeds/activities.rss?{query}", feed.Header("Content-Type"))
        );
        return [.. Parse(feed.Body).Descendants("item")];
    }

    private async Task<string> Open(string owner, string title, DateTimeOffset starts, int hours = 2)
    {
        var activity = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(owner, starts, starts.AddHours(hours), title, seats: 10, place: "Hamar")
        );
        foreach (var step in new[] { "confirm", "open" })
        {
            await gateway
                .Operator.Post($"/v1/activities/{activity.Text("id")}/{step}", null, IfMatch.Any)
                .IsStatus(200);
        }

        return activity.Text("id");
    }
}
