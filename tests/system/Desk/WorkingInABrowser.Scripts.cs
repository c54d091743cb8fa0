using Microsoft.Playwright;
using NetworkBackend.Tests.Site;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Desk;

/// <summary>The picker, and scripts that wait or fail.</summary>
public partial class WorkingInABrowser
{
    [BrowserFact]
    public async Task organisations_can_be_picked_by_keyboard_and_are_kept_as_unsaved_input()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await BeginUpdate(context);
        await page.GetByLabel("Spør alle").FocusAsync();
        foreach (var key in new[] { "Space", "Tab", "Space" })
        {
            await page.Keyboard.PressAsync(key); // all regional centres, and then not the first
        }

        await page.GetByRole(AriaRole.Searchbox).FillAsync("KOMMUNE baerum");
        Assert.Empty(await Axe.Violations(page));
        await page.RunAndWaitForResponseAsync(
            () => page.Keyboard.PressAsync("Enter"),
            it => it.Request.PostData?.Split("spor=").Length == 5
        );
        await Go(page, page.Url);

        await Assertions.Expect(page.Locator("[name=spor]:checked")).ToHaveCountAsync(4);
        await Assertions.Expect(page.GetByLabel("Bærum kommune")).ToBeCheckedAsync();
        await Assertions.Expect(page.GetByLabel("Spør alle")).Not.ToBeCheckedAsync();
    }

    [BrowserFact]
    public async Task moving_the_cursor_while_a_paste_is_being_cleaned_keeps_the_text_intact()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await BeginUpdate(context);
        var editor = page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" });
        foreach (var key in new[] { "Control+End", "Control+Home", "Shift+ArrowRight", "Tab" })
        {
            await editor.FillAsync("AC");
            await editor.PressAsync("ArrowLeft");
            await editor.EvaluateAsync(
                """
                (editor) => {
                  window.convert = () => new Promise((resolve) => (window.answer = resolve));
                  const clipboardData = new DataTransfer();
                  clipboardData.setData('text/plain', 'B');
                  clipboardData.setData('text/html', '<i>B</i>');
                  editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
                }
                """
            );

            await page.Keyboard.PressAsync(key);
            await page.EvaluateAsync("answer('<p><em>B</em></p>')");

            Assert.Equal((key, "ABC"), (key, await editor.TextContentAsync()));
        }
    }

    [BrowserFact]
    public async Task saving_waits_for_a_paste_and_saves_nothing_if_its_conversion_fails()
    {
        await using var context = await site.Browser.NewContextAsync(
            new() { Locale = "nb-NO", Permissions = ["clipboard-read", "clipboard-write"] }
        );
        var page = await BeginUpdate(context);
        var address = page.Url;
        var status = page.Locator(".below [role=status]");
        await page.GetByLabel("Tittel").First.FillAsync("Våre krav");
        await Copy(page, "<h2>Krav</h2><ul><li>Tid</li><li>Ro</li></ul>", "Krav\nTid\nRo");

        var failing = await PasteAndSave();
        await failing.AbortAsync();
        await Assertions.Expect(status).ToContainTextAsync("Ingenting er lagret");
        Assert.Equal(address, page.Url);

        var slow = await PasteAndSave();
        await slow.ContinueAsync();
        await page.GetByText("Utkastet er lagret.").WaitForAsync();
        await Assertions.Expect(page.Locator("textarea[data-editor]")).ToHaveValueAsync("## Krav\n\n- Tid\n- Ro");

        async Task<IRoute> PasteAndSave()
        {
            TaskCompletionSource<IRoute> conversion = new();
            await page.RouteAsync("**/innliming", route => conversion.SetResult(route), new() { Times = 1 });
            await page.EvaluateAsync("window.abortAfter = () => undefined"); // the test decides when it fails
            await page.Locator(".written").ClickAsync();
            await page.Keyboard.PressAsync("Control+A");
            await page.Keyboard.PressAsync("Control+V");
            await page.GetByRole(AriaRole.Button, new() { Name = "Lagre uten å publisere" }).ClickAsync();
            await Assertions.Expect(status).ToContainTextAsync("Venter på det du limte inn");
            return await conversion.Task;
        }
    }

    [BrowserFact]
    public async Task failing_scripts_show_a_warning_and_the_plain_form_still_publishes()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        await context.AddInitScriptAsync("document.execCommand = URL.createObjectURL = window.Option = undefined");
        var page = await BeginUpdate(context);
        var content = SiteFiles.Find("/site/share.jpg")!.Value.Content;
        FilePayload photograph = new()
        {
            Name = "hus.jpg",
            MimeType = "image/jpeg",
            Buffer = content,
        };
        await Assertions.Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("virker ikke i denne nettleseren");

        await page.FillAsync("[name=tittel-nb]", "Uten skript");
        await page.FillAsync("[name=tekst-nb]", "Det går likevel.");

        // No other test works with this member. An earlier partner has a checkbox, and is not in the list.
        await page.SelectOptionAsync("select[name=spor]", "klepp");
        await page.GetByLabel("Legg til bilde").SetInputFilesAsync(photograph);
        await Assertions.Expect(page.Locator(".pictures .trouble")).ToContainTextAsync("hus.jpg");
        await page.GetByLabel("Legg til bilde").SetInputFilesAsync(photograph);
        await page.FillAsync("[name=alt]", "Et hus");
        await Press(page, "Publiser");

        await Assertions.Expect(page.Locator(".preview").GetByAltText("Et hus")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("p.done")).ToContainTextAsync("Klepp kommune");
    }

    private async Task<IPage> BeginUpdate(IBrowserContext context)
    {
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await page.GotoAsync($"{site.Address}/desk/sagatun/saker/ny");
        return page;
    }
}
