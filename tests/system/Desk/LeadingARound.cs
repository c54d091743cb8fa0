using Microsoft.Playwright;
using NetworkBackend.Tests.Site;
using static NetworkBackend.Tests.Desk.RespondingOnPhones;

namespace NetworkBackend.Tests.Desk;

[Trait("Size", "long")]
public sealed class LeadingARoundOnAPhone(RunningGateway server) : LeadingARound(server, width: 390);

[Trait("Size", "long")]
public sealed class LeadingARoundOnALaptop(RunningGateway server) : LeadingARound(server, width: 1280);

/// <summary>
/// Seven centres take ten pages through feedback and signing. Five of them change the same five places: a figure, the
/// end of a paragraph, the end of a chapter, a numbered list, and a paragraph that the lead then removes.
/// </summary>
public abstract class LeadingARound(RunningGateway server, int width) : IClassFixture<RunningGateway>
{
    private const string Sentence = "Folk trenger et sted å gå når behandlingen er over, også om kvelden og i helga. ";
    private const string Removed = "Ordningen evalueres til slutt.";

    private static readonly string[] authors = ["Brygga", "Varden", "Naustet", "Tunet", "Stien"];

    [BrowserFact]
    public async Task the_lead_settles_25_overlapping_suggestions_on_one_page_and_all_sign_the_whole_letter()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = SiteInABrowser.Chromium, Args = ["--no-sandbox"] }
        );
        var lead = await CreateCentreAndSignIn(browser, "Fyret");
        var reader = await CreateCentreAndSignIn(browser, "Kaia");
        var parties = await Task.WhenAll(authors.Select(it => CreateCentreAndSignIn(browser, it)));

        await AskForFeedback(lead);
        foreach (var (party, name) in parties.Zip(authors))
        {
            await party.OpenTask();
            await party.Follow("Endre hele teksten");
            await PasteOverText(party, WriteLetter([name], $"<p>{Removed} Spør {name}.</p>"));
            await party.Press("Send forslagene");
            await party.Shows("Dine endringer (5)");
            await party.Examine();
            await party.Press("Send forslagene");
        }

        await reader.OpenTask();
        await reader.Press("Ingenting å legge til");
        await SettleAll(lead);
        await lead.Press("Be om signaturer");
        foreach (var party in parties.Append(reader).Append(lead))
        {
            await party.Page.ReloadAsync();
            await party.Answer("Ja");
        }

        await parties[0].Shows("Godtatt, men endret siden");
        await parties[0].Examine();
        await lead.Shows("7 av 7 har signert");
        var letter = await lead
            .Page.Locator(".paragraph > .text > :not(.tools)")
            .EvaluateAllAsync<string>("all => all.map(it => it.outerHTML).join('')");
        Assert.StartsWith(WriteLetter(authors, end: ""), letter.ReplaceLineEndings(""), StringComparison.Ordinal);
        Assert.All(authors, it => Assert.Contains($"Spør {it}.", letter, StringComparison.Ordinal));
        Assert.Equal(1, letter.AsSpan().Count(Removed));
    }

    private static string WriteLetter(string[] names, string end) =>
        $"<h2>Tilskudd</h2><p>Vi ber om penger til {names.LastOrDefault("alle")}.</p>{WriteChapter(1)}"
        + $"<p>Døra står åpen.{string.Concat(names.Select(it => $" Det vet {it}."))}</p>{WriteChapter(2)}"
        + string.Concat(names.Select(it => $"<p>Unge bruker {it}.</p>"))
        + "<h2>Krav</h2><p>Vi krever:</p><ol><li>bolig</li>"
        + $"{string.Concat(names.Select(it => $"<li>buss fra {it}</li>"))}<li>arbeid</li></ol>{WriteChapter(3)}{end}";

    private static string WriteChapter(int chapter) =>
        string.Concat(
            Enumerable
                .Range(100 * chapter, 25)
                .Select(it => $"<p>{Sentence}{Sentence}{Sentence}{Sentence}Sak {it} viser det.</p>")
        );

    private static async Task AskForFeedback(Phone lead)
    {
        await lead.Page.GotoAsync($"{lead.Home}/svar/ny");
        await lead.Fill("tittel", "Ny lov om ettervern");
        await lead.Fill("fra", "Departementet");
        await lead.Fill("frist", "2099-03-01");
        await lead.Press("Lagre");
        await PasteOverText(lead, WriteLetter([], $"<p>{Removed}</p>"));
        await lead.Fill("svar-innen", "2099-02-10");
        await lead.Press("Be om innspill");
    }

    private static async Task PasteOverText(Phone writer, string html)
    {
        await writer.Editor.FocusAsync();
        var before = await writer.Editor.TextContentAsync();
        await writer.Page.Keyboard.PressAsync("Control+A");
        await writer.Paste(html);
        await Assertions.Expect(writer.Editor).Not.ToHaveTextAsync(before!, new() { Timeout = 30_000 });
        await writer.Editor.GetByText("Sak 324").WaitForAsync();
    }

    private static async Task SettleAll(Phone lead)
    {
        var page = lead.Page.Url;
        await lead.Follow("Endre hele teksten");
        await PasteOverText(lead, WriteLetter([], end: ""));
        await lead.Press("Lagre");
        await lead.Page.GotoAsync(page);
        await lead.Shows("6 av 6 har svart");
        await lead.Shows("Se på 25 forslag");
        await lead.Examine();
        for (var number = 1; number <= 25; number++)
        {
            var card = lead.Page.Locator($"#forslag-{number}");
            await lead.Tap(card.GetByRole(AriaRole.Button, new() { Name = "Godta", Exact = true }));
            await card.WaitForAsync(new() { State = WaitForSelectorState.Detached });
            Assert.Equal(new Uri(page).AbsolutePath, new Uri(lead.Page.Url).AbsolutePath);
        }
    }

    /// <summary>The centre is regional, and so the first form has it ticked.</summary>
    private async Task<Phone> CreateCentreAndSignIn(IBrowser browser, string name)
    {
        var id = name.ToLowerInvariant();
        await server
            .Operator.Put($"/v1/centres/{id}", new { kind = "regional", name }, ("If-None-Match", "*"))
            .IsStatus(201);
        return await Phone.SignIn(browser, server, id, width);
    }
}
