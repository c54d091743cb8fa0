using Microsoft.Playwright;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// English words have other lengths, so every kind of page is also opened in English on the narrowest phone.
/// </summary>
public sealed class ReadingEnglishInABrowser(SiteInAnOrdinaryWeek site) : IClassFixture<SiteInAnOrdinaryWeek>
{
    private const string Centre = "eksempel-mjosa";
    private const int Width = 320;

    [BrowserFact, Trait("Size", "long")]
    public async Task the_english_site_has_no_accessibility_violation()
    {
        using Visitor reader = new(site.Public.Http.BaseAddress!);
        var pages = await EnglishCrawl
            .Pages(reader, ofEachKind: 1, "/en", "/en/sok?q=crisis", "/en/missing")
            .ToListAsync();

        var barriers = await site.FindBarriers([.. pages.DistinctBy(it => it.Split('?')[0])], Width, ColorScheme.Light);
        Assert.True(barriers.Length == 0, barriers);
    }

    [BrowserFact, Trait("Size", "long")]
    public async Task the_english_desk_has_no_accessibility_violation()
    {
        using var leader = await Visitor.SignInAt(site, Centre, "leader");
        var pages = await EnglishCrawl.Pages(leader, ofEachKind: 1, $"/desk/{Centre}").ToListAsync();

        var barriers = await site.FindBarriers(
            [$"/desk/{Centre}?sprak=en", .. pages[1..]],
            Width,
            ColorScheme.Light,
            await Visitor.IssueLink(site, Centre, "leader")
        );
        Assert.True(barriers.Length == 0, barriers);
    }
}
