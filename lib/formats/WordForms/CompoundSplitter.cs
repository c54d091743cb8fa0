using System.Collections.Frozen;
using System.Globalization;

namespace NetworkBackend.Formats.WordForms;

/// <summary>
/// Splits compounds with parts that are not in the lexicon. A logistic regression on the letters around a position
/// gives the likelihood of a boundary (junctures.txt, which describes the training data). For example, <c>ldk</c>
/// occurs between words (<c>vaffelkveld|kaffe</c>), but hardly ever within one.
/// </summary>
internal static class CompoundSplitter
{
    /// <summary>The markers for the start and end of a word, used in the weights.</summary>
    private const char Start = '^';
    private const char End = '$';
    private const char Juncture = '|';

    /// <summary>The minimum number of letters in the first part (<c>gå|tur</c>), and in the others.</summary>
    private const int MinFirstPartLength = 2;
    private const int MinOtherPartLength = 3;

    /// <summary>The number of letters considered on each side.</summary>
    private const int Reach = 4;

    /// <summary>
    /// The threshold for a boundary. A lower one finds more parts, and more false ones (measured in the test
    /// PartsOfCompounds).
    /// </summary>
    private const double MinBoundaryWeight = -1;

    /// <summary>The weight added if the rest of the word is in the lexicon.</summary>
    private const double KnownRest = 2;

    /// <summary>The combinations of letters before and after the boundary that have weights.</summary>
    private static readonly (int Before, int After)[] across = [(1, 1), (2, 1), (1, 2), (2, 2)];

    /// <summary>Stems of words that look like compounds but are none.</summary>
    private static readonly FrozenSet<string> wholes = Lexicon
        .ReadLines("wholes.txt")
        .SelectMany(it => it.Split(' '))
        .Select(WordStems.StemOf)
        .ToFrozenSet(StringComparer.Ordinal);

    private static readonly FrozenDictionary<string, float> weights = LoadWeights();
    private static readonly FrozenDictionary<string, float>.AlternateLookup<ReadOnlySpan<char>> found =
        weights.GetAlternateLookup<ReadOnlySpan<char>>();

    /// <summary>
    /// The parts of a word in order, each with its linking letter; the word itself if it is no compound.
    /// </summary>
    public static ImmutableArray<string> Split(string word)
    {
        if (OnlyLooksLikeCompound(word))
        {
            return [word];
        }

        var framed = $"{Start}{word}{End}";
        SortedSet<int> places = [0, word.Length];
        var likely =
            from at in Enumerable.Range(
                MinFirstPartLength,
                Math.Max(0, word.Length - MinOtherPartLength - MinFirstPartLength + 1)
            )
            let weight = BoundaryWeightAt(framed, at + 1)
                + (Lexicon.CanonicalWordsByForm.ContainsKey(word[at..]) ? KnownRest : 0)
            where weight > MinBoundaryWeight
            orderby weight descending
            select at;
        foreach (var at in likely)
        {
            var before = places.GetViewBetween(0, at).Max;
            var after = places.GetViewBetween(at, word.Length).Min;
            if (
                at - before >= (before == 0 ? MinFirstPartLength : MinOtherPartLength)
                && after - at >= MinOtherPartLength
            )
            {
                places.Add(at);
            }
        }

        return [.. places.Zip(places.Skip(1), (from, to) => word[from..to])];
    }

    /// <summary>True for a word that only looks like a compound.</summary>
    public static bool OnlyLooksLikeCompound(string word) => wholes.Contains(WordStems.StemOf(word));

    /// <summary>The total weight for a boundary before a position.</summary>
    private static double BoundaryWeightAt(string framed, int at)
    {
        Span<char> key = stackalloc char[Reach + 1];
        var sum = 0.0;
        for (var count = 1; count <= Reach; count++)
        {
            sum += count <= at ? WeightOfLetters(framed, at - count, at, at, key) : 0;
            sum += at + count <= framed.Length ? WeightOfLetters(framed, at, at, at + count, key) : 0;
        }

        foreach (var (before, after) in across)
        {
            sum +=
                at > before && framed.Length - at > after
                    ? WeightOfLetters(framed, at - before, at, at + after, key)
                    : 0;
        }

        return sum;
    }

    /// <summary>The weight of the letters in a range with the boundary at a given position.</summary>
    private static float WeightOfLetters(string framed, int from, int juncture, int to, Span<char> key)
    {
        framed.AsSpan(from, juncture - from).CopyTo(key);
        key[juncture - from] = Juncture;
        framed.AsSpan(juncture, to - juncture).CopyTo(key[(juncture - from + 1)..]);
        return found.TryGetValue(key[..(to - from + 1)], out var weight) ? weight : 0;
    }

    /// <summary>Each line has a weight, followed by the letter sequences with that weight.</summary>
    private static FrozenDictionary<string, float> LoadWeights() =>
        (
            from line in Lexicon.ReadLines("junctures.txt")
            let words = line.Split(' ')
            from letters in words.Skip(1)
            select KeyValuePair.Create(letters, float.Parse(words[0], CultureInfo.InvariantCulture))
        ).ToFrozenDictionary(StringComparer.Ordinal);
}
