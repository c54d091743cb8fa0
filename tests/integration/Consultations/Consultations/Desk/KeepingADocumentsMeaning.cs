using System.IO.Compression;
using System.Xml.Linq;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.PersonalData.Desk;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>Footnotes, links and the letter's head, from the draft to the public page.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class KeepingADocumentsMeaning(RunningGateway gateway)
{
    private const string Link = "[kurset](https://kurs.example/?epost=tone%40post.example)";
    private const string GoOn = "Dette kan stå, gå videre";

    [Fact]
    public async Task the_notes_of_two_centres_are_numbered_in_the_letters_order()
    {
        const string Last = "\n\nVi hadde tusen besøk[1].^[Årsrapporten.]";
        using var draft = await SharedDraft.Begin(gateway, $"Mange bor alene. Veien er lang.{Last}");
        await draft.Suggest(draft.West, $"Mange bor alene. Veien er lang.^[Fylket. Side 2.]{Last}");
        await draft.Suggest(draft.South, $"Mange bor alene.^[Gjestene.] Veien er lang.{Last}");
        await draft.OpenAs(draft.Lead);
        draft.Lead.Shows("Veien er lang. [Fotnote: Fylket. Side 2.]");
        await draft.Lead.Press("Godta");
        await draft.Lead.Press("Godta");
        AssertNotes(draft.Lead);

        await SignAndFinish(draft);
        await draft.Lead.Press("Vi har sendt svaret");

        await draft.OpenAs(draft.Lead, "/brev");
        AssertNotes(draft.Lead);
        await draft.Lead.Open($"/horingssvar/{draft.Id}");
        AssertNotes(draft.Lead);
        Assert.Contains("Avsender", await ReadWordFile(draft), StringComparison.Ordinal);

        static void AssertNotes(Visitor reader)
        {
            var notes = reader.Page.QuerySelectorAll(".footnotes p").Select(it => it.TextContent);
            Assert.Equal(["1. Gjestene.", "2. Fylket. Side 2.", "3. Årsrapporten."], notes);
            reader.Shows("besøk[1].3");
        }
    }

    [Fact]
    public async Task the_letters_head_stands_above_the_editor_and_not_in_the_drafts_word_file()
    {
        using var draft = await SharedDraft.Begin(gateway, "Hamar\n\n## Høringssvar om ny lov\n\nVi er enige.");

        await draft.OpenAs(draft.Lead, "/del/1");

        draft.Lead.Shows("Til: Mottakeren");
        Assert.Equal("HamarVi er enige.", await ReadWordFile(draft));
        Assert.StartsWith("Høringssvar: Ny lov", await ReadWordFile(draft, "?del=alle"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_address_in_a_link_is_asked_about_when_it_is_written_and_finished_and_is_no_finding()
    {
        using var draft = await SharedDraft.Begin(gateway, "Vi er enige.");
        await draft.Suggest(draft.West, $"Vi er enige. Se {Link}.");
        Assert.Equal(Link, draft.West.Page.QuerySelector("mark")?.TextContent);
        await draft.West.Press("Rett teksten");
        await draft.West.Press("Send forslagene");
        await draft.West.Press(GoOn);
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Godta");
        await draft.Rewrite($"Vi er helt enige. Se {Link}.");
        draft.Lead.Shows("helt enige");

        var findings = await gateway.Operator.Get($"{draft.ResponsePath}/findings");
        await SignAndFinish(draft);

        Assert.Empty(findings.Items);
        draft.Lead.Shows(AskingAboutPersonalData.Question);
        await draft.Lead.Press(GoOn);
        draft.Lead.Shows("Vi har sendt svaret");
    }

    [Fact]
    public async Task an_address_in_a_link_of_the_leads_wording_is_asked_about_before_anybody_signs()
    {
        using var draft = await SharedDraft.Begin(gateway, "Vi er enige.");
        await draft.Suggest(draft.West, "Vi er helt enige.");
        await draft.OpenAs(draft.Lead);
        var field = draft.Lead.Page.QuerySelector(".reword textarea")!.GetAttribute("name")!;

        await draft.Lead.Press("Godta", (field, $"Vi er enige.^[Se {Link}.]"));

        Assert.Equal(Link, draft.Lead.Page.QuerySelector("mark")?.TextContent);
        await draft.Lead.Press("Rett teksten");
        await draft.Lead.Press(draft.Lead.Page.QuerySelector<IHtmlButtonElement>(".reword button")!, []);
        await draft.Lead.Press(GoOn);
        Assert.Equal($"Vi er enige.^[Se {Link}.]", await draft.ReadText());
    }

    [Fact]
    public async Task a_signer_and_a_reader_of_versions_see_a_new_notes_words()
    {
        const string Shown = "Vi er enige. [Fotnote: Styret. Sak 4.]";
        using var draft = await SharedDraft.Begin(gateway, "Vi er enige.", "Be om signaturer");
        await draft.OpenAs(draft.West);
        await draft.West.Press("Gi svar", ("svar", "Sign"));
        await draft.Suggest(draft.South, "Vi er enige.^[Styret. Sak 4.]");
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Godta");

        await draft.OpenAs(draft.West);
        await draft.OpenAs(draft.Lead, "/del/1");
        var versions = draft.Lead.Page.Links.Single(it => it.TextContent == "Tidligere versjoner");
        await draft.Lead.Open($"{versions.GetAttribute("href")}/2");

        draft.West.Shows(Shown);
        draft.Lead.Shows(Shown);
    }

    private async Task SignAndFinish(SharedDraft draft)
    {
        var lead = await gateway.IssueKeyFor(draft.Lead.CurrentOrganisation, "leader");
        await lead.Send("POST", $"{draft.ResponsePath}/signing", null, IfMatch.Any).IsStatus(200);
        await draft.OpenAs(draft.Lead);
        await draft.Lead.Press("Gi svar", ("svar", "Sign"));
        await draft.Lead.Press("Lag det ferdige svaret");
    }

    private async Task<string> ReadWordFile(SharedDraft draft, string query = "")
    {
        using HttpClient browser = new(new SocketsHttpHandler(), disposeHandler: true);
        browser.BaseAddress = gateway.Public.Http.BaseAddress;
        browser.DefaultRequestHeaders.Add("Cookie", draft.West.Cookies);
        var bytes = await browser.GetByteArrayAsync(
            $"/desk/{draft.West.CurrentOrganisation}/svar/{draft.Id}/svar.docx{query}"
        );
        await using ZipArchive file = new(new MemoryStream(bytes));
        await using var document = await file.GetEntry("word/document.xml")!.OpenAsync();
        return XDocument.Load(document).Root!.Value;
    }
}
