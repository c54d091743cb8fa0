using AngleSharp.Html.Parser;
using NetworkBackend.Formats.DocumentWriters.Markup;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Html;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Texts;

public class PastingLabelsOfLists
{
    [Theory]
    [
        InlineData("b)", "c)"),
        InlineData("A.", "B."),
        InlineData("(iv)", "(v)"),
        InlineData("XVIII.", "XIX."),
        InlineData("æ)", "ø)")
    ]
    [
        InlineData("1)", "2)"),
        InlineData("2.1", "2.2"),
        InlineData("1.1.", "1.2."),
        InlineData("01.", "02."),
        InlineData("1", "2")
    ]
    [InlineData("§ 3", "§ 4"), InlineData("Tiltak 1:", "Tiltak 2:"), InlineData("[1]", "[2]"), InlineData("A", "B")]
    [InlineData("3.", "4."), InlineData("3.", "7."), InlineData("1.", "1."), InlineData("n)", "o)")]
    [InlineData("α", "β"), InlineData("①", "②")]
    public void list_labels_pasted_from_word_are_kept(string first, string second) =>
        AssertShown(FromWord(first, "bolig") + FromWord(second, "tvang"), $"{first} bolig {second} tvang");

    [Fact]
    public void lettered_sub_items_between_numbered_items_keep_their_labels() =>
        AssertShown(
            FromWord("1.", "Krav")
                + FromWord("a)", "bolig", 2)
                + FromWord("i.", "nå", 3)
                + FromWord("b)", "lønn", 2)
                + FromWord("2.", "Slutt"),
            "1. Krav a) bolig \u2003\u2003i. nå b) lønn 2. Slutt"
        );

    [Theory]
    [InlineData("<ol type=a start=2><li>x<li>y</ol>", "b. x c. y")]
    [InlineData("<ol type=I reversed><li>x<li>y</ol>", "II. x I. y")]
    [InlineData("<ol style='list-style: inside upper-alpha'><li value=26>x<li>y</ol>", "Z. x AA. y")]
    [InlineData("<ol start=4><li style='list-style-type:lower-roman'><p><b>x</b></p></li></ol>", "iv. x")]
    [InlineData(
        "<ol><li>x</li><ol><li style='list-style-type:lower-alpha' aria-level=2><p>y</p></li></ol><li>z</ol>",
        "1. x a. y 2. z"
    )]
    [InlineData("<ol start=3 style='list-style-type:lower-alpha'><li data-leveltext='%1)'>x</ol>", "c) x")]
    [InlineData(
        "<ol start=2><li data-leveltext='%1.'>x</ol><ol><li data-aria-level=2 data-leveltext='%1.%2'>y</ol>",
        "2. x 2.1 y"
    )]
    [InlineData("<ol style='list-style:none'><li>b) x<li>c) y</ol>", "b) x c) y")]
    [InlineData("<ul style='list-style-type:decimal'><li>x<li>y</ul>", "1. x 2. y")]
    [InlineData("<ol start=5><li><h2>x</h2></ol>", "5. x")]
    [InlineData("<p>1) x</p><p>2) y</p>", "1) x 2) y")]
    [InlineData("<style>ol.ol1 {list-style-type: upper-roman}</style><ol class=ol1><li>x<li>y</ol>", "I. x II. y")]
    [InlineData(
        "<style>@list l0:level1 {mso-level-text:\"%1\\)\";}</style><ol type=a><li style='mso-list:l0 level1'>x</ol>",
        "a) x"
    )]
    [InlineData("<ol style='list-style:none'><li><span>b</span> x<li><span>c</span> y</ol>", "b x c y")]
    [InlineData(
        "<ol type=A><li>x<ol><li data-leveltext='%2)'>y<li data-leveltext='%2)'>z</ol><li>æ</ol>",
        "A. x \u2003\u20031) y \u2003\u20032) z B. æ"
    )]
    public void list_labels_from_web_pages_and_online_editors_are_kept(string html, string expected) =>
        AssertShown(html, expected);

    [Theory]
    [InlineData("1) x\n2) y", "1) x 2) y")]
    [InlineData("Krav:\r\n1)\tx\r\n\r\n2)\ty", "Krav: 1) x 2) y")]
    [InlineData("1. x\n   1) y\n   2) z\n2. æ", "1. x 1) y 2) z 2. æ")]
    [InlineData("a) x\n    i. y\nb) z", "a) x \u2003\u2003i. y b) z")]
    public void list_labels_in_plain_text_are_kept(string text, string expected) =>
        AssertShown(HtmlSanitizer.RenderMarkdown(PlainClipboardText.ToMarkdown(text)), expected);

    [Fact]
    public void long_list_items_are_not_joined_as_wrapped_lines()
    {
        const string Line = "kommunen skal sørge for at alle som trenger det, får en egen bolig";
        string[] pasted =
        [
            PlainClipboardText.ToMarkdown($"a) {Line}\nb) {Line}"),
            ClipboardText.ToMarkdown($"a) {Line}<br>b) {Line}")!,
        ];

        Assert.All(pasted, it => Assert.Matches(@">\s*b\) ", HtmlSanitizer.RenderMarkdown(it)));
    }

    private static string FromWord(string label, string text, int level = 1) =>
        $"<p style='mso-list:l0 level{level} lfo1'><span style='mso-list:\nIgnore'>{label}<span>&nbsp; </span></span>{text}</p>";

    /// <summary>In the editor, after an edit there, and in the letter, from which the public page is made.</summary>
    private static void AssertShown(string html, string expected)
    {
        var pasted = ClipboardText.ToMarkdown(html)!;
        var edited = ClipboardText.ToMarkdown(HtmlSanitizer.RenderMarkdown(pasted))!;
        var letter = MarkdownBlocks.Render(PassageParser.Parse(edited, 2, "section"));
        Assert.All([pasted, edited, letter], it => Assert.Equal(expected, Shown(it)));
    }

    private static string Shown(string markdown)
    {
        var page = new HtmlParser().ParseDocument(
            HtmlSanitizer.RenderMarkdown(markdown).Replace("<", " <", StringComparison.Ordinal)
        );
        foreach (var list in page.QuerySelectorAll("ol, ul"))
        {
            var number = int.TryParse(list.GetAttribute("start"), out var start) ? start : 1;
            foreach (var item in list.Children)
            {
                item.Prepend(page.CreateTextNode(list.LocalName == "ol" ? $"{number++}. " : "• "));
            }
        }

        return string.Join(' ', page.Body!.TextContent.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }
}
