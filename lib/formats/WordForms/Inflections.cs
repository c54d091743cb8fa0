namespace NetworkBackend.Formats.WordForms;

/// <summary>Inflects words by their class in the lexicon.</summary>
internal static class Inflections
{
    private static readonly Dictionary<string, string[]> endings = new(StringComparer.Ordinal)
    {
        ["m"] = ["", "en", "er", "ene"],
        ["f"] = ["", "en", "a", "er", "ene"],
        ["n"] = ["", "et", "er", "ene", "a"],
        ["mn"] = ["", "en", "ar", "ane"],
        ["fn"] = ["", "a", "er", "ar", "ene", "ane"],
        ["nn"] = ["", "et", "a", "o"],
        ["er"] = ["", "en", "e", "ne"],
        ["ar"] = ["", "en", "ar", "ane"],
        ["adj"] = ["", "t", "e"],
        ["v"] = ["", "r", "t", "te", "d", "de", "s"],
        ["x"] = [""],
    };

    /// <summary>
    /// The Nynorsk endings of masculine nouns in -e, which have the same base form in Bokmål. The general rules would
    /// also remove the e.
    /// </summary>
    private static readonly string[] nynorsk = ["ar", "ane"];

    /// <summary>All forms of a word, including the genitives of nouns.</summary>
    /// <exception cref="KeyNotFoundException">The class does not exist.</exception>
    public static IEnumerable<string> AllForms(string word, string kind) =>
        kind switch
        {
            "el" => new[] { word, $"{word}en", $"{word[..^3]}{word[^1]}er", $"{word[..^3]}{word[^1]}ene" }.SelectMany(
                FormAndItsGenitive
            ),
            "v" => endings[kind].Select(it => word + it).Append($"{word[..^1]}a").Append($"{word[..^1]}ar"),
            "m" when word[^1] == 'e' => endings[kind]
                .Concat(nynorsk)
                .Select(it => AddEnding(word, it))
                .SelectMany(FormAndItsGenitive),
            "adj" or "x" => endings[kind].Select(it => AddEnding(word, it)),
            _ => endings[kind].Select(it => AddEnding(word, it)).SelectMany(FormAndItsGenitive),
        };

    /// <summary>Adds an ending, which replaces or merges with a final e.</summary>
    private static string AddEnding(string word, string ending) =>
        (word[^1], ending) switch
        {
            ('e', "en" or "et" or "er" or "ene" or "e" or "t") => word + ending[(ending[0] == 'e' ? 1 : 0)..],
            ('e', "a" or "ar" or "ane" or "o") => word[..^1] + ending,
            _ => word + ending,
        };

    private static IEnumerable<string> FormAndItsGenitive(string form) =>
        form[^1] is 's' or 'x' or 'z' ? [form] : [form, $"{form}s"];
}
