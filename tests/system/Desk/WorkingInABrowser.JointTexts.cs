using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>Three centres and a member write an op-ed, and prepare an oral hearing, on their phones.</summary>
public partial class WorkingInABrowser
{
    [BrowserFact]
    public async Task several_organisations_write_an_op_ed_and_oral_hearing_notes_together()
    {
        await using var lead = await Author.SignIn(site, "kbt");
        await using var second = await Author.SignIn(site, "sagatun");
        await using var late = await Author.SignIn(site, "varres");
        await using var member = await Author.SignIn(site, "napha");
        Author[] all = [lead, second, late, member];

        var opEd = await lead.Begin("Ny kronikk", "Ingen blir frisk alene", "Eksempelavisen", ("frist", "2099-03-01"));
        await member.Paste(
            opEd,
            1,
            "<p>Vi ber om tre ting:</p><ol type=a start=2><li>bolig<li>arbeid<li>venner</ol><p>Bokstav c haster.</p>",
            "c. arbeid"
        );
        await lead.Add(opEd, "varres");
        await late.Open("");
        await late.Sees("Dere er tatt med");
        await late.Open($"/svar/{opEd}");
        await late.Sees("62 tegn med mellomrom");
        await SignTogether(all, opEd, "Les kronikken og svar");
        Assert.Equal(404, (await site.Public.Get($"/v1/consultations/{opEd}")).Status);
        await Press(lead.Page, "Kronikken står på trykk");
        await lead.Sees("Kronikken er trykt og offentlig");
        await lead.Page.GotoAsync($"{site.Address}/nettverk/knutepunkt");
        await lead.Follow("Kronikk: Ingen blir frisk alene");
        await lead.Sees("c. arbeid");
        await lead.Sees("4 har skrevet under");

        var oral = await lead.Begin(
            "Ny muntlig høring",
            "Statsbudsjettet",
            "Helsekomiteen",
            ("tid", "2099-03-10T10:30")
        );
        await lead.Add(oral, "varres");
        await lead.Page.GetByText("Hvem har ordet?").ClickAsync();
        await lead.Page.CheckAsync("[name=ordet][value=varres]");
        await Press(lead.Page, "Lagre hvem som har ordet");
        await second.Paste(oral, 1, "<ol type=I><li>Sentrene virker.<li>De mangler penger.</ol>", "II. De mangler");
        await late.Paste(
            oral,
            2,
            "<ol><li data-leveltext='%1)'>Tilskudd i tre år.<li data-leveltext='%1)'>Svar før jul.</ol>",
            "2) Svar"
        );
        await SignTogether(all, oral, "Les notatet til høringen og svar");
        await Press(lead.Page, "Lag det ferdige notatet");
        await lead.Follow("Vis notatet");
        await lead.Sees("10. mars 2099 kl. 10.30");
        await lead.Sees("2) Svar før jul.");
    }

    private static async Task SignTogether(Author[] parties, string text, string task)
    {
        var lead = parties[0];
        await lead.Open($"/svar/{text}");
        await lead.Page.ClickAsync("details:has([value=signering]) > summary");
        await Press(lead.Page, "Be om signaturer");
        foreach (var party in parties.Reverse())
        {
            await party.Open("");
            await party.Sees(task);
            await party.Open($"/svar/{text}");
            await party.Page.CheckAsync("[name=svar][value=Sign]");
            await Press(party.Page, "Gi svar");
        }

        await lead.Sees("4 av 4 har signert");
    }

    /// <summary>The leader of one party.</summary>
    private sealed record Author(IPage Page, string Home) : IAsyncDisposable
    {
        public static async Task<Author> SignIn(SiteInABrowser site, string organisation)
        {
            var context = await site.Browser.NewContextAsync(
                new()
                {
                    Locale = "nb-NO",
                    ViewportSize = new() { Width = 390, Height = 800 },
                    Permissions = ["clipboard-read", "clipboard-write"],
                }
            );
            var page = await context.NewPageAsync();
            await site.SignIn(page, await Visitor.IssueLink(site, organisation, "leader"));
            return new(page, $"{site.Address}/desk/{organisation}");
        }

        public async Task Open(string path) => await Page.GotoAsync(Home + path);

        public Task Follow(string link) =>
            SiteInABrowser.Follow(Page.GetByRole(AriaRole.Link, new() { Name = link }).First);

        public Task Sees(string text) => Assertions.Expect(Page.Locator("body")).ToContainTextAsync(text);

        /// <summary>Begins a text with one other centre and the member, and returns its id.</summary>
        public async Task<string> Begin(string link, string title, string issuer, (string Field, string Value) date)
        {
            await Open("/svar");
            await Follow(link);
            await Page.FillAsync("[name=tittel]", title);
            await Page.FillAsync("[name=fra]", issuer);
            await Page.FillAsync($"[name={date.Field}]", date.Value);
            await Press(Page, "Lagre");
            foreach (var box in await Page.Locator("[name=med][checked]:not([value=sagatun])").AllAsync())
            {
                await box.UncheckAsync();
            }

            await Page.Pick("med", "napha");
            await Page.CheckAsync("[name=nettverk][value=knutepunkt]");
            await Press(Page, "Be om innspill");
            return new Uri(Page.Url).Segments[^1];
        }

        public async Task Add(string text, string party)
        {
            await Open($"/svar/{text}");
            await Page.GetByText("Spør flere").ClickAsync();
            await Page.Pick("ny-part", party);
            await Press(Page, "Ta med");
        }

        public async Task Paste(string text, int section, string html, string expected)
        {
            await Open($"/svar/{text}/del/{section}");
            var editor = Page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" });
            await editor.ClickAsync();
            await Copy(Page, html, "uten format");
            await Page.Keyboard.PressAsync("Control+V");
            await Assertions.Expect(editor).ToContainTextAsync(expected);
            await Press(Page, "Lagre");
            await Open($"/svar/{text}");
            await Assertions.Expect(Page.Locator(".letter")).ToContainTextAsync(expected);
        }

        public ValueTask DisposeAsync() => Page.Context.DisposeAsync();
    }
}
