using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;
using NetworkBackend.Html;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Tests.Texts;

public class KeepingNumbersApart
{
    [Theory]
    [InlineData("363<sup>1</sup> gjester", "363¹ gjester")]
    [InlineData("101<sub>2</sub> er 5", "101₂ er 5")]
    [InlineData("10<sup>-3</sup> gram", "10⁻³ gram")]
    [InlineData("i 2024<sup><span>12</span>,13</sup>", "i 2024¹²,¹³")]
    [InlineData("2<sup>1</sup>/<sub>2</sub> time", "2¹/₂ time")]
    [InlineData("<sup>1</sup>363 svarte", "¹363 svarte")]
    [InlineData("the 21<sup>st</sup> time", "the 21st time")]
    [InlineData("50<sup>1 Prisen gjelder i 2027</sup>", "50¹ Prisen gjelder i 2027")]
    public void superscript_and_subscript_digits_are_kept_in_texts_titles_and_summaries(string html, string expected)
    {
        AssertReads(expected, html);
        Assert.Equal(expected, FeedTitleText.HtmlToPlainLine(html));
    }

    [Theory]
    [InlineData("style='font-size:0.6em;vertical-align:super;'", "363¹")]
    [InlineData("style='vertical-align:\n sub'", "363₁")]
    [InlineData("class='MsoFootnoteReference'", "363¹")]
    [InlineData("style='vertical-align:baseline'", "3631")]
    public void a_css_style_makes_superscript_or_subscript_digits_like_an_element(string attribute, string expected) =>
        AssertReads(expected, $"363<span {attribute}>1</span>");

    [Fact]
    public void an_edited_paragraph_keeps_its_superscript_digits() =>
        Assert.Equal("363¹ på 40 m²", ClipboardText.ToMarkdown(HtmlSanitizer.RenderMarkdown("363^1^ på 40 m^2^")));

    [Fact]
    public void a_formula_with_a_subscript_stays_one_word_for_the_search() =>
        Assert.Equal("CO2", HtmlSanitizer.RenderMarkdownAsPlainText("CO~2~").Trim());

    private static void AssertReads(string expected, string html)
    {
        Assert.Equal(expected, ClipboardText.ToMarkdown($"<p>{html}</p>"));
        Assert.Equal(expected, CleanText.FromHtml($"<p>{html}</p>", null, null).Plain);
        Assert.Equal(expected, HtmlSanitizer.RenderMarkdownAsPlainText($"<p>{html}</p>").Trim());
    }
}
