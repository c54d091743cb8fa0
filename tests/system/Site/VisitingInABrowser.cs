using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Site;

[Trait("Size", "long")]
public partial class VisitingInABrowser(SiteInAnOrdinaryWeek site) : IClassFixture<SiteInAnOrdinaryWeek>
{
    /// <summary>Every kind of page with everything that can be on it, and what stands for a missing one.</summary>
    [BrowserFact]
    public async Task no_public_page_has_an_accessibility_violation_in_light_or_dark_mode()
    {
        var all = await Addresses();
        Assert.Equal("", await site.FindBarriers(all, 320, ColorScheme.Dark));
        Assert.Equal("", await site.FindBarriers(all, 320, ColorScheme.Light));
        Assert.Equal("", await site.FindBarriers(all, 1280, ColorScheme.Dark));
        Assert.Equal("", await site.FindBarriers(all, 1280, ColorScheme.Light));
    }

    [BrowserFact]
    public async Task the_most_visited_pages_have_no_accessibility_violation() =>
        Assert.Equal(
            "",
            await site.FindBarriers(
                ["/", "/nyheter", "/tilbud", "/aktiviteter", "/sentre/eksempel-mjosa", "/del"],
                320,
                ColorScheme.Light
            )
        );

    [BrowserFact]
    public async Task the_accessibility_check_detects_low_contrast_and_missing_alt_text()
    {
        await using var context = await site.Browser.NewContextAsync();
        var page = await context.NewPageAsync();
        await page.GotoAsync($"{site.Address}/kontakt");
        await page.Locator("h1")
            .EvaluateAsync(
                """
                title => {
                  Object.assign(title.style, { color: '#ccc', background: '#fff', borderImage: 'none' });
                  title.after(new Image(9, 9));
                }
                """
            );

        var violations = await Axe.Violations(page);

        Assert.Equal(["color-contrast", "image-alt"], violations.Select(it => it.Split(':')[0]));
    }

    /// <summary>As somebody would who knows only the address, without JavaScript.</summary>
    [BrowserFact]
    public async Task a_visitor_without_javascript_finds_an_activity_signatories_and_a_phone_number()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                JavaScriptEnabled = false,
                ViewportSize = new() { Width = 390, Height = 800 },
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync(site.Address);
        await SiteInABrowser.Follow(page.Locator("[aria-labelledby=skjer] a[href*='/aktiviteter/']").First);
        Assert.Contains("Meld deg på", await page.Locator("main").InnerTextAsync(), StringComparison.Ordinal);

        await page.GetByText("Meny", new() { Exact = true }).ClickAsync();
        await SiteInABrowser.Follow(page.Locator("details").GetByRole(AriaRole.Link, new() { Name = "Høringssvar" }));
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Den første uka hjemme" }));
        Assert.Contains("Signert", await page.Locator(".signatures").InnerTextAsync(), StringComparison.Ordinal);

        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Kontakt", Exact = true }));
        Assert.Equal(
            "tel:+4762509755",
            await page.GetByRole(AriaRole.Link, new() { Name = "62 50 97 55" }).GetAttributeAsync("href")
        );
    }

    /// <summary>Two taps from the front page, for somebody who only knows where they are.</summary>
    [BrowserFact]
    public async Task a_visitor_finds_the_weeks_agenda_near_a_place_and_prints_one_page()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                JavaScriptEnabled = false,
                ViewportSize = new() { Width = 390, Height = 800 },
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync(site.Address);
        await page.GetByLabel("Hvor er du?").FillAsync("hamar");
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Button, new() { Name = "Finn nærmeste" }));
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Det som skjer nær Hamar" }));
        Assert.Contains("Morgenkaffe", await page.Locator("main").InnerTextAsync(), StringComparison.Ordinal);

        var paper = Encoding.Latin1.GetString(await page.PdfAsync(new() { PreferCSSPageSize = true }));
        Assert.Single(SheetOfPaper().Matches(paper));
    }

    /// <summary>The last snippet of the guide for webmasters, in a page of their own.</summary>
    [BrowserFact]
    public async Task the_guides_embed_snippet_shows_news_and_agenda_on_a_partners_page()
    {
        var guide = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "partners", "embed.md"));
        var snippet = HtmlBlock()
            .Matches(guide)[^1]
            .Groups["html"]
            .Value.Replace("https://nettverk.example.org", site.Address, StringComparison.Ordinal);
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 800 },
            }
        );
        var page = await context.NewPageAsync();
        await page.SetContentAsync($"<!doctype html><title>Kommunen</title>{snippet}");
        var lists = page.Locator("[data-feed] > ul");
        await Assertions.Expect(lists).ToHaveCountAsync(2);
        Assert.StartsWith(
            $"{site.Address}/nyheter/",
            await lists.First.Locator("a").First.GetAttributeAsync("href"),
            StringComparison.Ordinal
        );
        Assert.Equal(5, await lists.Last.Locator("li").CountAsync());

        var title = await lists.Last.Locator("a").First.InnerTextAsync();
        await SiteInABrowser.Follow(lists.Last.Locator("a").First);
        Assert.EndsWith(await page.Locator("h1").InnerTextAsync(), title, StringComparison.Ordinal);
    }

    /// <summary>
    /// The front page is small, and nothing on it is outside of a phone's screen when the text is twice as large.
    /// </summary>
    [BrowserFact]
    public async Task the_front_page_is_under_20_kb_and_fits_a_phone_at_200_percent_text_size()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 320, Height = 800 },
            }
        );
        var page = await context.NewPageAsync();
        var front = await page.GotoAsync(site.Address);
        Assert.InRange((await front!.BodyAsync()).Length, 5_000, 20_000);
        var links = await page.Locator("main a")
            .EvaluateAllAsync<string[]>(
                "all => all.map(it => it.getAttribute('href')).filter(it => /-(upd|act|con)-/.test(it))"
            );
        Assert.Equal(links.Distinct(), links);
        await page.EvaluateAsync("document.documentElement.style.fontSize = '200%'");
        Assert.Equal(320, await page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
    }

    [BrowserFact]
    public async Task on_a_phone_the_front_page_shows_an_open_door_at_once_and_has_at_most_five_screens()
    {
        const int Screen = 844;
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = Screen },
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync(site.Address);

        await Assertions.Expect(page.Locator(".doors .open").First).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.InRange(await page.EvaluateAsync<int>("document.documentElement.scrollHeight"), Screen, 5 * Screen);
    }

    [GeneratedRegex("^```html\n(?<html>.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex HtmlBlock();

    [GeneratedRegex(@"/Type\s*/Page\b")]
    private static partial Regex SheetOfPaper();

    private async Task<IReadOnlyList<string>> Addresses()
    {
        await using var context = await site.Browser.NewContextAsync();
        var page = await context.NewPageAsync();
        List<string> addresses =
        [
            "/",
            "/nn",
            "/nyheter",
            "/aktiviteter",
            "/aktiviteter?tidligere=ja",
            "/sentre",
            "/sentre/sagatun",
            "/nettverk",
            "/nettverk/knutepunkt",
            "/del",
            "/del?list=activities&place=hamar",
            "/feeds/activities.html",
            "/horingssvar",
            "/sok?q=recovery",
            "/sok?q=xyzzy",
            "/sok?q=krise",
            "/sentre?sted=Elverum",
            "/sentre?sted=hamr",
            "/sentre/midtpunktet",
            "/sentre/eksempel-mjosa",
            "/tilbud?sted=hamr",
            "/tilbud?uke=2027-W03",
            "/uke/eksempel-mjosa",
            "/lettlest",
            "/davvisamegiella",
            "/om",
            "/feeds/all.html",
            "/kontakt",
            "/personvern",
            "/tilgjengelighet",
            "/finnes-ikke",
            "/feeds.html",
        ];
        foreach (var list in new[] { "/nyheter", "/aktiviteter", "/horingssvar", "/tilbud" })
        {
            await page.GotoAsync($"{site.Address}{list}");
            addresses.Add(await page.Locator($"main a[href^='{list}/']").First.GetAttributeAsync("href") ?? "");
        }

        return addresses;
    }
}
