using System.Globalization;
using System.IO.Compression;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NetworkBackend.Consultations;
using NetworkBackend.Tests.Site;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Desk;

/// <summary>Five centres of a new installation take a pasted draft to the letter. A field counts as one tap.</summary>
[Trait("Size", "long")]
public sealed class RespondingOnPhones(RespondingOnPhones.EmptyServer server)
    : IClassFixture<RespondingOnPhones.EmptyServer>
{
    private const string Title = "Ny lov om ettervern";
    private const string Sentence = "Folk trenger et sted å gå når behandlingen er over. ";

    private static readonly string draft =
        "<p class=MsoNormal>Vi ber om fire uker</p><p class=MsoNormal>Det haster veldig</p>"
        + "<table><tr><th>År<th>Plasser<tr><td>2027<td>120</table>"
        + string.Concat(
            Enumerable.Range(1, 6).Select(it => $"<h1>Tema {it}</h1>{Repeat($"<p>{Repeat(Sentence)}</p>")}")
        );

    [BrowserFact]
    public async Task the_letter_and_the_public_page_state_each_of_five_centres_verdicts_correctly()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = SiteInABrowser.Chromium, Args = ["--no-sandbox"] }
        );
        var lead = await Centre(browser, "Fyret");
        var suggesting = await Centre(browser, "Brygga");
        var reserving = await Centre(browser, "Varden");
        var critic = await Centre(browser, "Naustet", hasScripts: false);
        var silent = await Centre(browser, "Tunet");

        await Ask(lead);
        var id = new Uri(lead.Page.Url).Segments[^1];
        await lead.Answer("Ja");
        var tapsToAsk = lead.Taps;
        await Suggest(suggesting, lead);
        await suggesting.Page.ReloadAsync();
        await suggesting.Press("Vi har sett det");
        await suggesting.OpenTask();
        await suggesting.Answer("Ja");
        Assert.Equal(3, suggesting.Taps);
        await reserving.OpenTask();
        await reserving.Examine();
        await reserving.Answer("Ja, med et forbehold", "Tallet er for lavt.");
        await critic.OpenTask();
        await critic.Answer("Nei", "Loven bør trekkes.");
        await ReadAndDismiss(lead, "Naustet har sagt nei");

        await Pass(id, hours: 4);
        await Correct(lead);
        await AnswerAgainByKeyboard(reserving);
        await ReadAndDismiss(lead, "Varden har signert med forbehold");
        await Pass(id, hours: 4);
        await silent.Page.GotoAsync(silent.Home);
        await silent.ShowsNo(Title);
        await suggesting.Page.ReloadAsync();
        await suggesting.Press("Gi svar");

        await Finish(lead);
        Assert.Equal(12, tapsToAsk + lead.Taps);
        var letter = await DownloadWordFile(lead);
        await lead.Page.GotoAsync(lead.Home);
        await lead.Shows("Svaret er ferdig. Send det");
        await lead.OpenTask();
        await lead.Press("Vi har sendt svaret");
        await silent.Page.GotoAsync($"{server.Public.Http.BaseAddress}horingssvar/{id}");
        await silent.Examine();
        var page = await silent.Text();
        Assert.All([letter, page], AssertTextAndObjections);
        Assert.Matches(@"(?s)Fyret\s*Signerer\s*\d.*Brygga\s*Signerer\s*\d.*Varden\s*Signerer med forbehold", letter);
        Assert.Matches(@"Fyret\s*Signert\s*Brygga\s*Signert\s*Varden\s*Signert med forbehold", page);
    }

    private static void AssertTextAndObjections(string text)
    {
        Assert.Matches(@"(?s)fire måneder.*Det haster mye.*2027\s*120.*Tema 6", text);
        Assert.Matches(@"(?s)Tallet er for lavt.*Naustet.*gjelder et tidligere utkast.*Loven bør trekkes", text);
        Assert.DoesNotContain("Tunet", text, StringComparison.Ordinal);
    }

    private async Task Ask(Phone lead)
    {
        var today = NorwegianDates.ToLocal(server.Clock.Now).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        await lead.Tap(lead.Page.GetByText("Mer", new() { Exact = true }));
        await lead.Follow("Felles tekster");
        await lead.Follow("Ny høring");
        await Assertions.Expect(lead.Page.Locator("[name=tittel]")).ToBeFocusedAsync();
        await lead.Page.Keyboard.InsertTextAsync(Title);
        await lead.Fill("fra", "Departementet");
        await lead.Fill("frist", today);
        await lead.Press("Lagre");
        await lead.Examine();
        await lead.Tap(lead.Editor);
        await lead.Paste(draft);
        await lead.Editor.GetByText("Tema 6").WaitForAsync();
        await lead.Press("Be om signaturer");
        Assert.Equal(150, (await lead.Text()).AsSpan().Count(Sentence.Trim()));
    }

    private static async Task Suggest(Phone party, Phone lead)
    {
        await party.OpenTask();
        var paragraph = party.Page.Locator(".paragraph > .text", new() { HasText = "Det haster veldig" });
        var tapsBefore = party.Taps;
        await party.Tap(paragraph.Locator("summary"));
        await party.Tap(paragraph.GetByText("Foreslå endring"));
        await Assertions.Expect(party.Editor).ToBeFocusedAsync();
        await party.Page.Keyboard.PressAsync("Control+End");
        await party.Page.Keyboard.PressAsync("Control+Shift+ArrowLeft");
        await party.Page.Keyboard.TypeAsync("mye");
        await Assertions.Expect(party.Editor).ToBeInViewportAsync(new() { Ratio = 1 });
        await Assertions.Expect(party.Page.GetByText("Send forslaget")).ToBeInViewportAsync(new() { Ratio = 1 });
        await party.Examine();
        await party.Press("Send forslaget");
        Assert.Equal(3, party.Taps - tapsBefore);
        await lead.OpenTask("Svar på forslag og kommentarer");
        await Assertions.Expect(lead.Page.Locator(".runs")).ToBeInViewportAsync();
        Assert.Equal("Det haster veldigmye", (await lead.Page.InnerTextAsync(".runs")).Trim());
        await lead.Examine();
        await lead.Press("Godta");
    }

    /// <summary>A no or a reservation is a task of its own, until the lead dismisses it on the text's page.</summary>
    private static async Task ReadAndDismiss(Phone lead, string notice)
    {
        await lead.Page.ReloadAsync();
        await lead.Shows(notice);
        await lead.Press("Det er greit");
    }

    private static async Task Correct(Phone lead)
    {
        await lead.OpenTask();
        await lead.Follow("Endre hele teksten");
        await lead.Shows("svare på nytt: Brygga, Naustet og Varden");
        await lead.ReplaceLastWord("Vi ber om fire uker", "måneder");
        await Assertions.Expect(lead.Page.Locator(".bar .trouble")).ToBeInViewportAsync();
        await lead.Examine();
        await lead.Press("Lagre");
        Assert.Equal(4, lead.Taps);
        await lead.Press("Gi svar");
    }

    private static async Task AnswerAgainByKeyboard(Phone party)
    {
        await party.OpenTask();
        await party.Examine();
        const string Focused = "document.activeElement.textContent";
        for (var stops = 0; await party.Page.EvaluateAsync<string>(Focused) != "Gi svar"; stops++)
        {
            Assert.InRange(stops, 0, 30);
            await party.Page.Keyboard.PressAsync("Tab");
        }

        await party.Page.Keyboard.PressAsync("Enter");
        await party.Page.GetByText("Svaret er gitt.").WaitForAsync();
    }

    private static async Task Finish(Phone lead)
    {
        await lead.OpenTask();
        await lead.Unfold("Lag det ferdige svaret");
        await lead.Shows("Disse kommer ikke med: Tunet.");
        await lead.Press("Lag det ferdige svaret");
        await lead.Examine();
    }

    internal static async Task<string> DownloadWordFile(Phone lead)
    {
        var download = await lead.Page.RunAndWaitForDownloadAsync(() => lead.Follow("Last ned fila som skal sendes"));
        await using var file = await ZipFile.OpenReadAsync(await download.PathAsync());
        await using var document = await file.GetEntry("word/document.xml")!.OpenAsync();
        return XDocument.Load(document).Root!.Value;
    }

    private static string Repeat(string text) => string.Concat(Enumerable.Repeat(text, 5));

    private Task Pass(string id, int hours)
    {
        server.Clock.Now = server.Clock.Now.AddHours(hours);
        return server
            .Services.GetRequiredService<IGrainFactory>()
            .Consultation(new ConsultationId(id))
            .RunDueWork(default);
    }

    private async Task<Phone> Centre(IBrowser browser, string name, bool hasScripts = true)
    {
        var id = name.ToLowerInvariant();
        var profile = new { kind = "regional", name };
        await server.Operator.Put($"/v1/centres/{id}", profile, ("If-None-Match", "*")).IsStatus(201);
        return await Phone.SignIn(browser, server, id, hasScripts: hasScripts);
    }

    /// <summary>Its clock begins at five in the afternoon.</summary>
    public sealed class EmptyServer : RunningGateway
    {
        internal StillClock Clock { get; } =
            new(NorwegianDates.StartOfDay(TestClock.Now.Date.AddDays(1)).AddHours(17).ToUniversalTime());

        protected override void Add(IServiceCollection services) => services.AddSingleton<TimeProvider>(Clock);
    }

    internal sealed class StillClock(DateTimeOffset now) : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = now;

        public override DateTimeOffset GetUtcNow() => Now;
    }

    internal sealed record Phone(IPage Page, string Home)
    {
        /// <summary>The taps since the first page of the desk.</summary>
        public int Taps { get; private set; }

        public ILocator Editor => Page.Locator("[contenteditable=true]");

        public static async Task<Phone> SignIn(
            IBrowser browser,
            RunningGateway server,
            string centre,
            int width = 390,
            bool hasScripts = true
        )
        {
            var context = await browser.NewContextAsync(
                new()
                {
                    Locale = "nb-NO",
                    ViewportSize = new() { Width = width, Height = 844 },
                    Permissions = ["clipboard-read", "clipboard-write"],
                    JavaScriptEnabled = hasScripts,
                }
            );
            var page = await context.NewPageAsync();
            var site = server.Public.Http.BaseAddress;
            await page.GotoAsync($"{site}logg-inn?kode={await Visitor.IssueLink(server, centre, "leader")}");
            await SiteInABrowser.Follow(SiteInABrowser.SignInButton(page));
            return new(page, $"{site}desk/{centre}");
        }

        public Task<string> Text() => Page.InnerTextAsync("main");

        public async Task Shows(string text) => Assert.Contains(text, await Text(), StringComparison.Ordinal);

        public async Task ShowsNo(string text) => Assert.DoesNotContain(text, await Text(), StringComparison.Ordinal);

        /// <summary>Waits for the next page, or for the result of an answer that is shown in place.</summary>
        public async Task Tap(ILocator target)
        {
            Taps++;
            await SiteInABrowser.Follow(target);
            await Page.Locator(".sending").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        }

        public Task Fill(string field, string value)
        {
            Taps++;
            return Page.FillAsync($"[name={field}]", value);
        }

        public Task Follow(string link) => Tap(Page.GetByRole(AriaRole.Link, new() { Name = link, Exact = true }));

        public Task Press(string button) => Tap(Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }));

        /// <summary>Opens the fold that has a button, unless it is open.</summary>
        public async Task Unfold(string button)
        {
            var summary = Page.Locator($"details:not([open]):has(button:text-is('{button}')) > summary");
            if (await summary.CountAsync() > 0)
            {
                await Tap(summary);
            }
        }

        /// <summary>Fails unless the text has exactly one task with this heading.</summary>
        public async Task OpenTask(string heading = "")
        {
            await Page.GotoAsync(Home);
            Taps = 0;
            var cards = Page.Locator(".tasks > li").Filter(new() { HasText = heading });
            await Tap(cards.GetByRole(AriaRole.Link, new() { Name = Title, Exact = true }));
        }

        public async Task Answer(string answer, string? words = null)
        {
            await Tap(Page.GetByRole(AriaRole.Radio, new() { Name = answer, Exact = true }));
            if (words is not null)
            {
                await Fill("ord", words);
            }

            await Press("Gi svar");
        }

        public async Task Paste(string html)
        {
            await Page.EvaluateAsync(
                "html => navigator.clipboard.write("
                    + "[new ClipboardItem({ 'text/html': new Blob([html], { type: 'text/html' }) })])",
                html
            );
            await Page.Keyboard.PressAsync("Control+V");
        }

        public async Task ReplaceLastWord(string paragraph, string word)
        {
            await Tap(Editor.GetByText(paragraph));
            await Page.Keyboard.PressAsync("End");
            await Page.Keyboard.PressAsync("Control+Shift+ArrowLeft");
            await Page.Keyboard.TypeAsync(word);
        }

        public async Task Examine()
        {
            Assert.Empty(await Axe.Violations(Page));
            Assert.Equal(
                Page.ViewportSize!.Width,
                await Page.EvaluateAsync<int>("document.documentElement.scrollWidth")
            );
        }
    }
}
