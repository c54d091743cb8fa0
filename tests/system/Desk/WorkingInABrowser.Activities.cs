using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>The form of an activity on a phone.</summary>
public partial class WorkingInABrowser
{
    [BrowserFact]
    public Task staff_publish_and_reschedule_an_activity_in_few_taps() => PublishAndMove(hasScripts: true);

    [BrowserFact]
    public Task staff_publish_and_reschedule_an_activity_without_javascript() => PublishAndMove(hasScripts: false);

    [BrowserFact]
    public async Task one_save_of_an_activity_invites_one_member_and_names_another_as_partner()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await BeginActivity(context);
        await Assertions.Expect(page.Locator(".questions > details, .question details")).ToHaveCountAsync(1);
        await Assertions.Expect(page.Locator(".networks")).ToBeHiddenAsync();
        await page.FillAsync("[name=tittel]", "Fagdag");
        await page.Pick("spor", "usn");
        await page.CheckAsync("[name=bare-nevn][value=usn]");
        await page.Pick("spor", "trondheim");
        await Assertions.Expect(page.Locator(".networks")).ToBeVisibleAsync();

        await Press(page, "Lagre utkastet");

        await Assertions.Expect(page.Locator("[name=partner]:checked")).ToHaveAttributeAsync("value", "usn");
        var unanswered = page.Locator(".who li", new() { HasText = "Har ikke" });
        await Assertions.Expect(unanswered.Filter(new() { HasText = "Trondheim kommune" })).ToBeVisibleAsync();
    }

    [BrowserFact]
    public async Task filled_in_activity_fields_stay_visible_when_another_option_is_chosen()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await BeginActivity(context);
        await page.GetByLabel("Bare på nett").CheckAsync();
        await page.FillAsync("[name=mote]", "teams");
        await page.GetByLabel("Meld deg på").CheckAsync();
        await page.FillAsync("[name=pamelding]", "kurs.example");

        await page.GetByLabel("Hos oss").CheckAsync();
        await page.GetByLabel("Bare kom").CheckAsync();

        await Assertions.Expect(page.Locator("[name=plasser]")).ToBeHiddenAsync();
        await Assertions.Expect(page.Locator("[name=mote]")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("[name=pamelding]")).ToBeVisibleAsync();
    }

    private async Task<IPage> BeginActivity(IBrowserContext context)
    {
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "varres", "editor"));
        await page.GotoAsync($"{site.Address}/desk/varres/aktiviteter/ny");
        return page;
    }

    private async Task PublishAndMove(bool hasScripts)
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
                Locale = "nb-NO",
                JavaScriptEnabled = hasScripts,
            }
        );
        var page = await BeginActivity(context);

        // Six taps: two to get here, the start, two answers and the button.
        await Assertions.Expect(page.Locator("[name=tittel]")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync("Vafler");
        await page.FillAsync("[name=fra]", "2099-01-19T18:00");
        await page.GetByLabel("Hos oss").PressAsync("Space");
        await page.GetByLabel("Bare kom").PressAsync("Space");
        await Assertions.Expect(page.Locator("[name=plasser]")).ToBeHiddenAsync();
        await Assertions.Expect(page.Locator("[name=mote]")).ToBeHiddenAsync();
        await Press(page, "Publiser");

        await page.GetByText("Endre eller avlys").PressAsync("Enter");
        await page.WaitForLoadStateAsync();
        await page.FillAsync("[name=fra]", "2099-04-02T10:00");
        await page.GetByLabel("Meld deg på").CheckAsync();
        await page.FillAsync("[name=plasser]", "8");
        await Press(page, "Lagre");

        await Assertions.Expect(page.Locator(".top .state")).ToHaveTextAsync("Åpen for påmelding");
        await Assertions.Expect(page.Locator(".facts")).ToContainTextAsync("Torsdag 2. april");
        await Assertions.Expect(page.Locator("[name=til]")).ToHaveValueAsync("2099-04-02T12:00");
        if (hasScripts)
        {
            await page.GetByText("Endre eller avlys").ClickAsync();
            await page.GetByText("Flere valg").ClickAsync();
            await page.GetByLabel("Hos et annet senter").CheckAsync();
            Assert.Empty(await Axe.Violations(page));
            await page.GetByLabel("Hos oss").CheckAsync();
            await SiteInABrowser.Follow(page.Locator(".facts").GetByText("Avlys"));
            Assert.Empty(await Axe.Violations(page));
        }

        await page.GotoAsync($"{site.Address}/desk/varres/aktiviteter/ny?ganger=flere");
        await Assertions.Expect(page.Locator("[data-dates] input:visible")).ToHaveCountAsync(1);
    }
}
