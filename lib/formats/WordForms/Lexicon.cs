using System.Collections.Frozen;
using NetworkBackend.Places;

namespace NetworkBackend.Formats.WordForms;

/// <summary>
/// The words known to the search, from lexicon.txt and stopwords.txt. Both files describe their format.
/// </summary>
internal static class Lexicon
{
    private static readonly (FrozenDictionary<string, string> Forms, FrozenSet<string> Firsts) words = Load();

    /// <summary>All known forms, each with the canonical word for its meaning.</summary>
    public static FrozenDictionary<string, string> CanonicalWordsByForm => words.Forms;

    /// <summary>The words that can be the first or a middle part of a compound, without linking letters.</summary>
    public static FrozenSet<string> CompoundFirstParts => words.Firsts;

    /// <summary>
    /// Plain spellings of known forms that have Norwegian or Sámi letters, with their canonical words.
    /// </summary>
    public static FrozenDictionary<string, string> UnaccentedForms { get; } =
        CanonicalWordsByForm
            .SelectMany(it => AsciiFolding.PlainSpellings(it.Key).Select(folded => (folded, it.Value)))
            .DistinctBy(it => it.folded)
            .ToFrozenDictionary(it => it.folded, it => it.Value, StringComparer.Ordinal);

    /// <summary>Plain spellings of the words in <see cref="CompoundFirstParts"/>, with their canonical words.</summary>
    public static FrozenDictionary<string, string> UnaccentedFirstParts { get; } =
        CompoundFirstParts
            .SelectMany(it => AsciiFolding.PlainSpellings(it).Select(folded => (folded, CanonicalWordsByForm[it])))
            .DistinctBy(it => it.folded)
            .ToFrozenDictionary(it => it.folded, it => it.Item2, StringComparer.Ordinal);

    public static FrozenSet<string> StopWords { get; } =
        ReadLines("stopwords.txt").SelectMany(it => it.Split(' ')).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>The lines of an embedded file, without comments.</summary>
    public static IEnumerable<string> ReadLines(string file)
    {
        using StreamReader reader = new(typeof(Lexicon).Assembly.GetManifestResourceStream($"search.{file}")!);
        while (reader.ReadLine() is { } line)
        {
            if (line.Length > 0 && line[0] != '#')
            {
                yield return line;
            }
        }
    }

    /// <summary>The words of a line, each with all its forms.</summary>
    public static IEnumerable<(string Word, IEnumerable<string> Forms)> ParseEntries(string line) =>
        line.Split(' ')
            .Select(entry =>
                entry.Split('/', '=') switch
                {
                    [var word, var forms] when entry.Contains('=', StringComparison.Ordinal) => (
                        word,
                        forms.Split('+').Prepend(word)
                    ),
                    [var word, var kind] => (word, Inflections.AllForms(word, kind)),
                    _ => throw new InvalidDataException($"the lexicon has {entry}"),
                }
            );

    private static (FrozenDictionary<string, string> Forms, FrozenSet<string> Firsts) Load()
    {
        Dictionary<string, string> forms = new(StringComparer.Ordinal);
        HashSet<string> firsts = new(StringComparer.Ordinal);
        foreach (var line in ReadLines("lexicon.txt"))
        {
            var canonical = line[..line.AsSpan().IndexOfAny('/', '=')];
            foreach (var (word, all) in ParseEntries(line))
            {
                firsts.Add(word);
                foreach (var form in all)
                {
                    forms.TryAdd(form, canonical);
                }
            }
        }

        return (forms.ToFrozenDictionary(StringComparer.Ordinal), firsts.ToFrozenSet(StringComparer.Ordinal));
    }
}
