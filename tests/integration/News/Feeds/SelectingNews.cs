using System.Text;
using static NetworkBackend.Tests.Feeds.Syndication.FeedRules;

namespace NetworkBackend.Tests.Feeds;

/// <summary>What a partner's site shows: the news of some centres, and what they say together.</summary>
[Collection("gateway")]
public class SelectingNews(RunningGateway gateway)
{
    private string Site => gateway.Public.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);

    [Theory, InlineData(","), InlineData("&centre=")]
    public async Task the_centre_filter_combines_several_centres_across_pages(string and)
    {
        var (one, two, three) = (
            await gateway.CreateCentre(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        await Published("Ett", one);
        await Published("To", two, "hope");
        await Published("Tre", three);
        await Published("Fire", one, "hope");
        string[] expected = ["Fire", "To", "Ett"];
        Assert.Equal(expected, await Titles($"/feeds/all.json?centre={one}{and}{two}"));
        Assert.Equal(expected, await Titles($"/v1/feeds/all?centre={one}{and}{two}"));
        Assert.Equal(["Fire", "To"], await Titles($"/feeds/all.json?centre={one}{and}{two}&topic=hope"));
        Assert.Equal(["Fire", "To"], await Titles($"/v1/feeds/topics/hope?centre={one}{and}{two}"));
        Assert.Equal(["Fire", "Ett"], await Titles($"/v1/feeds/all?centre={one}"));

        var first = await gateway.Public.Get($"/v1/feeds/all?centre={one}{and}{two}&limit=2");
        Assert.Equal(["Ett"], await Titles(first.Text("next")));
        var page = (await gateway.Public.Get($"/feeds/all.json?centre={one}{and}{two}&limit=2"))
            .IsStatus(200)
            .Text("next_url");
        Assert.Equal(["Ett"], await Titles(page[Site.Length..]));
    }

    [Fact]
    public async Task a_filtered_feeds_title_and_self_link_name_the_filters()
    {
        var (one, two) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        (one, two) = string.CompareOrdinal(one, two) < 0 ? (one, two) : (two, one); // "centre-10" comes before "centre-9"
        var network = await gateway.CreateNetwork();
        var name = (await gateway.Public.Get($"/v1/networks/{network}")).Text("name");
        foreach (
            var (query, title) in new[]
            {
                ($"all.rss?centre={one}", one),
                ($"all.rss?centre={two},{one}", $"{one} og {two}"),
                ($"joint.rss?centre={one}&centre={two}", $"Felles saker: {one} og {two}"),
                ($"all.rss?network={network}&lang=nn", name),
                ("all.rss?tag=rus&place=hamar", "Alle saker: rus, nær Hamar"),
                ("joint.rss?tag=rus", "Felles saker: rus"),
                ($"centres/{one}.rss?topic=hope", $"{one}: håp"),
                ("all.rss", "Alle saker"),
                ("all.rss?limit=5", "Alle saker"),
            }
        )
        {
            var channel = Parse((await gateway.Public.Get($"/feeds/{query}")).IsStatus(200).Body)
                .Root!.Element("channel")!;
            Assert.Equal(title, channel.Element("title")!.Value);
        }

        var self = (await gateway.Public.Get($"/feeds/all.atom?centre={two}&centre={one}&centre={one}")).Header("Link");
        Assert.Contains($"<{Site}/feeds/all.atom?centre={one},{two}>; rel=\"self\"", self, StringComparison.Ordinal);
    }

    [Theory, InlineData("/feeds/all.rss"), InlineData("/v1/feeds/all")]
    public async Task an_unknown_or_malformed_centre_in_the_filter_is_named_in_the_error(string feed)
    {
        var centre = await gateway.CreateCentre();
        var unknown = (await gateway.Public.Get($"{feed}?centre={centre},nobody"))
            .IsProblem(404, "feed.not_found")
            .Json;
        Assert.StartsWith(
            "There is no centre `nobody`.",
            unknown.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        var wrong = (await gateway.Public.Get($"{feed}?centre={centre},K B T")).IsProblem(400, "query.invalid").Json;
        Assert.Contains(
            "`K B T`",
            wrong.GetProperty("errors").GetProperty("centre")[0].GetString(),
            StringComparison.Ordinal
        );
        await gateway.Public.Get($"{feed}?centre=").IsProblem(400, "query.invalid");
    }

    [Fact]
    public async Task an_update_is_in_the_joint_feed_only_while_two_centres_co_publish()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            ExampleItems.Update(owner, "Sammen", body: "", inviteCentres: [other])
        );
        await gateway
            .Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsStatus(200);
        await AssertJoint(false);
        await Answer("accept").IsStatus(200);
        await AssertJoint(true);
        await Answer("withdraw").IsStatus(200);
        await AssertJoint(false);

        Task<Reply> Answer(string answer) =>
            gateway.Operator.Post($"/v1/updates/{draft.Text("id")}/consents/{other}", new { answer });

        async Task AssertJoint(bool isJoint)
        {
            foreach (
                var path in new[]
                {
                    "/v1/feeds/joint",
                    "/v1/wall",
                    "/feeds/joint.atom",
                    "/feeds/joint.rss",
                    "/feeds/joint.html",
                    "/nyheter?felles=ja",
                }
            )
            {
                var page = Encoding.UTF8.GetString((await gateway.Public.Get(path)).IsStatus(200).Body);
                var joint =
                    path == "/v1/wall" ? page[..page.IndexOf("\"centres\":[{\"id\"", StringComparison.Ordinal)]
                    : path == "/feeds/joint.atom" ? string.Concat(page.Split("<entry").Skip(1))
                    : page; // without its tombstones
                Assert.True(
                    isJoint == joint.Contains(draft.Text("id"), StringComparison.Ordinal),
                    $"{path}: {isJoint}"
                );
            }
        }
    }

    private async Task Published(string title, string centre, params string[] topics) =>
        await RunningGateway.PublishUpdate(gateway.Operator, centre, title, topics);

    private async Task<IEnumerable<string>> Titles(string path) =>
        (await gateway.Public.Get(path)).IsStatus(200).Items.Select(it => it.GetProperty("title").GetString()!);
}
