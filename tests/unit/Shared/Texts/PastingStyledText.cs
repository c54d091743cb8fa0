using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Html.Converting;
using NetworkBackend.Web.Desk.Pasting;

namespace NetworkBackend.Tests.Texts;

public class PastingStyledText
{
    [Theory]
    [InlineData("span.s1 {text-decoration: line-through}", "<span class=s1>Tur</span>", "~~Tur~~")]
    [InlineData(
        "<!-- /* a */ p.p1, li.li1 {text-decoration: underline line-through} -->",
        "<p class=p1>Tur",
        "~~Tur~~"
    )]
    [InlineData(".a {font-weight: bold} .a {font-style: italic}", "<span class='a b'>Tur</span>", "***Tur***")]
    [InlineData(".a {text-decoration: line-through}", "<p class=a style='text-decoration: none'>Tur", "Tur")]
    [InlineData("span.a, .a:hover {text-decoration: line-through}", "<p class=a>Tur", "Tur")]
    [InlineData(".a {text-decoration: line-through}", "<table><tr class=a><th>A<th>B", "| ~~A~~ | ~~B~~ |\n|---|---|")]
    public void emphasis_from_a_style_sheet_is_kept(string sheet, string body, string expected) =>
        Assert.Equal(expected, ClipboardText.ToMarkdown($"<style>{sheet}</style>{body}"));

    [Theory]
    [InlineData("**Se *loven* nå**", "<b>Se </b><i><b>loven</b></i><b> nå</b>")]
    [InlineData(
        "| A | B |\n|---|---|\n| **Ja**<br>• Buss | • *Mat* |",
        "<table><tr><th>A<th>B<tr><td><b>Ja</b><br>• Buss<td>• <i>Mat</i>"
    )]
    public void emphasis_that_returns_from_word_is_no_change(string stored, string html) =>
        Assert.Equal(stored, EditedTexts.MatchReplacedText(ClipboardText.ToMarkdown(html)!, stored));

    [Fact]
    public void a_drafts_word_file_keeps_headings_that_skip_a_level()
    {
        var file = ResponseDocumentModel.OfWorkingCopy(new(1, "Tekst", "### A\n\n## B\n\n#### C"), "nb", at: default);

        Assert.Equal([3, 2, 4], file.AllHeadings.Select(it => it.Level));
    }

    [Fact]
    public void a_numbered_subheading_gets_the_numbers_of_the_headings_above_it()
    {
        const string Html = """
            <ol><li><h1>A</h1></ol><ol><li>x<li>y</ol><ol><ol><li><h2>B</h2></ol></ol>
            <ol start=2><li><h1>C</h1><ol><li><h2>D</h2></ol></ol>
            <ol><ol start=2><li><h2>E</h2><ol><li><h3>F</h3></ol></ol></ol><h2>2.3Tall</h2><h2>3D</h2>
            """;

        var headings = ClipboardText.ToMarkdown(Html)!.Split('\n').Where(it => it.StartsWith('#'));

        Assert.Equal(
            ["## 1. A", "### 1.1 B", "## 2. C", "### 2.1 D", "### 2.2 E", "#### 2.2.1 F", "### 2.3 Tall", "### 3D"],
            headings
        );
    }

    [Theory, InlineData("class=MsoQuote"), InlineData("style='border-left: 2.25pt solid #52606d; border-right: none'")]
    public void a_word_processors_quotation_is_kept(string attribute) =>
        Assert.Equal("> Sitat", ClipboardText.ToMarkdown($"<p {attribute}>Sitat"));

    [Theory, InlineData("<br>", "\n"), InlineData(" ", " ")]
    public void white_space_at_the_end_of_a_link_still_separates_words(string end, string expected) =>
        Assert.Equal(
            $"[En](https://a.example/){expected}To",
            ClipboardText.ToMarkdown($"<a href=https://a.example>En{end}</a>To")
        );
}
