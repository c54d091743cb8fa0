using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

[Trait("Size", "long")]
public partial class SharingTheWeekOnAPhone(LivingADayOnAPhone.SiteWithClock site)
    : IClassFixture<LivingADayOnAPhone.SiteWithClock>
{
    private static readonly string[] weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

    [BrowserFact]
    public async Task two_taps_share_the_week_and_a_browser_without_a_share_menu_copies_it()
    {
        using var day = await StagedDay.Create(site, site.Clock);
        await day.AddGroup("Turgruppe", 11);
        await using var context = await OpenPhone(hasScripts: true);
        await context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await context.AddInitScriptAsync("navigator.share = async (data) => { window.shared = data.text; }");
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, day.Centre, "reader"));
        var share = page.GetByRole(AriaRole.Button, new() { Name = "Del", Exact = true });

        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Uka", Exact = true }));
        await Assertions.Expect(share).ToBeInViewportAsync();
        await share.ClickAsync();

        var shared = await page.EvaluateAsync<string>("window.shared");
        Assert.Contains("11–13 Turgruppe, gratis", shared, StringComparison.Ordinal);
        Assert.EndsWith(page.Url, shared, StringComparison.Ordinal);
        Assert.Empty(await Axe.Violations(page));

        await page.EvaluateAsync("navigator.share = undefined");
        await share.ClickAsync();
        await Assertions.Expect(page.GetByText("Kopiert.")).ToBeVisibleAsync();
        Assert.Equal(shared, await page.EvaluateAsync<string>("navigator.clipboard.readText()"));
    }

    [BrowserFact]
    public async Task the_text_can_be_copied_without_scripts()
    {
        using var day = await StagedDay.Create(site, site.Clock);
        await using var context = await OpenPhone(hasScripts: false);
        var page = await context.NewPageAsync();
        await page.GotoAsync($"{site.Address}/uke/{day.Centre}");

        await page.Locator(".sharing summary").ClickAsync();

        await Assertions.Expect(page.GetByLabel("Kopier teksten")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("Skriv ut", new() { Exact = true })).ToBeHiddenAsync();
    }

    [BrowserFact]
    public async Task twelve_dates_fill_one_sheet_in_large_type() => Assert.Equal((1, "24px"), await Print(dates: 12));

    [BrowserFact]
    public async Task forty_dates_take_two_sheets() => Assert.Equal(2, (await Print(dates: 40)).Sheets);

    [GeneratedRegex(@"/Type\s*/Page\b")]
    private static partial Regex SheetOfPaper();

    /// <summary>Asserts that every date, the address and the QR code are printed.</summary>
    private async Task<(int Sheets, string FontSize)> Print(int dates)
    {
        using var day = await StagedDay.Create(site, site.Clock);
        for (var number = 0; number < dates; number++)
        {
            var group = await day.AddGroup($"Gruppe nummer {number + 1}", 10);
            var hour = 9 + number / weekdays.Length;
            var time = new
            {
                days = new[] { weekdays[number % weekdays.Length] },
                starts = $"{hour:00}:00",
                ends = $"{hour + 2}:30",
            };
            await site
                .Operator.Patch($"/v1/offerings/{group}", new { times = new[] { time } }, IfMatch.Any)
                .IsStatus(200);
        }

        await using var context = await OpenPhone(hasScripts: true);
        var page = await context.NewPageAsync();
        await page.GotoAsync($"{site.Address}/uke/{day.Centre}?uke={day.Today.AddDays(7):O}");
        await page.EmulateMediaAsync(new() { Media = Microsoft.Playwright.Media.Print });
        await Assertions.Expect(page.Locator(".week li:visible")).ToHaveCountAsync(dates);
        await Assertions.Expect(page.Locator(".qr svg")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator(".visit").GetByText("Storgata 1")).ToBeVisibleAsync();

        var paper = Encoding.Latin1.GetString(await page.PdfAsync(new() { PreferCSSPageSize = true }));
        var fontSize = await page.Locator(".week").EvaluateAsync<string>("it => getComputedStyle(it).fontSize");
        return (SheetOfPaper().Count(paper), fontSize);
    }

    private Task<IBrowserContext> OpenPhone(bool hasScripts) =>
        site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
                JavaScriptEnabled = hasScripts,
            }
        );
}
