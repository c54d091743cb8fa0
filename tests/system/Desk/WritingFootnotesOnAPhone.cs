using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

[Trait("Size", "long")]
public sealed class WritingFootnotesOnAPhone(RespondingOnPhones.EmptyServer server)
    : IClassFixture<RespondingOnPhones.EmptyServer>
{
    private const string SelectWordsBefore =
        "it => getSelection().setBaseAndExtent(it.parentNode, 0, it.previousSibling, it.previousSibling.length)";

    [BrowserFact]
    public async Task a_note_is_pasted_changed_and_added_in_the_editor()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = SiteInABrowser.Chromium, Args = ["--no-sandbox"] }
        );
        var lead = await RespondingOnPhones.Phone.SignIn(browser, server, await server.CreateCentre());
        lead.Page.Dialog += (_, dialog) => dialog.AcceptAsync("Fylket");
        await lead.Page.GotoAsync($"{lead.Home}/svar/ny");
        await lead.Fill("tittel", "Ny lov");
        await lead.Fill("fra", "Departementet");
        await lead.Fill("frist", "2099-03-01");
        await lead.Press("Lagre");

        await lead.Tap(lead.Editor);
        await lead.Paste("<p>Mange bor alene.<a href='#_ftn1'>[1]</a><div id=ftn1><p>Side 1</div>");
        await lead.Editor.GetByText("Side 1").WaitForAsync();
        await lead.Page.Keyboard.PressAsync("ArrowLeft");
        foreach (var _ in "Side 1")
        {
            await lead.Page.Keyboard.PressAsync("Backspace");
        }

        await lead.Page.Keyboard.TypeAsync("Side ");
        await lead.Page.EvaluateAsync("text => navigator.clipboard.writeText(text)", "14\nog 15");
        await lead.Page.Keyboard.PressAsync("Control+V");
        await lead.Editor.GetByText("og 15").WaitForAsync();
        await lead.Page.Keyboard.TypeAsync("\nVeien er lang.");
        await lead.Press("Fotnote");
        await lead.Page.Keyboard.TypeAsync(" Takk.");
        await lead.Editor.Locator("[data-footnote]").First.EvaluateAsync(SelectWordsBefore);
        await lead.Page.Keyboard.PressAsync("Backspace");
        await lead.Page.Keyboard.TypeAsync("Flere bor alene.");
        await lead.Examine();
        await lead.Tap(lead.Page.Locator("form.writing .answers button:not([name])"));

        await lead.Shows("Veien er lang.2 Takk.");
        Assert.Equal(["1. Side 14 og 15", "2. Fylket"], await lead.Page.Locator(".footnotes p").AllInnerTextsAsync());
        await lead.Examine();
    }
}
