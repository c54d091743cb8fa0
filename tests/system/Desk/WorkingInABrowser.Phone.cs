using Microsoft.Playwright;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>What somebody sees on a phone, and how often they tap.</summary>
public partial class WorkingInABrowser
{
    private const string VisibleFields =
        "[...document.querySelectorAll('main :is(input, textarea, select, [contenteditable])')]"
        + ".filter((it) => it.checkVisibility() && !it.matches(':is(.questions, .picker) .tick input')).length";

    private const string MenuHeight = "Math.round(document.querySelector('header nav').getBoundingClientRect().height)";

    [BrowserFact]
    public async Task a_joint_update_can_be_published_from_a_short_form_on_a_phone()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
                Locale = "nb-NO",
            }
        );
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        foreach (
            var (form, mostFields) in new[]
            {
                ("aktiviteter/ny", 7),
                ("aktiviteter/ny?ganger=flere", 8),
                ("saker/ny", 6),
            }
        )
        {
            await page.GotoAsync($"{site.Address}/desk/sagatun/{form}");
            Assert.InRange(await page.EvaluateAsync<int>(VisibleFields), 4, mostFields);
            Assert.InRange(await page.EvaluateAsync<int>(MenuHeight), 44, 60);
        }

        foreach (var width in new[] { 320, 360, 470, 390 })
        {
            await page.SetViewportSizeAsync(width, 844);
            Assert.InRange(await page.EvaluateAsync<int>(MenuHeight), 44, 60);
        }

        // Nine taps: the link to this form, the text, two for each file, two centres, and the button.
        await Assertions.Expect(page.Locator("[name=tittel-nb]")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync("Felles tur");
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).FillAsync("Bli med.");
        await ChooseFiles(page);
        await page.Keyboard.TypeAsync("Et bål");
        await page.Locator("[name=spor]").Nth(1).CheckAsync();
        await page.Locator("[name=spor]").Nth(2).CheckAsync();

        // An interruption loses only the document, and the form names it.
        await page.RunAndWaitForResponseAsync(
            () => page.Locator("[name^=alt-]").FillAsync("Ild"),
            it => it.Request.PostData?.Contains("=Ild", StringComparison.Ordinal) == true
        );
        await Go(page, page.Url);
        await Assertions.Expect(page.Locator(".unsaved")).ToContainTextAsync("velge det på nytt: plan.pdf");
        await ChoosePlan(page);
        await Press(page, "Publiser");

        await Assertions.Expect(page.Locator(".preview").GetByAltText("Ild")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator(".preview")).ToContainTextAsync("plan.pdf");
        await Assertions.Expect(page.Locator("a[href^='sms:']")).ToHaveCountAsync(2);
        Assert.Equal(0, await page.EvaluateAsync<int>(VisibleFields));
    }

    [BrowserFact]
    public async Task the_centres_to_invite_are_visible_without_scrolling_on_a_laptop()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 1280, Height = 900 },
                Locale = "nb-NO",
            }
        );

        var page = await BeginUpdate(context);

        await Assertions.Expect(page.Locator("input[name=spor]").Last).ToBeInViewportAsync(new() { Ratio = 1 });
        await Assertions.Expect(page.GetByRole(AriaRole.Searchbox)).ToBeInViewportAsync(new() { Ratio = 1 });
    }

    private static async Task ChoosePlan(IPage page)
    {
        FilePayload plan = new()
        {
            Name = "plan.pdf",
            MimeType = "application/pdf",
            Buffer = Papers.Pdf("Dette er planen for turen til fjells."),
        };
        var chooser = await page.RunAndWaitForFileChooserAsync(() => page.GetByLabel("Legg ved fil").ClickAsync());
        await chooser.SetFilesAsync(plan);
        await Assertions.Expect(page.GetByLabel("Legg ved fil")).ToHaveCSSAsync("opacity", "1");
    }

    private static async Task ChooseFiles(IPage page)
    {
        var pixel = Convert.FromBase64String(
            "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg=="
        );
        await ChoosePlan(page);
        await page.GetByLabel("Legg til bilde")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "ild.png",
                    MimeType = "image/png",
                    Buffer = pixel,
                }
            );
        await Assertions.Expect(page.Locator("[name^=alt-]")).ToBeFocusedAsync();
    }
}
