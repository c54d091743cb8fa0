using NetworkBackend.Silo.WordPress;

namespace NetworkBackend.Tests.WordPress;

public class RecognisingLanguages
{
    [Theory]
    [InlineData("Vi ynskjer alle hjarteleg velkomne. Kva vil du gjere saman med oss?", "nb-NO", "nn")]
    [InlineData("Vi ønsker alle velkommen. Hva vil du gjøre sammen med oss? Det er ikke farlig.", "en-US", "nb")]
    [InlineData("This is where you and your friends are welcome.", "nb-NO", "en")]
    public void the_language_is_detected_from_the_words_of_the_text(string text, string declared, string language) =>
        Assert.Equal(language, LanguageDetector.Detect(text, declared));

    [Theory]
    [InlineData("nn-NO", "nn")]
    [InlineData("en", "en")]
    [InlineData("uk", "nb")]
    [InlineData(null, "nb")]
    public void a_short_text_gets_the_sites_declared_language(string? declared, string language) =>
        Assert.Equal(language, LanguageDetector.Detect("Ope hus", declared));
}
