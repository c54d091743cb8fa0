namespace NetworkBackend.Formats.Prose;

/// <summary>
/// Chooses the program's own phrases by language, so that each stands in one place in all languages. Bokmål is for
/// those without a phrase.
/// </summary>
/// <param name="Language">The language of the text around the phrase.</param>
internal readonly record struct PhraseSelector(string Language)
{
    /// <summary>A phrase that is the same in Bokmål and Nynorsk.</summary>
    public string this[string norwegian, string english] => this[norwegian, norwegian, english];

    public string this[string bokmål, string nynorsk, string english] => this[bokmål, nynorsk, bokmål, english];

    public string this[string bokmål, string nynorsk, string sámi, string english] =>
        Language switch
        {
            "nn" => nynorsk,
            "se" => sámi,
            "en" => english,
            _ => bokmål,
        };
}
