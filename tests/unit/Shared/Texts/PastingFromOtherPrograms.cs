using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Texts;

/// <summary>
/// What the clipboard has of Word, an e-mail, Facebook or Google Docs, as people would have typed it.
/// </summary>
public class PastingFromOtherPrograms
{
    private const string Bullet =
        "<![if !supportLists]><span style='font-family:Symbol'><span style='mso-list:Ignore'>·<span>&nbsp;&nbsp; </span></span></span><![endif]>";

    [Theory]
    [InlineData("<ol><li>Kaffe</li><li>Tur</li></ol><p>Velkommen</p>", "1. Kaffe\n2. Tur\n\nVelkommen")]
    [InlineData("<ol><li><p>Kaffe</p></li><li><p>Tur</p></li></ol>", "1. Kaffe\n2. Tur")]
    [InlineData("<ul><li>Tur<ul><li>kort</li></ul></li></ul>", "- Tur\n  - kort")]
    [InlineData("<h1>Program</h1><p>Kl. 10<br>Kl. 11</p>", "## Program\n\nKl. 10\nKl. 11")]
    [InlineData(
        "Bli med <img alt=\"🎉\" src=\"https://static.xx.fbcdn.net/images/emoji.php/v9/t1/1/16/1f389.png\"> i dag",
        "Bli med 🎉 i dag"
    )]
    [InlineData(
        "<a href=\"https://example.org/a?fbclid=x\">Les mer</a> eller skriv til anne_marie@senteret.example",
        "[Les mer](https://example.org/a) eller skriv til anne_marie@senteret.example"
    )]
    [InlineData("<p>10*15 cm & 50 kr</p><p>#hverdag</p>", "10*15 cm & 50 kr\n\n#hverdag")]
    [InlineData("<p>*ikke kursiv*</p>", @"\*ikke kursiv\*")]
    [InlineData(
        "<p>Synlig<span style=\"display:none\">skjult</span><span style='mso-hide:all'>skjult</span></p><style>p{}</style>",
        "Synlig"
    )]
    [InlineData(
        "<style><!-- span.Skjult\r\n{display:none;\r\nmso-hide:all;} --></style><p>Kom<span class=Skjult> Kari</span></p>",
        "Kom"
    )]
    [InlineData(
        "<style>p.Notat, li.Notat, h6 {display:none;mso-hide:all}</style><h6>Kari</h6><p class=Notat>Per</p><p>Kom</p>",
        "Kom"
    )]
    [InlineData("<style>.Skjult{mso-hide:all}</style><p class=Skjult style='mso-hide:none'>Kom</p>", "Kom")]
    [InlineData(
        "<style>@media print{.a{color:red} .b{mso-hide:all}} .c{mso-hide:all}</style><p class=b>Kom</p><p class=c>Kari</p>",
        "Kom"
    )]
    [InlineData(
        "<style>span.Skjult{mso-hide:all}</style><p>Kom<span class=Skjult><a href='#_ftn1' name='_ftnref1'>[1]</a></span></p>"
            + "<div style='mso-element:footnote' id=ftn1><p><a href='#_ftnref1' name='_ftn1'>[1]</a> Kari</p></div>",
        "Kom"
    )]
    [InlineData(
        "<b style=\"font-weight:normal\" id=\"docs-internal-guid\"><p><span style=\"font-weight:400\">Kom </span><span style=\"font-weight:700\">nå</span></p></b>",
        "Kom **nå**"
    )]
    [InlineData("<p>Kom <b style='mso-bidi-font-weight:normal'>nå</b></p>", "Kom **nå**")]
    [InlineData("<p>Kom <b style='mso-bidi-font-weight:\r\nnormal'><span lang=NO-BOK>nå</span></b></p>", "Kom **nå**")]
    [InlineData("<p>Kom <i style='mso-bidi-font-style:normal'>nå</i></p>", "Kom *nå*")]
    [InlineData("<p>Kom <span style='mso-bidi-font-weight:bold;mso-bidi-font-style:italic'>nå</span></p>", "Kom nå")]
    [InlineData("<p>Kom <span style='mso-bidi-font-weight:normal;\nfont-weight:bold'>nå</span></p>", "Kom **nå**")]
    [InlineData("<p>Kom <span style='color:red; FONT-STYLE: italic'>nå</span></p>", "Kom *nå*")]
    [InlineData(
        "<table><tr><th>Dag</th><th>Tid</th></tr><tr><td>Mandag</td><td>10</td></tr></table>",
        "| Dag | Tid |\n|---|---|\n| Mandag | 10 |"
    )]
    [InlineData(
        "<p role='heading' aria-level='1'>Program</p><p class='MsoTitle'>Høst</p><p>Kom</p>",
        "## Program\n\n## Høst\n\nKom"
    )]
    [InlineData("<ul><li>A</li><ul><li>B</li><ul><li>C</li></ul></ul><li>D</li></ul>", "- A\n  - B\n    - C\n- D")]
    [InlineData(
        "<div><ol><li data-aria-level='1'>A</li></ol></div><div><ul><li data-aria-level='3'>B</li></ul></div>",
        "1. A\n   - B"
    )]
    [InlineData("<ul><li>A</li></ul><p>Så</p><ul><li data-aria-level='2'>B</li></ul>", "- A\n\nSå\n\n- B")]
    [InlineData("<ul><li aria-level='1'>A<ul><li aria-level='2'>B</li></ul></li></ul>", "- A\n  - B")]
    [InlineData("<ol><li>A</li><li class='ql-indent-1'>B</li><li>C</li></ol>", "1. A\n   1. B\n2. C")]
    [InlineData("<ul><li></li><ul><li>B</li></ul></ul>", "- B")]
    [InlineData("<h1>A</h1><h2>B</h2><h3>C</h3><h1>D</h1>", "## A\n\n### B\n\n#### C\n\n## D")]
    [InlineData("<h5>A</h5><h3>B</h3><h1></h1>", "### A\n\n## B")]
    [InlineData("<p role=heading aria-level=1>A<p role=heading aria-level=2>B", "## A\n\n### B")]
    [InlineData(
        "<table><tr><td><p>&nbsp;<td><p><b><span>Kr</span></b><o:p></o:p><tr><td>Hamar<td>5</table>",
        "| | **Kr** |\n|---|---|\n| Hamar | 5 |"
    )]
    public void pasted_html_keeps_its_structure_as_markdown(string html, string typed) =>
        Assert.Equal(
            typed,
            ClipboardText.ToMarkdown($"<html><body><!--StartFragment-->{html}<!--EndFragment--></body></html>")
        );

    [Fact]
    public void bulleted_nested_and_numbered_lists_from_word_are_kept()
    {
        var number = Bullet.Replace("·", "1.", StringComparison.Ordinal);
        var styles = string.Concat(Enumerable.Repeat("<w:LsdException Name='x'/>", 400));
        var secondNumber = number.Replace("1.", "2.", StringComparison.Ordinal);
        var html = $"""
            <!--[if gte mso 9]><xml>{styles}</xml><![endif]-->
            <p class=MsoListParagraphCxSpFirst style='mso-list:l0 level1 lfo1'>{Bullet}Kaffe<o:p></o:p></p>
            <p class=MsoListParagraphCxSpMiddle style='mso-list:l0 level2 lfo1'>{Bullet.Replace('·', 'o')}med kake</p>
            <p class=MsoListParagraphCxSpLast style='mso-list:l0 level1 lfo1'>{Bullet}Tur</p>
            <p class=MsoNormal>Program:</p>
            <p class=MsoListParagraph style='mso-list:l1 level1 lfo2'>{number}Møte</p>
            <p class=MsoListParagraph style='mso-list:l1 level1 lfo2'>{secondNumber}Middag</p>
            """;

        Assert.Equal("- Kaffe\n  - med kake\n- Tur\n\nProgram:\n\n1. Møte\n2. Middag", ClipboardText.ToMarkdown(html));
    }

    [Fact]
    public void html_nested_10000_levels_deep_is_not_converted() =>
        Assert.Null(ClipboardText.ToMarkdown(string.Concat(Enumerable.Repeat("<div>", 10_000))));
}
