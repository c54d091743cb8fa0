using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>The form of an activity on a phone.</summary>
public partial class WorkingInABrowser
{
    [BrowserFact]
    public Task publishes_and_moves_an_activity_in_few_taps() => PublishAndMove(hasScripts: true);

    [BrowserFact]
    public Task publishes_and_moves_an_activity_without_scripts() => PublishAndMove(hasScripts: false);

    private async Task PublishAndMove(bool hasScripts)
    {
        await using var context = await site.Browser.NewContextAsync(new()
        {
            ViewportSize = new() { Width = 390, Height = 844 }, Locale = "nb-NO", JavaScriptEnabled = hasScripts,
        });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.Link(site, "varres", "editor"));
        await page.GotoAsync($"{site.Address}/desk/varres/aktiviteter/ny");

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

        await Assertions.Expect(page.Locator(".lead")).ToContainTextAsync("Åpen for påmelding · torsdag 2. april");
        await Assertions.Expect(page.Locator("[name=til]")).ToHaveValueAsync("2099-04-02T12:00");
        if (hasScripts)
        {
            await page.GetByText("Endre eller avlys").ClickAsync();
            await page.GetByText("Flere valg").ClickAsync();
            await page.GetByLabel("Hos et annet senter").CheckAsync();
            Assert.Empty(await Axe.Violations(page));
            await page.GetByLabel("Hos oss").CheckAsync();
            await Press(page, "Avlys");
            Assert.Empty(await Axe.Violations(page));
        }
    }
}
