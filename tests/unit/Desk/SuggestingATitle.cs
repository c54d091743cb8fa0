using NetworkBackend.Web.Desk.Updates;

namespace NetworkBackend.Tests.Desk;

public class SuggestingATitle
{
    [Theory]
    [InlineData("Vi gikk til fjells. Det var kaldt.", "Vi gikk til fjells")]
    [InlineData("For en dag! 40 kom.", "For en dag!")]
    [InlineData("17. mai feirer vi kl. 10.30 i hagen. Kom!", "17. mai feirer vi kl. 10.30 i hagen")]
    [InlineData("Besøk fra St. Olavs, bl.a. Kari N. Lie. Takk!", "Besøk fra St. Olavs, bl.a. Kari N. Lie")]
    [InlineData("\n## **Tur** til [Mjøsa](https://example.org) & Bø\n\nBli med.", "Tur til Mjøsa & Bø")]
    [InlineData("Se fyret.no i dag. «Alle» kan komme.", "Se fyret.no i dag")]
    [InlineData("🎉🎉\n\nVi er ti år", "Vi er ti år")]
    [InlineData("---", "")]
    public void the_title_is_the_first_sentence_as_plain_text(string text, string title) =>
        Assert.Equal(title, SuggestedTitles.FirstSentenceOf(text));

    [Fact]
    public void a_long_sentence_is_cut_between_words() =>
        Assert.Matches(
            "^(fjelltur ){11}…$",
            SuggestedTitles.FirstSentenceOf(string.Concat(Enumerable.Repeat("fjelltur ", 50)))
        );
}
