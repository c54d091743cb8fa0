namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>Reduces the language tags of feeds (RFC 5646) to the languages of updates.</summary>
internal static class FeedLanguages
{
    /// <summary>
    /// The primary subtag in lower case, with Bokmål for unspecified Norwegian; null if it is missing.
    /// </summary>
    public static string? PrimarySubtag(string? tag) =>
        tag?.Trim().ToLowerInvariant().Split('-', '_')[0] switch
        {
            null or "" => null,
            "no" or "nob" or "nor" => "nb",
            "nno" => "nn",
            "sme" => "se",
            "eng" => "en",
            { Length: 2 or 3 } code when code.All(char.IsAsciiLetter) => code,
            _ => null,
        };

    /// <summary>True for Norway's languages, whose writers use Norwegian local time.</summary>
    public static bool IsLanguageOfNorway(string? language) => language is "nb" or "nn" or "se";
}
