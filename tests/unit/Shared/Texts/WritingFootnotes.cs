using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Html;
using NetworkBackend.Html.Converting;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Html.Reading;
using NetworkBackend.Tests.Exports;
using NetworkBackend.Web.Desk.Comparisons;
using NetworkBackend.Web.Desk.Pasting;

namespace NetworkBackend.Tests.Texts;

public class WritingFootnotes
{
    private const string Source = "^[Direktoratet (2025): Kartlegging av brukerstyrte sentre i norske kommuner.]";
    private const string WordMark = "<a href='file:///a.htm#_ftn1'><span class=MsoFootnoteReference>[1]</span></a>";
    private const string WordNote = "<div><hr><div id=ftn1><p><a href=#_ftnref1 name=_ftn1>[1]</a> ";

    [Theory]
    [InlineData("Ja.^[Side 4.] Nei[1].", "Ja.{Side 4.} Nei[1].")]
    [InlineData("**Ja.**^[Se *NOU* [2] og [her](https://a.example/).]", "Ja.{Se NOU [2] og her.}")]
    [InlineData("https://a.example/b^[https://a.example/c](2027)", "https://a.example/b{https://a.example/c}(2027)")]
    [InlineData("[Loven^[1. ledd]](https://a.example/)^[- To]", "Loven{1. ledd} {- To}")]
    [InlineData("## Tall^[En\nto<br>tre]", "Tall{En to\ntre}")]
    [InlineData(@"A^[0 \] 1 ^[b] 2] \^[c]", "A{0 ] 1 ^[b] 2} ^[c]")]
    [InlineData("A^[<script>x</script>b <i onclick=x>c</i>]", "A{b c}")]
    [InlineData("| A^[b | c] |\n|---|", "A{b | c}")]
    public void a_note_keeps_its_words_and_place_through_the_editor_and_the_public_text(string written, string expected)
    {
        var edited = ClipboardText.Convert(
            EditedTexts.RenderEditableHtml(written, allowsFootnotes: true),
            allowsFootnotes: true
        );

        Assert.Equal(expected, Show(written));
        Assert.Equal(expected, Show(edited.Markdown!));
        Assert.Contains(expected, Show(MarkdownExport.Render(LetterWith(written))), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("A^[] B^[ ] C^[åpen"), InlineData("A^[en\n\nto]"), InlineData("`^[a-z]`"), InlineData("5 m^2^[1]")]
    [InlineData("```\n^[a-z]\n```"), InlineData("- A^[en\n- to]"), InlineData("<sup>\uE010</sup> A^[b]")]
    public void other_brackets_stay_text(string written) =>
        Assert.Equal(HtmlSanitizer.RenderMarkdown(written), FootnoteHtml.RenderMarkdown(written));

    [Theory]
    [InlineData($"<p>Ja.{WordMark} Nei.{WordNote}Side <i>4</i>.<p>Og 5.", "Ja.^[Side *4*.<br>Og 5.] Nei.", "")]
    [InlineData($"<p><b>Ja{WordMark}</b>{WordNote}tone@post.example [sic", @"**Ja^[tone@post.example \[sic]**", "")]
    [InlineData(
        "<p>Ja<sup><a href=#sdendnote1sym>i</a></sup><div id=sdendnote1><p><a href=#sdendnote1anc>i</a>S. 14",
        "Ja^[S. 14]",
        ""
    )]
    [InlineData($"<p>Ja.{WordMark}", "Ja.[1]", "MissingFootnote")]
    [InlineData(
        $"<p>Ja.{WordMark} Nei.<span class=MsoFootnoteReference>1</span>{WordNote}N",
        "Ja.^[N] Nei.¹",
        "MissingFootnote"
    )]
    [InlineData("<p>Se note <!--[if supportFields]> NOTEREF _Ref1 <![endif]-->1.", "Se note 1.", "MissingFootnote")]
    [InlineData($"<p>Ja.<span class=msoDel>Nei.{WordMark}</span>{WordNote}Slettet.", "Ja.", "ReviewMarks")]
    [InlineData(
        $"<table><tr><th rowspan=2>A{WordMark}<th>B<tr><td>C</table>{WordNote}N",
        "| A^[N] | B |\n|---|---|\n| A | C |",
        "RepeatedCell"
    )]
    public void a_pasted_note_moves_into_its_sentence(string html, string expected, string losses)
    {
        var pasted = ClipboardText.Convert(html, allowsFootnotes: true);

        Assert.Equal((expected, losses), (pasted.Markdown, string.Join(' ', pasted.Losses)));
    }

    [Fact]
    public void a_letter_that_is_copied_from_its_page_keeps_its_notes()
    {
        const string Text = "Ja.^[En.]\n\nNei.^[To.]";
        var page = FootnoteList.RenderWithNotesBelow(Text, allowsFootnotes: true, "Fotnoter");

        Assert.Equal(Text, ClipboardText.Convert(page, allowsFootnotes: true).Markdown);
    }

    [Fact]
    public void no_sentence_ends_inside_a_note()
    {
        string[] sentences = ["Ja.^[Se loven. Den er ny.]", "Vi^[Alle sammen. Nesten.] Tre kom^[Hvem? Vi].", "Nei."];

        Assert.Equal(sentences, SentenceSplitter.SentencesOf(string.Join(' ', sentences)));
    }

    [Theory]
    [InlineData("Mange bor alene.", $"Mange bor alene.{Source}")]
    [InlineData($"Mange bor alene.{Source}", "Mange bor alene.")]
    [InlineData("Mange bor alene.^[Gjestene sa det.]", $"Mange bor alene.{Source}")]
    [InlineData("## Tall", $"## Tall{Source}")]
    [InlineData($"Mange bor alene.{Source}\n\nVeien er lang.", $"Mange bor alene.\n\nVeien er lang.{Source}")]
    public void a_comment_stays_at_a_paragraph_that_gains_or_loses_a_long_note(string before, string after) =>
        Assert.Equal(0, ParagraphShift.Follow(0, ParagraphShift.Between(before, after)));

    [Theory]
    [InlineData(Source), InlineData("^[Loven.]")]
    public void a_note_that_moves_to_another_paragraph_is_one_suggestion_and_its_only_change(string note)
    {
        var before = $"Mange bor alene.{note}\n\nDet haster.\n\nVeien er lang.\n";
        var after = $"Mange bor alene.\n\nDet haster.\n\nVeien er lang.{note}\n";
        var shown = $" [Fotnote: {note[2..]}";

        var blocks = TextComparison.Compare(new(From: 0, before, after), includesUnchanged: false, "Fotnote");
        var changes = blocks.SelectMany(it => it.Runs).Where(it => it.Kind != RunKind.Kept);

        Assert.Single(ParagraphAmendments.SplitEditIntoAmendments(before, NormalisedText.Normalise(after).Text!));
        Assert.Equal([(RunKind.Removed, shown), (RunKind.Added, shown)], changes.Select(it => (it.Kind, it.Text)));
    }

    [Fact]
    public void the_word_file_is_valid_and_has_notes_only_from_versions_that_allow_them()
    {
        var letter = LetterWith("## Tall^[En]\n\nJa.^[[To](https://a.example/)]");
        letter = letter with { Sections = letter.Sections.Add(new(2, "Eldre", "Nei.^[Tre]")) };

        using var file = WordprocessingDocument.Open(new MemoryStream(OfficeExport.Render(letter)), isEditable: false);
        var main = file.MainDocumentPart!;
        var notes = main.FootnotesPart!.Footnotes!.Elements<Footnote>().ToDictionary(it => it.Id!.Value);

        Assert.Empty(new OpenXmlValidator(FileFormatVersions.Microsoft365).Validate(file).Select(it => it.Description));
        Assert.Equal(
            [" En", " To"],
            main.Document!.Descendants<FootnoteReference>().Select(it => notes[it.Id!].InnerText)
        );
        Assert.All([main.Document.InnerText, HtmlExport.Render(letter), Show(MarkdownExport.Render(letter))], it =>
            Assert.Contains("Nei.^[Tre]", it, StringComparison.Ordinal)
        );
    }

    private static ExportedResponse LetterWith(string text) =>
        AResponse.With(text) with
        {
            Sections = [new(1, "Tekst", text) { AllowsFootnotes = true }],
        };

    private static string Show(string markdown) =>
        PlainTextRenderer.Render(FootnoteHtml.Replace(FootnoteHtml.RenderMarkdown(markdown), it => $"{{{it}}}")).Trim();
}
