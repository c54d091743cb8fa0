namespace NetworkBackend.Feeds;

/// <summary>The supported languages, and the choice of a language variant for a reader.</summary>
public static class Languages
{
    /// <summary>The languages that a request can name; <c>lettlest</c> is an alias of <c>nb-x-lettlest</c>.</summary>
    public static string[] Known { get; } = ["nb", "nn", "se", "en", "nb-x-lettlest", "lettlest"];

    private const string PlainNorwegian = "nb-x-lettlest";

    /// <summary>Returns the language tag of a requested language.</summary>
    public static string? Tag(string? language) => language == "lettlest" ? PlainNorwegian : language;

    /// <summary>
    /// Returns the requested variant, else the closest language that its readers understand, else the first variant.
    /// </summary>
    public static EntryText? Choose(ImmutableArray<EntryText> texts, string? language) =>
        Choose(texts, language, text => text.Language);

    /// <summary>Returns the best variant of any type of text; null if there are none.</summary>
    public static T? Choose<T>(ImmutableArray<T> texts, string? language, Func<T, string> languageOf)
        where T : class
    {
        foreach (var wanted in FallbackOrder(language))
        {
            foreach (var text in texts)
            {
                if (languageOf(text) == wanted)
                {
                    return text;
                }
            }
        }

        return texts.IsDefaultOrEmpty ? null : texts[0];
    }

    /// <summary>Returns all variants, the best one first.</summary>
    public static ImmutableArray<T> BestFirst<T>(ImmutableArray<T> texts, string? language, Func<T, string> languageOf)
        where T : class => Choose(texts, language, languageOf) is { } best ? [best, .. texts.Remove(best)] : texts;

    private static ImmutableArray<string> FallbackOrder(string? language) =>
        language switch
        {
            null => [],
            "nb" => ["nb", "nn"],
            "nn" => ["nn", "nb"],
            "se" or PlainNorwegian => [language, "nb", "nn"],
            _ => [language],
        };
}
