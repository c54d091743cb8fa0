using System.Text;
using Microsoft.Playwright;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>Pasting, links and pictures in the form for news.</summary>
public partial class WorkingInABrowser
{
    [BrowserFact]
    public async Task the_rich_text_editor_saves_formatting_and_leaves_untouched_text_byte_for_byte()
    {
        await using var context = await site.Browser.NewContextAsync(
            new() { Locale = "nb-NO", Permissions = ["clipboard-read", "clipboard-write"] }
        );
        var page = await OpenItem(context);
        var text = page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" });
        await page.GetByLabel("Tittel").First.FillAsync("Tur til elva");
        await text.ClickAsync();
        await page.Keyboard.TypeAsync("Bli med til ");
        await Press(page, "Fet");
        await page.Keyboard.TypeAsync("elva");
        await Press(page, "Fet");
        await page.Keyboard.PressAsync("Enter");
        await Copy(
            page,
            "<ol><li>Kaffe</li><li>Tur</li></ol><p>Ta med <img alt=\"🎉\" src=\"https://static.example/emoji.php\"></p>",
            "Kaffe\nTur\nTa med "
        );
        await page.Keyboard.PressAsync("Control+V");
        await Assertions.Expect(text.Locator("ol > li")).ToHaveCountAsync(2);
        await Press(page, "Lagre uten å publisere");
        await page.GetByText("Utkastet er lagret.").WaitForAsync();
        var field = page.Locator("textarea[data-editor]");
        const string written = "Bli med til **elva**\n\n1. Kaffe\n2. Tur\n\nTa med 🎉";
        Assert.Equal(written, await field.InputValueAsync());

        // Marks of other people's texts stay as they are.
        await ShowPlainText(page);
        await field.FillAsync(written.Replace("**elva**", "__elva__", StringComparison.Ordinal));
        await Press(page, "Vis slik det blir");
        await text.Locator("li").Last.ClickAsync();
        await page.Keyboard.PressAsync("End");
        await page.Keyboard.TypeAsync(" på ski");
        await Press(page, "Lagre uten å publisere");
        await page.GetByText("Utkastet er lagret.").WaitForAsync();
        Assert.Equal("Bli med til __elva__\n\n1. Kaffe\n2. Tur på ski\n\nTa med 🎉", await field.InputValueAsync());

        // A link from marked words, and undo.
        await text.Locator("p").First.ClickAsync();
        await page.Keyboard.PressAsync("Control+A");
        await Copy(page, null, "https://example.org/b");
        await page.Keyboard.PressAsync("Control+V");
        await Assertions.Expect(text.Locator("a[href='https://example.org/b']").First).ToBeVisibleAsync();
        await page.Keyboard.PressAsync("Control+Z");
        await Assertions.Expect(text.Locator("a")).ToHaveCountAsync(0);
    }

    [BrowserFact]
    public async Task a_text_pasted_over_the_whole_old_one_keeps_its_own_structure()
    {
        await using var context = await site.Browser.NewContextAsync(
            new() { Locale = "nb-NO", Permissions = ["clipboard-read", "clipboard-write"] }
        );
        var page = await OpenItem(context);
        var field = page.Locator("textarea[data-editor]");
        var text = page.Locator(".written");
        await Copy(
            page,
            "<p>Vi støtter det.</p><p>Helt.</p><h1>Krav</h1><ol><li>Tid</li><li>Ro</li></ol>",
            "Vi støtter det.\nHelt.\nKrav\nTid\nRo"
        );
        await ShowPlainText(page);
        string[] oldTexts = ["## Før\n\nTekst.", "- En\n  - To", "> Sitat", "## Før\n\n|a|b|\n|-|-|\n|c|d|"];

        foreach (var old in oldTexts)
        {
            await field.FillAsync(old);
            await Press(page, "Vis slik det blir");
            await text.ClickAsync();
            await text.PressAsync("Control+A");
            await text.PressAsync("Control+V");
            await Assertions.Expect(text.Locator("ol > li")).ToHaveCountAsync(2);
            await Press(page, "Vis som ren tekst");

            await Assertions.Expect(field).ToHaveValueAsync("Vi støtter det.\n\nHelt.\n\n## Krav\n\n1. Tid\n2. Ro");
        }
    }

    [BrowserFact]
    public async Task both_editors_warn_about_pasted_tracked_changes_and_advise_on_a_dropped_file()
    {
        await using var context = await site.Browser.NewContextAsync(
            new() { Locale = "nb-NO", Permissions = ["clipboard-read", "clipboard-write"] }
        );
        var page = await OpenItem(context);
        var field = page.Locator("textarea[data-editor]");
        var status = page.Locator(".below [role=status]");
        var dataTransfer = await page.EvaluateHandleAsync(
            "() => { const it = new DataTransfer(); it.items.add(new File(['x'], 'utkast.docx')); return it; }"
        );
        await Copy(
            page,
            "<p>Gi <span class=msoDel><del>15</del></span>20.</p><div class=msocomtxt>Tør vi?</div>",
            "Gi 1520. Tør vi?"
        );

        await PasteAndDrop(page.Locator(".written"));
        await ShowPlainText(page);
        await PasteAndDrop(field);
        await Assertions.Expect(field).ToHaveValueAsync("Gi 20.Gi 20.");

        await context.SetOfflineAsync(true);
        await field.PressAsync("Control+V");
        await Assertions.Expect(status).ToContainTextAsync("Se etter at kommentarer og slettet tekst ikke ble med");

        async Task PasteAndDrop(ILocator editor)
        {
            await editor.ClickAsync();
            await editor.PressAsync("Control+V");
            await Assertions.Expect(status).ToContainTextAsync("Kommentarer og slettet tekst ble ikke med");
            await editor.DispatchEventAsync("drop", new { dataTransfer });
            await Assertions.Expect(status).ToContainTextAsync("kopier teksten og lim den inn");
        }
    }

    /// <summary>By keyboard alone: Tab leads to the text, and Shift+Tab from there to the buttons.</summary>
    [FirefoxFact]
    public async Task the_rich_text_editor_produces_the_expected_markdown_in_firefox()
    {
        await using var firefox = await Firefox.Start();
        await firefox.Open($"{site.Address}/logg-inn?kode={await Visitor.IssueLink(site, "sagatun", "editor")}");
        await firefox.Run(
            "[...document.querySelectorAll('button')].find((it) => it.textContent.includes('Logg inn som')).click()"
        );
        await firefox.WaitUntil("location.pathname.startsWith('/desk/')");
        await firefox.Open($"{site.Address}/desk/sagatun/saker/ny");
        await firefox.Run("document.querySelector('[name=tittel-nb]').focus()");
        await firefox.Type("Tur{Tab}Bli med til {Control+b}elva{Control+b} nå{Enter}Kaffe");
        await firefox.Type("{Shift+Tab}{Right}{Right}{Right}{Enter} og te{Enter}Tur{Enter}{Enter}Takk!");
        await firefox.Run("getSelection().selectAllChildren(document.querySelector('.written b'))");
        await firefox.Type("fjorden");
        await firefox.Run(
            "[...document.querySelectorAll('button')].find((it) => it.textContent.trim() === 'Lagre uten å publisere').click()"
        );
        await firefox.WaitUntil("document.body.textContent.includes('Utkastet er lagret.')");

        Assert.Equal(
            "Bli med til **fjorden** nå\n\n- Kaffe og te\n- Tur\n\nTakk!",
            await firefox.Run("document.querySelector('textarea[data-editor]').value")
        );
    }

    /// <summary>
    /// On-screen keyboards and spelling correction replace what they have written so far, and send no keys.
    /// </summary>
    [BrowserFact]
    public async Task on_screen_keyboard_input_is_inserted_once_and_at_the_cursor()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 800 },
                HasTouch = true,
                Locale = "nb-NO",
            }
        );
        var page = await OpenItem(context);
        var keyboard = await context.NewCDPSessionAsync(page);
        var text = page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" });
        await text.TapAsync();
        await Compose("B", "Bål");
        await page.GetByRole(AriaRole.Button, new() { Name = "Overskrift" }).TapAsync(); // in the middle of a word
        await Compose("k", "kveld");
        await Write("kveld");
        await page.Keyboard.PressAsync("Enter");
        await Write("Ta med ");
        await page.GetByRole(AriaRole.Button, new() { Name = "Fet" }).TapAsync();
        await Compose("v", "vd");
        await Write("vd");
        await page.Keyboard.PressAsync("ArrowLeft");
        await Compose("e");
        await Write("e");
        await page.Keyboard.PressAsync("End");
        await page.GetByRole(AriaRole.Button, new() { Name = "Fet" }).TapAsync();
        await Write(" hjem");
        await page.Keyboard.PressAsync("Enter");
        await Write("Pølser");
        await page.GetByRole(AriaRole.Button, new() { Name = "Liste" }).TapAsync();
        await Write("brød");

        await ShowPlainText(page);

        await Assertions
            .Expect(page.Locator("textarea[data-editor]"))
            .ToHaveValueAsync("## Bålkveld\n\nTa med **ved** hjem\n\n- Pølserbrød");

        async Task Compose(params string[] steps)
        {
            foreach (var step in steps)
            {
                await keyboard.SendAsync(
                    "Input.imeSetComposition",
                    new()
                    {
                        ["text"] = step,
                        ["selectionStart"] = step.Length,
                        ["selectionEnd"] = step.Length,
                    }
                );
            }
        }

        Task Write(string text) => keyboard.SendAsync("Input.insertText", new() { ["text"] = text });
    }

    [BrowserFact]
    public async Task a_chosen_picture_is_previewed_and_needs_alt_text_before_the_upload()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await OpenItem(context);
        await page.GotoAsync($"{site.Address}/desk/sagatun/senteret");
        await page.GetByText("bilde og mer").ClickAsync();
        var (file, words) = (page.Locator("[name=bilde]"), page.Locator("[name=alt]"));
        var large = await page.EvaluateAsync<string>(
            "() => { const it = document.createElement('canvas'); [it.width, it.height] = [2000, 1000]; return it.toDataURL('image/png').split(',')[1]; }"
        );
        await file.SetInputFilesAsync(
            new FilePayload
            {
                Name = "Sommerfest.png",
                MimeType = "image/png",
                Buffer = Convert.FromBase64String(large),
            }
        );

        await Assertions.Expect(page.Locator("fieldset img.thumb").Last).ToBeVisibleAsync();
        await page.WaitForFunctionAsync(
            "() => document.querySelector('[name=bilde]').files[0].name === 'Sommerfest.jpg'"
        );
        var stored = await words.InputValueAsync();
        await words.ClearAsync();
        await Press(page, "Lagre");
        Assert.False(await words.EvaluateAsync<bool>("it => it.validity.valid"));

        await file.SetInputFilesAsync(
            new FilePayload
            {
                Name = "IMG_1.HEIC",
                MimeType = "image/heic",
                Buffer = Encoding.ASCII.GetBytes("ftypheic"),
            }
        );

        await page.GetByText("Ta et skjermbilde av det").WaitForAsync();
        await words.FillAsync(stored);
        await Press(page, "Lagre");
        await page.GetByText("Opplysningene er lagret.").WaitForAsync();
    }

    /// <summary>Three taps replace a report: on the field, on the file, and on the button.</summary>
    [BrowserFact]
    public async Task a_report_can_be_attached_and_replaced_at_the_same_url_on_a_phone()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 800 },
                Locale = "nb-NO",
            }
        );
        var page = await OpenItem(context);
        await page.GetByLabel("Tittel").FillAsync("Rapporten");
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).FillAsync("Les den.");
        await page.GetByLabel("Legg ved fil").SetInputFilesAsync(Report("Utgave 1"));
        await Press(page, "Publiser");
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Vis på nettstedet" }));
        var printed = await page.GetByRole(AriaRole.Link, new() { Name = "Last ned" }).GetAttributeAsync("href");
        await page.GoBackAsync();

        await page.GetByText("Rett saken").ClickAsync();
        await page.GetByLabel("Ny versjon av «rapport.pdf»").SetInputFilesAsync(Report("Utgave 2"));
        await Press(page, "Lagre endringen");

        await page.GetByText("Endringen er publisert.").WaitForAsync();
        Assert.Equal(Report("Utgave 2").Buffer, (await site.Public.Get(printed!)).Body);
        Assert.Equal(390, await page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"));
    }

    private static FilePayload Report(string text) =>
        new()
        {
            Name = "rapport.pdf",
            MimeType = "application/pdf",
            Buffer = Papers.Pdf(text),
        };

    private async Task<IPage> OpenItem(IBrowserContext context)
    {
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await page.GotoAsync($"{site.Address}/desk/sagatun/saker/ny");
        return page;
    }

    /// <summary>Copies a text, with its format if the other program has one.</summary>
    private static async Task Copy(IPage page, string? html, string plain) =>
        await page.EvaluateAsync(
            """
            ([html, plain]) => navigator.clipboard.write([new ClipboardItem({
              'text/plain': new Blob([plain], { type: 'text/plain' }), ...(html && { 'text/html': new Blob([html], { type: 'text/html' }) }),
            })])
            """,
            new[] { html, plain }
        );

    private static async Task ShowPlainText(IPage page)
    {
        await page.Locator("details:has(> [data-editor-options]) > summary").ClickAsync();
        await Press(page, "Vis som ren tekst");
    }
}
