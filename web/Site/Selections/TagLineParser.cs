namespace NetworkBackend.Web.Selections;

/// <summary>Reads the tags that somebody has typed in one line.</summary>
internal static class TagLineParser
{
    /// <summary>Splits at commas, and between hashtags as in "#rus #unge". The tag "kurs #2" stays whole.</summary>
    public static IEnumerable<string> SplitIntoTags(string line) =>
        line.Split(',', StringSplitOptions.TrimEntries).SelectMany(SplitHashtags);

    private static string[] SplitHashtags(string part) =>
        part.StartsWith('#') ? part.TrimStart('#').Split(" #", StringSplitOptions.TrimEntries) : [part];
}
