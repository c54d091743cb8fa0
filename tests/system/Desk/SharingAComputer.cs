using System.Text.RegularExpressions;
using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>A visitor, staff and a volunteer use one browser in turn. Its next user must find nobody's name.</summary>
[Trait("Size", "long")]
public partial class SharingAComputer(SiteInABrowser site) : IClassFixture<SiteInABrowser>
{
    private const string HarmlessWord = "vaffelkafe";

    private string _activity = "";
    private string _doorLink = "";

    private string Desk => $"{site.Address}/desk/sagatun";

    [BrowserFact]
    public async Task no_name_stays_in_the_browser_history_or_autofill_data()
    {
        await OpenActivity();
        using SharedComputer computer = new(site, Secrets());

        await computer.Use(async page =>
        {
            await SignUpAndLeave(page);
            await computer.SearchBackwards(page);
        });
        await computer.Use(async page =>
        {
            await WorkAndSignOut(page);
            await computer.SearchBackwards(page);
        });
        await computer.Use(HelpAtTheDoor);
        await computer.SearchProfile();

        // These show that the browser has saved anything at all.
        Assert.Contains(HarmlessWord, computer.Suggestions);
        Assert.Contains(_doorLink, computer.Addresses);
        Assert.True(computer.Traces.Count == 0, string.Join('\n', computer.Traces));
    }

    [GeneratedRegex("Solveig|Torvald|Gunnhild|Ragnvald|metadon|91234567", RegexOptions.IgnoreCase)]
    private static partial Regex Secrets();

    /// <summary>It begins so soon that the list at the door is open.</summary>
    private async Task OpenActivity()
    {
        var starts = TestClock.Now.AddHours(1);
        var created = await site.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity("sagatun", starts, starts.AddHours(1), seats: 9)
        );
        _activity = created.IsStatus(201).Text("id");
        await site
            .Operator.Post($"/v1/activities/{_activity}/confirm", new { announce = false }, IfMatch.Any)
            .IsStatus(200);
        await site.Operator.Post($"/v1/activities/{_activity}/open", null, IfMatch.Any).IsStatus(200);
    }

    private async Task SignUpAndLeave(IPage page)
    {
        await page.GotoAsync($"{site.Address}/sok");
        await Submit(page, "Søk", ("q", HarmlessWord));
        await page.GotoAsync($"{site.Address}/pamelding/{_activity}/mistet-lenken");
        await Submit(page, "Send meg lenken", ("epost", "solveig@senteret.example"));
        await page.GotoAsync($"{site.Address}/pamelding/{_activity}");
        await Submit(
            page,
            "Meld meg på",
            ("navn", "Solveig Li"),
            ("kontakt", "solveig@"),
            ("merknad", "Går på metadon")
        );
        await Submit(page, "Meld meg på", ("kontakt", "solveig@senteret.example"));
        await Submit(page, "Lagre det jeg har rettet", ("navn", "Solveig Lie"), ("telefon", "91234567"));
        await Submit(page, "Steng lenken og gå ut");
    }

    private async Task WorkAndSignOut(IPage page)
    {
        await page.GotoAsync($"{site.Address}/logg-inn?kode={await Visitor.IssueLink(site, "sagatun", "leader")}");
        await page.Locator("[name=delt]").First.CheckAsync();
        await Submit(page, await SiteInABrowser.SignInButton(page).InnerTextAsync());
        await KeepTheList(page);
        await AnswerARequest(page);
        await page.GotoAsync($"{Desk}/meg");
        await Submit(page, "Logg ut");
    }

    private async Task KeepTheList(IPage page)
    {
        await page.GotoAsync($"{Desk}/aktiviteter/{_activity}/folk");
        await Submit(page, "Legg til og kryss av", ("navn", "Torvald Moe"), ("kontakt", "torvald@senteret.example"));
        await Submit(page, "Legg til og kryss av", ("navn", "Gunnhild Vik"), ("kontakt", "gunnhild@senteret.example"));
        await OpenFormOfFirstPerson(page, "Rett");
        await Submit(page, "Lagre endringen", ("navn", "Gunnhild Wik"), ("epost", "gunnhild@"));
        await Submit(page, "Lagre endringen", ("epost", "gunnhild.wik@senteret.example"));
        await OpenFormOfFirstPerson(page, "Egen lenke");
        await Submit(page, "Vis personens egen lenke");
        await Submit(page, "Lag en lenke");
        _doorLink = await page.Locator("#dor input[readonly]").InputValueAsync();
        await FindByName(page, "moe Torvald", "Torvald Moe");
        await page.GotoAsync($"{Desk}/aktiviteter/{_activity}/kursbevis");
    }

    private async Task AnswerARequest(IPage page)
    {
        await page.GotoAsync($"{Desk}/innsyn");
        await Submit(page, "Søk", ("sok", "Gunnhild"));
        await Submit(page, "Vis alt");
        await Submit(page, "Slett alt for godt");
        await page.GotoAsync($"{Desk}/saker");
        await Submit(page, "Søk", ("sok", "Gunnhild"));
        await SiteInABrowser.Follow(page.GetByText("Søk også i høringssvar og kronikker"));
        await Submit(page, "Søk", ("sok", "Gunnhild Wik"));
        await page.GotoAsync($"{Desk}/kolleger");
        await Submit(page, "Lag lenke", ("navn", "Ragnvald Eng"));
        await page.GotoAsync($"{Desk}/kolleger");
        var removal = await page.Locator("li:has-text('Ragnvald') a[href$='/fjern']").GetAttributeAsync("href");
        await page.GotoAsync($"{site.Address}{removal}");
    }

    private async Task HelpAtTheDoor(IPage page)
    {
        await page.GotoAsync(_doorLink);
        await Submit(page, "Åpne lista");
        await FindByName(page, "Solveig", "Solveig Lie");
        await page.Context.SetOfflineAsync(true);
        await page.GetByRole(AriaRole.Button, new() { Name = "Kryss av" }).ClickAsync();
        await page.GetByText("Ikke lagret ennå").WaitForAsync();
        await page.Context.SetOfflineAsync(false);
        await page.Locator("li:visible .state.open").WaitForAsync();
    }

    private static async Task OpenFormOfFirstPerson(IPage page, string link)
    {
        await page.Locator(".lines summary").First.ClickAsync();
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = link, Exact = true }));
    }

    private static async Task FindByName(IPage page, string typed, string found)
    {
        await page.GetByLabel("Søk etter navn").FillAsync(typed);
        await page.GetByLabel("Søk etter navn").PressAsync("Enter");
        await Assertions.Expect(page.Locator(".tasks h3:visible, .lines .name:visible")).ToHaveTextAsync([found]);
    }

    /// <summary>Fills in and sends the first form that has the button, also in a fold.</summary>
    private static async Task Submit(IPage page, string label, params (string Field, string Text)[] typed)
    {
        await page.EvaluateAsync("document.querySelectorAll('main details').forEach((it) => (it.open = true))");
        var button = page.GetByRole(AriaRole.Button, new() { Name = label, Exact = true });
        var form = page.Locator("main form", new() { Has = button }).First;
        foreach (var (field, text) in typed)
        {
            await form.Locator($"[name={field}]").FillAsync(text);
        }

        await SiteInABrowser.Follow(form.Locator(button));
    }
}
