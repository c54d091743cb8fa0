using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Tests.Site;
using NetworkBackend.Web.Desk.Demo;
using static Microsoft.Playwright.Assertions;

namespace NetworkBackend.Tests.Desk;

/// <summary>Does on a phone what the demo's tour says, and nothing else. A reworded step fails the test.</summary>
public sealed class FollowingThingsToTry(SiteInAnOrdinaryWeek site) : IClassFixture<SiteInAnOrdinaryWeek>
{
    [BrowserFact]
    public async Task each_step_of_the_tour_has_its_result_when_followed_literally()
    {
        ViewportSize phone = new() { Width = 390, Height = 844 };
        await using var context = await site.Browser.NewContextAsync(new() { ViewportSize = phone });
        var page = await context.NewPageAsync();
        var codes = await site.Services.GetRequiredService<DemoLeader>().IssueSignInLink(CancellationToken.None);
        await page.GotoAsync(site.Address + DemoSignInPages.SignInPathFor(codes!, "en"));
        await Press(page, "Sign in");

        await page.Locator(".brand > summary").ClickAsync();
        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Locator(".brand > ul")).ToBeHiddenAsync();

        await PublishTogether(page);
        await SignTogether(page);
        await OrganiseTogether(page);
        await CountVisits(page);
        await ShareTheWeek(page);
    }

    private async Task PublishTogether(IPage page)
    {
        await BeginStep(
            page,
            "Write an update, tick another centre and publish. Switch to that centre and co-publish."
        );
        await page.Locator("[name=tittel-en]").FillAsync("Open day");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.TypeAsync("Welcome in");
        await page.Locator("[name=spor][value=eksempel-midt]").CheckAsync();
        await Press(page, "Publish");
        await SwitchTo(page, "Midt");
        await Press(page, "Co-publish");

        var newest = (await site.Public.Get("/v1/feeds/joint")).Items.First();
        Assert.Equal("Welcome in", newest.GetProperty("summary").GetString());
    }

    private static async Task SignTogether(IPage page)
    {
        await BeginStep(
            page,
            "As Mjøsa, accept the two suggestions, then sign. Switch to Lågen and sign. "
                + "Switch back, finalise the response and mark it as sent."
        );
        await Press(page, "Accept");
        await Press(page, "Accept");
        await Sign(page);
        await SwitchTo(page, "Lågen");
        await Sign(page);
        await SwitchTo(page, "Mjøsa");
        await page.Locator("summary", new() { HasText = "finalise" }).ClickAsync();
        await Press(page, "Finalise the response");
        await Press(page, "Mark as sent");

        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "View on the site" }).First);
        await Expect(page.Locator(".signatures")).ToContainTextAsync("Mjøsa");
        await Expect(page.Locator(".signatures")).ToContainTextAsync("Lågen");
        await page.GoBackAsync();
    }

    private static async Task OrganiseTogether(IPage page)
    {
        var day = TestClock.OrdinaryDay.AddDays(7).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        await BeginStep(page, "Plan it, invite another centre and publish. Switch to that centre and co-organise.");
        await page.Locator("[name=tittel]").FillAsync("Waffle day");
        await page.Locator("[name=fra]").FillAsync($"{day}T12:00");
        await page.Locator("[name=hvor]").First.CheckAsync();
        await page.GetByRole(AriaRole.Radio, new() { Name = "Drop in" }).CheckAsync();
        await page.Pick("spor", "eksempel-fjell");
        await Press(page, "Publish");
        await SwitchTo(page, "Fjell");
        await Press(page, "Co-organise");

        await Expect(page.Locator("main > .done")).ToBeVisibleAsync();
    }

    private static async Task CountVisits(IPage page)
    {
        await BeginStep(page, "Open the latest month, enter how many visited today and save.");
        var before = await page.Locator("#huset").InnerTextAsync();
        await SiteInABrowser.Follow(page.Locator("[aria-labelledby=huset] a").Last);
        await page.Locator("main input[type=number]").Last.FillAsync("9");
        await Press(page, "Save");

        await Expect(page.Locator("#huset")).Not.ToHaveTextAsync(before);
    }

    private static async Task ShareTheWeek(IPage page)
    {
        await BeginStep(page, "Press ‘Share’ to get it as text, or ‘Print’ for a sheet to put up.");

        await Expect(page.Locator("main button:text-is('Share')")).ToBeVisibleAsync();
        await Expect(page.Locator("main button:text-is('Print')")).ToBeVisibleAsync();
        await Expect(page.Locator(".week")).ToContainTextAsync("Vi tar med kakao");
    }

    private static async Task BeginStep(IPage page, string instruction)
    {
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Things to try" }));
        await SiteInABrowser.Follow(page.Locator(".suggestions li", new() { HasText = instruction }).Locator("a"));
    }

    private static async Task SwitchTo(IPage page, string centre)
    {
        await Expect(page.GetByText("Centres to call")).ToHaveCountAsync(0);
        await page.Locator(".brand > summary").ClickAsync();
        await SiteInABrowser.Follow(page.Locator(".brand a", new() { HasText = centre }));
    }

    private static async Task Sign(IPage page)
    {
        await page.Locator("[name=svar][value=Sign]").CheckAsync();
        await Press(page, "Submit answer");
    }

    /// <summary>Waits until the button is gone, because a script can send its form some time after the click.</summary>
    private static async Task Press(IPage page, string label)
    {
        var button = page.Locator($"main button:text-is('{label}'):visible").First;
        await button.EvaluateAsync("it => it.toggleAttribute('data-pressed')");
        await button.ClickAsync();
        await Expect(page.Locator("[data-pressed]")).ToHaveCountAsync(0, new() { Timeout = 60_000 });
        await SiteInABrowser.WaitUntilLoaded(page);
    }
}
