using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NetworkBackend.Tests.Site;
using static NetworkBackend.Tests.Desk.RespondingOnPhones;

namespace NetworkBackend.Tests.Desk;

[Trait("Size", "long")]
public sealed class DecidingSuggestionsOnAPhone(RunningGateway server) : DecidingSuggestions(server, width: 390);

[Trait("Size", "long")]
public sealed class DecidingSuggestionsOnALaptop(RunningGateway server) : DecidingSuggestions(server, width: 1280);

/// <summary>
/// A lead pastes two pages, decides nine suggestions of three centres, asks 60 more and finishes. A suggestion such as
/// 10b replaces the word "gammel10b", in the last sentence of paragraph 10, with "ny10b".
/// </summary>
public abstract partial class DecidingSuggestions(RunningGateway server, int width) : IClassFixture<RunningGateway>
{
    private const string Sentence = "Folk trenger et sted å gå når behandlingen er over, også om kvelden og i helga. ";

    private static readonly string[] accepted = ["10a", "10b", "12a", "16a", "21b"];
    private static readonly string[] rejected = ["14a", "15a", "17b", "18a"];

    private static readonly string[] paragraphs =
    [
        .. Enumerable
            .Range(10, 12)
            .Select(it => $"Vi mener gammel{it}a her. {Sentence}{Sentence}{Sentence}{Sentence}Gi oss gammel{it}b nå."),
    ];

    private Uri Site => server.Public.Http.BaseAddress!;

    [BrowserFact]
    public async Task the_letter_has_the_accepted_changes_and_the_answers_that_the_page_announced()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = SiteInABrowser.Chromium, Args = ["--no-sandbox"] }
        );
        var lead = await CreateCentreAndSignIn(browser, "Fyret");
        var brygga = await CreateCentreAndSignIn(browser, "Brygga");
        var varden = await CreateCentreAndSignIn(browser, "Varden");
        var naustet = await CreateCentreAndSignIn(browser, "Naustet");
        await ChooseMail(varden, "kari@varden.example");
        await CreateNetworkWithSixtyMore();

        await PasteAndAsk(lead);
        var mailedLink = await ReadMailedLink("kari@varden.example");
        await Suggest(brygga, "10a", "12a", "14a");
        await Suggest(varden, "10b", "15a", "16a");
        await Suggest(naustet, "17b", "18a", "21b");
        await Decide(lead);
        await AnswerInThreeTaps(varden, mailedLink);
        await naustet.Page.ReloadAsync();
        await naustet.Answer("Nei", "Loven bør trekkes.");
        await lead.Tap(lead.Page.GetByText("Spør flere"));
        await lead.Tap(lead.Page.GetByLabel("Spør alle de andre sentrene i Landsnettverket (60)"));
        await lead.Press("Ta med");
        await lead.Answer("Ja");
        await lead.Unfold("Lag det ferdige svaret");
        await lead.Examine();

        var expected = paragraphs.Select(WithAcceptedChanges).ToArray();
        var shown = await lead.Page.Locator(".paragraph > .text").AllInnerTextsAsync();
        Assert.Equal(expected, shown.Select(it => it.Trim()));
        Assert.Matches(
            @"(?s)bak teksten nå: Fyret og Varden\..*Naustet: Uenig.*Loven bør trekkes.*Kommer ikke med \(61\)",
            await lead.Page.InnerTextAsync("form[action$='/send']")
        );
        await lead.Press("Lag det ferdige svaret");
        var letter = await DownloadWordFile(lead);
        Assert.Contains(string.Concat(expected), letter, StringComparison.Ordinal);
        Assert.Matches("(?s)Signert av: Fyret og Varden.*Naustet.*Loven bør trekkes", letter);
        Assert.DoesNotMatch("Brygga|senter-1", letter);
    }

    private static string WithAcceptedChanges(string paragraph) =>
        accepted.Aggregate(paragraph, (text, it) => text.Replace($"gammel{it}", $"ny{it}", StringComparison.Ordinal));

    private static async Task ChooseMail(Phone party, string address)
    {
        await party.Page.GotoAsync($"{party.Home}/meg");
        var form = party.Page.Locator("form:has([name=epostvalg])");
        await form.Locator("[name=epost]").FillAsync(address);
        await form.Locator("[name=epostvalg][value=AtOnce]").CheckAsync();
        await party.Tap(form.GetByRole(AriaRole.Button, new() { Name = "Lagre" }));
    }

    private static async Task PasteAndAsk(Phone lead)
    {
        await lead.Page.GotoAsync($"{lead.Home}/svar/ny");
        await lead.Fill("tittel", "Ny lov om ettervern");
        await lead.Fill("fra", "Departementet");
        await lead.Fill("frist", "2099-03-01");
        await lead.Press("Lagre");
        await lead.Tap(lead.Editor);
        await lead.Paste(string.Concat(paragraphs.Select(it => $"<p>{it}</p>")));
        await lead.Editor.GetByText("gammel21b").WaitForAsync();
        await lead.Press("Be om signaturer");
    }

    private static async Task Suggest(Phone party, params string[] suggestions)
    {
        const string SelectWord = """
            (paragraph, word) => {
              paragraph.closest('[contenteditable=true]').focus();
              paragraph.normalize();
              const start = paragraph.textContent.indexOf(word);
              getSelection().setBaseAndExtent(paragraph.firstChild, start, paragraph.firstChild, start + word.length);
            }
            """;
        await party.OpenTask();
        await party.Follow("Endre hele teksten");
        foreach (var suggestion in suggestions)
        {
            await party.Editor.GetByText($"gammel{suggestion}").EvaluateAsync(SelectWord, $"gammel{suggestion}");
            await party.Page.Keyboard.InsertTextAsync($"ny{suggestion}");
        }

        await party.Press("Send forslagene");
    }

    private static async Task Decide(Phone lead)
    {
        await lead.Page.ReloadAsync();
        await lead.Shows("Se på 9 forslag");
        await lead.Examine();
        foreach (var suggestion in accepted.Concat(rejected))
        {
            var card = lead.Page.Locator($".change:has(ins:has-text('ny{suggestion}'))");
            var isRejected = rejected.Contains(suggestion);
            if (isRejected)
            {
                await lead.Tap(card.Locator("summary.button"));
            }

            await lead.Tap(card.GetByRole(AriaRole.Button, new() { Name = isRejected ? "Avvis forslaget" : "Godta" }));
            await card.WaitForAsync(new() { State = WaitForSelectorState.Detached });
            await Assertions.Expect(lead.Page.Locator("#videre")).ToBeInViewportAsync();
        }
    }

    private async Task AnswerInThreeTaps(Phone party, string mailedLink)
    {
        var visit = new Phone(party.Page, party.Home);
        await visit.Page.SetContentAsync($"<a href='{new Uri(Site, mailedLink)}'>Lenken i e-posten</a>");

        await visit.Follow("Lenken i e-posten");
        await visit.Answer("Ja");

        await visit.Shows("Svaret er gitt.");
        Assert.Equal(3, visit.Taps);
    }

    /// <summary>The path of the first link in the latest e-mail.</summary>
    private async Task<string> ReadMailedLink(string address)
    {
        // Twice, because the first may only wait for a round that had begun before.
        var mailer = server.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);
        var mail = server.MailRecorder.Sent.Last(it => it.RecipientAddress == address);
        return LinkPattern().Match(mail.Text).Groups["path"].Value;
    }

    private async Task CreateNetworkWithSixtyMore()
    {
        var ifNew = ("If-None-Match", "*");
        string[] more = [.. Enumerable.Range(1, 60).Select(it => $"senter-{it}")];
        foreach (var centre in more)
        {
            await server
                .Operator.Put($"/v1/centres/{centre}", new { kind = "local", name = centre }, ifNew)
                .IsStatus(201);
        }

        var members = more.Select(it => new { member = it, role = "member" })
            .Append(new { member = "fyret", role = "coordinator" });
        await server
            .Operator.Put("/v1/networks/landet", new { kind = "national", name = "Landsnettverket" }, ifNew)
            .IsStatus(201);
        await server.Operator.Put("/v1/networks/landet/members:sync", new { members }).IsStatus(200);
    }

    /// <summary>The centre is regional, and so the first form has it ticked.</summary>
    private async Task<Phone> CreateCentreAndSignIn(IBrowser browser, string name)
    {
        var id = name.ToLowerInvariant();
        var profile = new { kind = "regional", name };
        await server.Operator.Put($"/v1/centres/{id}", profile, ("If-None-Match", "*")).IsStatus(201);
        return await Phone.SignIn(browser, server, id, width);
    }

    [GeneratedRegex(@"https?://[^/\s]+(?<path>\S*)")]
    private static partial Regex LinkPattern();
}
