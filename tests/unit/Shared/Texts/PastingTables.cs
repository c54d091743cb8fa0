using System.Net;
using AngleSharp.Html.Parser;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Html;
using NetworkBackend.Html.Converting;
using NetworkBackend.Html.Editing;
using NetworkBackend.Tests.Exports;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Web.Desk.Pasting;

namespace NetworkBackend.Tests.Texts;

public class PastingTables
{
    [Fact]
    public void every_cell_of_a_random_table_keeps_its_place_on_pages_and_in_the_word_file() =>
        Assert.All(Enumerable.Range(Trials.Seed % 1_000_000, Trials.Size(15, 300, 5000)), seed =>
        {
            var (html, expected) = CreateTable(new Random(seed));
            var pasted = ClipboardText.ToMarkdown(html)!;
            var edited = EditableText.Of("").With([new EditedPart(null, EditedTexts.RenderEditableHtml(pasted))]);
            var letter = LetterWith(edited);

            Assert.Equal(expected, CellsOnPage(edited));
            Assert.Equal(expected, CellsOnPage(CleanText.FromHtml(html, baseUrl: null, item: null).Markdown));
            Assert.Equal(expected, CellsOnPage(MarkdownExport.Render(letter)));
            Assert.Equal(
                expected,
                RowsInWord(letter).Select(row => row.Elements<TableCell>().Select(TextOf).ToArray())
            );
        });

    [Theory]
    [InlineData("<tr><td rowspan=99>A<td colspan=99>B<tr><td>C", "A|B/A|C", "RepeatedCell")]
    [InlineData("<tr><td>A<td rowspan=0>B<tr><td>C<tr><td>D", "A|B/C|B/D|B", "RepeatedCell")]
    [InlineData("<tr><td colspan=2>Sum<td>9<tr><td rowspan=x>A<td colspan=-1>B<td>C", "Sum||9/A|B|C", "SplitCell")]
    [InlineData("<thead><tr><th rowspan=2>A<th>B<tbody><tr><td>C<td>D", "A|B/C|D", "")]
    [InlineData("<thead><tr><th rowspan=2>A<th>B<tbody><tr><td>D", "A|B/A|D", "RepeatedCell")]
    [InlineData("<tr><td>A<td style='display:none'>X<td>B<tr height=0><td><td>", "A|B", "")]
    [InlineData("<tr><td rowspan=2>A<a href=#_ftn1>[1]</a><td>B<tr><td>C", "A[1]|B/A|C", "RepeatedCell FootnoteAsText")]
    [InlineData(
        "<tr><td rowspan=2>A<td>B<tr style='mso-table-deleted:K'><td>X<tr><td>C<td>D",
        "A|B/C|D",
        "ReviewMarks"
    )]
    [InlineData("<tr><th>A<td><table><tr><td>1<td>2<tr><td>3<td>4</table>", "A|1 | 2¶3 | 4", "NestedTable")]
    [InlineData("<tr><td><h2>A</h2><td><img src=a.png>B<tr><td>C<td><math>x</math>D", "A|B/C|D", "Formula")]
    [InlineData("<tr><th>A<tr><td>B<video></video>", "A/B", "EmbeddedContent")]
    public void a_table_keeps_its_grid_and_names_what_has_changed(string rows, string expected, string losses)
    {
        var pasted = ClipboardText.Convert($"<table>{rows}</table>", allowsFootnotes: false);

        Assert.Equal(expected, string.Join('/', CellsOnPage(pasted.Markdown!).Select(it => string.Join('|', it))));
        Assert.Equal(losses, string.Join(' ', pasted.Losses));
    }

    [Theory]
    [InlineData("<table role=presentation><tr><td><p>A<td><p>B", "LayoutTable")]
    [InlineData("<table><tr><td><img src=a.png><td>A<tr><td><td>B", ""), InlineData("<table border=1><td><p>A<p>B", "")]
    public void a_layout_becomes_paragraphs(string html, string losses)
    {
        var pasted = ClipboardText.Convert(html, allowsFootnotes: false);

        Assert.Equal(("A\n\nB", losses), (pasted.Markdown, string.Join(' ', pasted.Losses)));
    }

    [Theory, InlineData("rowspan=0"), InlineData("colspan=99999999999")]
    public void an_oversized_table_is_refused_and_ends_an_imported_text(string span)
    {
        var rows = string.Concat(Enumerable.Repeat("<tr><td>1</td></tr>", 100));
        var html = $"<p>Før<table><tr><td {span}>{new string('a', 3000)}<td>B{rows}</table><p>Etter";

        var pasted = ClipboardText.Convert(html, allowsFootnotes: false);
        var imported = CleanText.FromHtml(html, baseUrl: null, item: null);

        Assert.Equal((null, ConversionLoss.RefusedTable), (pasted.Markdown, pasted.Losses.Single()));
        Assert.Equal(("Før\n\n…", true), (imported.Markdown, imported.IsTruncated));
    }

    [Fact]
    public void only_a_long_row_of_a_new_version_can_break_across_pages()
    {
        var table = $"| A | B |\n|---|---|\n| 1 | {new string('a', 2000)} |";

        Assert.Equal([1, 0], RowsInWord(LetterWith(table)).Select(it => it.Descendants<CantSplit>().Count()));
        Assert.Equal([1, 1], RowsInWord(AResponse.With(table)).Select(it => it.Descendants<CantSplit>().Count()));
    }

    private static ExportedResponse LetterWith(string text) =>
        AResponse.With(text) with
        {
            Sections = [new(1, "Tekst", text) { AllowsFootnotes = true }],
        };

    private static IEnumerable<string[]> CellsOnPage(string markdown)
    {
        var html = HtmlSanitizer.RenderMarkdown(markdown).Replace("<br>", "¶", StringComparison.Ordinal);
        var table = new HtmlParser().ParseDocument(html).QuerySelector("table");
        Assert.True(table is not null, markdown);
        return table.QuerySelectorAll("tr").Select(row => row.Children.Select(it => it.TextContent).ToArray());
    }

    private static TableRow[] RowsInWord(ExportedResponse letter)
    {
        using var file = WordprocessingDocument.Open(new MemoryStream(OfficeExport.Render(letter)), isEditable: false);
        return [.. file.MainDocumentPart!.Document!.Descendants<Table>().First().Elements<TableRow>()];
    }

    private static string TextOf(TableCell cell) =>
        string.Concat(cell.Descendants<Run>().Select(it => it.LastChild is Break ? "¶" : it.InnerText));

    /// <summary>The first row has a cell in each column. The others are covered with random rectangles.</summary>
    private static (string Html, string[][] Cells) CreateTable(Random random)
    {
        var width = random.Next(2, 15);
        var cells = Enumerable.Range(0, random.Next(2, 8)).Select(_ => new string[width]).ToArray();
        cells[0] = [.. Enumerable.Range(2025, width).Select(it => $"{it}")];
        var tag = random.Next(2) == 0 ? "<th>" : "<td>";
        List<string> html = ["<table border=1><tr>", .. cells[0].Select(it => tag + it)];
        for (var row = 1; row < cells.Length; row++)
        {
            html.Add("<tr>");
            while (Array.IndexOf(cells[row], null) is >= 0 and var column)
            {
                var room = cells[row].Skip(column).TakeWhile(it => it is null).Count();
                var columns = Math.Clamp(random.Next(-3, 4), 1, room);
                var rows = Math.Max(1, random.Next(-3, 4));
                var (content, shown) = CreateContent(random, $"R{row}K{column}");
                html.Add($"<td rowspan={rows} colspan={columns}>\n  {content}");
                foreach (var covered in cells.Skip(row).Take(rows))
                {
                    Array.Fill(covered, "", column, columns);
                    covered[column] = shown;
                }
            }
        }

        return (string.Concat(html), cells);
    }

    private static (string Html, string Shown) CreateContent(Random random, string name)
    {
        string[] marks =
        [
            "-",
            "a | b",
            "*",
            "1.",
            @"C:\",
            "[1]",
            "`",
            "<5",
            "# 2",
            "---",
            "[",
            "_",
            "~5",
            "https://a.example/b",
        ];
        var mark = marks[random.Next(marks.Length)];
        var longText = string.Join(' ', Enumerable.Repeat(name, 90));
        return random.Next(8) switch
        {
            0 => ("<p>&nbsp;</p>", ""),
            1 => ($"<ul><li>{name}<ul><li>under</ul><li><b>to</b></ul>", $"• {name}¶◦ under¶• to"),
            2 => ($"<p>{name}<ol start=3><li>tre<li>fire</ol>", $"{name}¶3. tre¶4. fire"),
            3 => ($"<p>{longText}<p>slutt", $"{longText}¶slutt"),
            4 => (WebUtility.HtmlEncode(mark), mark),
            5 => ($"{WebUtility.HtmlEncode(mark)}<br>{name}", $"{mark}¶{name}"),
            _ => (name, name),
        };
    }
}
