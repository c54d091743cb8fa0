using Microsoft.Playwright;
using NetworkBackend.Tests.CalendarFeeds.Files;
using NetworkBackend.Tests.Feeds.Syndication;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// A webmaster makes addresses at <c>/del</c> without JavaScript, and other programs show what its preview showed.
/// </summary>
public partial class VisitingInABrowser
{
    [BrowserFact]
    public async Task the_sharing_page_builds_working_feed_urls_from_a_partners_choices()
    {
        var update = (
            await site.Operator.Post(
                "/v1/updates",
                new
                {
                    owner = "sagatun",
                    publish = true,
                    inviteCentres = new[] { "kbt" },
                    tags = new[] { "Rus" },
                    topics = new[] { "hope" },
                    texts = new[]
                    {
                        new
                        {
                            language = "nb",
                            title = "Veien videre",
                            body = "",
                        },
                        new
                        {
                            language = "nn",
                            title = "Vegen vidare",
                            body = "",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");
        await site.Operator.Post($"/v1/updates/{update}/consents/kbt", new { answer = "accept" }).IsStatus(200);
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                JavaScriptEnabled = false,
                ViewportSize = new() { Width = 390, Height = 844 },
            }
        );
        var page = await context.NewPageAsync();

        await Choose(page, "Nyheter", "Rus", "Innlandet");
        await page.GetByLabel("Språk").SelectOptionAsync("nn");
        Assert.Equal("Vegen vidare", (await Result(page, "all.rss?lang=nn&region=Innlandet&tag=rus"))[0]);

        await Choose(page, "Felles saker", "Håp", "Egenmakt");
        Assert.Equal("Veien videre", (await Result(page, "joint.rss?topic=empowerment,hope"))[0]);

        await Choose(page, "Høringssvar");
        await page.GetByLabel("Fra og med").FillAsync("2018-01-01");
        await Result(page, "responses.rss?from=2018-01-01");

        await Choose(page, "Det som skjer");
        await page.GetByLabel("I nærheten av").FillAsync("hamar");
        await Result(page, "activities.rss?place=hamar");
        if (OtherReaders.AreHere)
        {
            var calendar = await site.Public.Http.GetByteArrayAsync(await page.Locator("#google").InputValueAsync());
            var week = await OtherReaders.KhalLists(
                calendar,
                DateOnly.FromDateTime(TestClock.OrdinaryDay.Date),
                days: 7
            );
            Assert.Contains(week, it => it.Contains("Morgenkaffe", StringComparison.Ordinal));
        }
    }

    [BrowserFact]
    public async Task a_misconfigured_embed_snippet_shows_an_explanatory_error()
    {
        await using var context = await site.Browser.NewContextAsync();
        var page = await context.NewPageAsync();
        await page.SetContentAsync(
            $"""
            <div data-feed="{site.Address}/feeds/all.rss?topic=rus"></div>
            <div data-feed="{site.Address}/feeds/all.rss?centre=ktb"></div>
            <div data-feed="{site.Address}/nyheter"></div>
            <script type="module" src="{site.Address}/site/embed.js"></script>
            """
        );
        await Assertions
            .Expect(page.Locator("[data-feed]"))
            .ToContainTextAsync(["topic must be one of belonging", "no centre `ktb`", "ends in .rss"]);
    }

    [BrowserFact]
    public async Task the_snippet_loads_the_smallest_size_of_a_picture()
    {
        await using var context = await site.Browser.NewContextAsync();
        var page = await context.NewPageAsync();
        await page.SetContentAsync(
            $"""
            <div data-feed="{site.Address}/feeds/all.rss?limit=100"></div>
            <script type="module" src="{site.Address}/site/embed.js"></script>
            """
        );

        var picture = page.Locator("img").First;
        await picture.EvaluateAsync("it => it.scrollIntoView()");
        await Assertions.Expect(picture).ToHaveJSPropertyAsync("naturalWidth", 480);
    }

    private async Task Choose(IPage page, string list, params string[] boxes)
    {
        await page.GotoAsync($"{site.Address}/del");
        await SiteInABrowser.Follow(page.Locator("#valg").GetByRole(AriaRole.Link, new() { Name = list }));
        foreach (var box in boxes)
        {
            await page.GetByLabel(box, new() { Exact = true }).First.CheckAsync();
        }
    }

    /// <summary>Sends the form, and returns the titles of the preview.</summary>
    private async Task<IReadOnlyList<string>> Result(IPage page, string feed)
    {
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Button, new() { Name = "Lag adressen" }));
        Assert.Equal($"{site.Address}/feeds/{feed}", await page.Locator("#reader").InputValueAsync());
        var address = await page.Locator("#wordpress").InputValueAsync();
        Assert.Contains("placeholder=true", address, StringComparison.Ordinal);
        var titles = await page.Locator(".preview a").AllTextContentsAsync();
        Assert.NotEmpty(titles);

        await using var context = await site.Browser.NewContextAsync();
        var partner = await context.NewPageAsync();
        await partner.SetContentAsync(await page.Locator("#snippet").InputValueAsync());
        await Assertions.Expect(partner.Locator("li > a")).ToHaveTextAsync(titles);
        if (OtherFeedReaders.AreHere)
        {
            var parsed = await OtherFeedReaders.Feedparser(address);
            Assert.False(parsed.GetProperty("bozo").GetBoolean());
            Assert.Equal(
                titles,
                parsed
                    .GetProperty("entries")
                    .EnumerateArray()
                    .Take(titles.Count)
                    .Select(it => it.GetProperty("title").GetString())
            );
            using OtherFeedReaders.NewsboatUser newsboat = new(address);
            Assert.Empty(titles.Except((await newsboat.Reload()).Select(it => it.Title)));
        }

        return titles;
    }
}
