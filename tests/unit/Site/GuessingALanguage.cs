using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

public class GuessingALanguage
{
    [Theory]
    [InlineData("A yellow house by Mjøsa, with coffee and a workshop.")]
    [InlineData("Peer workers in local services")]
    [InlineData("The basement")]
    [InlineData("compassion, openness, equality")]
    [InlineData("Mental health: 00 00 00 01")]
    public void english_words_or_endings_make_a_text_english(string text) => Assert.True(LanguageGuess.IsEnglish(text));

    [Theory]
    [InlineData("Vi bruker metoden Housing First og heftet The Recovery Star i gruppene.")]
    [InlineData("Åpent for alle to dager i uka")]
    [InlineData("Sagatunvegen 47 A")]
    [InlineData("Kjelleren")]
    [InlineData("")]
    public void a_norwegian_or_doubtful_text_is_not_english(string text) => Assert.False(LanguageGuess.IsEnglish(text));
}
