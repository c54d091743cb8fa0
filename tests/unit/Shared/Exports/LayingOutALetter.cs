using AngleSharp.Html.Parser;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Html;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Exports;

[Trait("Size", "rest")]
public class LayingOutALetter
{
    private const string Draft = "## 1. Innledning\n\n### Bakgrunn\n\nTekst.";

    [Fact]
    public void a_reservation_of_the_last_signer_cannot_be_read_as_everybodys() =>
        Assert.Equal(
            "A, B og C (sistnevnte med forbehold)",
            new DocumentPhrases("nb").JoinSigners([("A", null), ("B", null), ("C", "med forbehold")])
        );

    [Theory]
    [InlineData(1, "S1 (med forbehold)")]
    [InlineData(5, "S1 (med forbehold), S2, S3, S4 og S5")]
    [InlineData(60, "60 organisasjoner, 1 av dem med forbehold eller unntak. Se «Hvem som står bak» etter teksten.")]
    public void the_letterhead_names_or_counts_the_signers(int signers, string expected)
    {
        var letter = SignedBy(signers);

        Assert.Contains(("Signert av", expected), ResponseDocumentModel.Of(letter).HeaderFacts);
        Assert.Contains(
            ("Signert av", expected),
            ResponseDocumentModel.OfOralHearing(letter, heldAt: null, speakers: []).HeaderFacts
        );
        var withoutLead = ResponseDocumentModel.Of(letter with { LeadCentreName = "", NamesSignersAsSenders = true });
        Assert.Equal("Avsender", Assert.Single(withoutLead.HeaderFacts, it => it.Value == expected).Name);
    }

    [Theory, InlineData("nb", "Svaret vårt"), InlineData("nn", "Svaret vårt"), InlineData("en", "Our response")]
    public void a_pasted_draft_begins_with_its_own_headings(string language, string title)
    {
        var letter = ResponseDocumentModel.Of(
            SignedBy(2) with
            {
                Language = language,
                Sections = [new(1, title, Draft)],
            }
        );

        Assert.Equal(["2 1. Innledning", "3 Bakgrunn"], Headings(letter).Take(2));
        Assert.Empty(letter.ContentsHeadings);
    }

    [Fact]
    public void pasted_notes_begin_with_their_own_headings()
    {
        var notes = SignedBy(2) with { Sections = [new(1, "Dette vil vi si", Draft)] };

        Assert.Equal(
            "2 1. Innledning",
            Headings(ResponseDocumentModel.OfOralHearing(notes, heldAt: null, speakers: [])).First()
        );
    }

    [Fact]
    public void the_drafts_section_title_is_kept_when_there_is_a_second_section()
    {
        var letter = SignedBy(2) with { Sections = [new(1, "Svaret vårt", "Ja."), new(2, "Tvang", "Nei.")] };

        Assert.Equal(["2 1. Svaret vårt", "2 2. Tvang"], Headings(ResponseDocumentModel.Of(letter)).Take(2));
    }

    [Fact]
    public void a_table_without_a_header_begins_with_an_ordinary_row()
    {
        var pasted = ClipboardText.ToMarkdown("<table><tr><td>Hamar<td>5<tr><td>Bodø<td>7</table>")!;
        var letter = AResponse.With(pasted);

        using var file = WordprocessingDocument.Open(new MemoryStream(OfficeExport.Render(letter)), isEditable: false);
        var row = file.MainDocumentPart!.Document!.Descendants<TableRow>().First();
        Assert.Equal("Hamar5", row.InnerText);
        Assert.Empty(row.Descendants<TableHeader>());
        Assert.All([HtmlExport.Render(letter), HtmlSanitizer.RenderMarkdown(MarkdownExport.Render(letter))], page =>
            Assert.Equal("<td>Hamar</td>", new HtmlParser().ParseDocument(page).QuerySelector("tr > *")!.OuterHtml)
        );
        Assert.Equal(pasted, ClipboardText.ToMarkdown(HtmlSanitizer.RenderMarkdown(pasted)));
    }

    private static IEnumerable<string> Headings(DocumentModel document) =>
        document.AllHeadings.Select(it => $"{it.Level} {PlainText.Of(it.Inlines)}");

    private static ExportedResponse SignedBy(int signers) =>
        AResponse.Rich with
        {
            Verdicts =
            [
                AResponse.Verdict("S1", ResponseVerdict.SignExcept, "For lavt.") with
                {
                    IsReservation = true,
                },
                .. Enumerable.Range(2, signers - 1).Select(it => AResponse.Verdict($"S{it}", ResponseVerdict.Sign)),
                AResponse.Verdict("Naustet", ResponseVerdict.Dissent, "Nei."),
            ],
        };
}
