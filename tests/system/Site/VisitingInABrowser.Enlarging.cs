using Microsoft.Playwright;

namespace NetworkBackend.Tests.Site;

/// <summary>A phone of 390 pixels at 200 %.</summary>
public partial class VisitingInABrowser
{
    private const int PhoneWidth = 390;

    [BrowserFact]
    public async Task no_word_is_broken_at_200_percent_text_size_on_the_most_visited_pages()
    {
        await using var context = await site.Browser.NewContextAsync();
        var page = await context.NewPageAsync();
        var offering = await FirstLink(page, "/tilbud", "a[href^='/tilbud/']");
        var activity = await FirstLink(page, "/", "[aria-labelledby=skjer] a[href^='/aktiviteter/']");
        var signUp = await FirstLink(page, activity, "a[href^='/pamelding/']");
        string[] pages =
        [
            "/",
            "/sentre?sted=Elverum",
            "/tilbud",
            "/aktiviteter",
            "/nyheter",
            "/sentre/eksempel-mjosa",
            offering,
            activity,
        ];
        var englishSignUp = signUp.Replace("sprak=nb", "sprak=en", StringComparison.Ordinal);

        await AssertReadableWhenEnlarged(page, [.. pages, signUp, .. pages.Select(it => In("/en", it)), englishSignUp]);
    }

    [BrowserFact]
    public async Task no_word_is_broken_at_200_percent_text_size_on_any_page()
    {
        await using var context = await site.Browser.NewContextAsync();
        var pages = await Addresses();
        string[] translated = [.. pages.Where(it => it != "/nn" && !it.StartsWith("/feeds", StringComparison.Ordinal))];

        await AssertReadableWhenEnlarged(
            await context.NewPageAsync(),
            [.. pages, .. translated.Select(it => In("/nn", it)), .. translated.Select(it => In("/en", it))]
        );
    }

    private static string In(string languagePrefix, string address) => languagePrefix + address.TrimEnd('/');

    private async Task<string> FirstLink(IPage page, string address, string selector)
    {
        await page.GotoAsync($"{site.Address}{address}");
        return (await page.Locator($"main {selector}").First.GetAttributeAsync("href"))!;
    }

    private async Task AssertReadableWhenEnlarged(IPage page, string[] addresses)
    {
        List<string> broken = [];
        foreach (var address in addresses)
        {
            // Zoom halves the width that the page sees.
            await page.SetViewportSizeAsync(PhoneWidth / 2, 400);
            await page.GotoAsync($"{site.Address}{address}");
            broken.AddRange((await BrokenWords.On(page)).Select(it => $"{address}, zoomed: {it}"));

            await page.SetViewportSizeAsync(PhoneWidth, 800);
            await page.EvaluateAsync("document.documentElement.style.fontSize = '200%'");
            broken.AddRange((await BrokenWords.On(page)).Select(it => $"{address}, large text: {it}"));
        }

        Assert.True(broken.Count == 0, string.Join('\n', broken));
    }
}
