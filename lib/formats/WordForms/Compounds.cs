using System.Collections.Immutable;

namespace NetworkBackend.Shared.Search.Words;

/// <summary>Splits compounds whose parts are all in the lexicon. <see cref="CompoundSplitter"/> handles the others.</summary>
internal static class Compounds
{
    private const int ShortestPart = 3;

    /// <summary>The minimum length of the first part, where short false matches are rare: <c>årsmøte</c>.</summary>
    private const int ShortestFirst = 2;
    private const int MostParts = 4;

    /// <summary>The letters that can link two parts.</summary>
    private static readonly string[] links = ["", "s", "e"];

    /// <summary>The canonical words of a compound's parts, in order; empty if the word is no compound of known words.</summary>
    public static ImmutableArray<string> Of(string word) => Of(word, isTypedPlain: false);

    /// <summary>The parts of a word that the lexicon has in one piece: <c>erfaringskonsulent</c> is also a <c>konsulent</c>.</summary>
    public static ImmutableArray<string> Within(string known) =>
        CompoundSplitter.IsWhole(known)
        || Split(known, MostParts, isTypedPlain: false, ShortestFirst, isKnown: true) is not { Length: > 1 } parts
            ? []
            : parts;

    /// <summary>Like <see cref="Of(string)"/>, for a compound typed without Norwegian or Sámi letters: <c>horingssvar</c>.</summary>
    public static ImmutableArray<string> OfTyped(string word) => Of(word, isTypedPlain: true);

    private static ImmutableArray<string> Of(string word, bool isTypedPlain) =>
        word.Length < ShortestFirst + ShortestPart ? []
        : Split(word, MostParts, isTypedPlain, ShortestFirst) is { Length: > 1 } parts ? parts
        : [];

    /// <summary>Prefers the fewest parts, then the longest first part.</summary>
    private static ImmutableArray<string> Split(
        string word,
        int most,
        bool isTypedPlain,
        int shortest,
        bool isKnown = false
    )
    {
        ImmutableArray<string> best =
            isKnown ? []
            : Lexicon.Forms.TryGetValue(word, out var whole)
            || (isTypedPlain && Lexicon.Unaccented.TryGetValue(word, out whole))
                ? [whole]
            : [];
        if (most <= 1 || best.Length == 1)
        {
            return best;
        }

        for (var end = word.Length - ShortestPart; end >= shortest; end--)
        {
            if (First(word[..end], isTypedPlain) is not { } first)
            {
                continue;
            }

            foreach (var link in links)
            {
                var from = end + link.Length;
                if (word.Length - from < ShortestPart || !word.AsSpan(end).StartsWith(link, StringComparison.Ordinal))
                {
                    continue;
                }

                var rest = Split(word[from..], most - 1, isTypedPlain, ShortestPart);
                if (!rest.IsEmpty && (best.IsEmpty || rest.Length + 1 < best.Length))
                {
                    best = [first, .. rest];
                }
            }
        }

        return best;
    }

    private static string? First(string part, bool isTypedPlain) =>
        Lexicon.Firsts.Contains(part) ? Lexicon.Forms[part]
        : isTypedPlain ? Lexicon.UnaccentedFirsts.GetValueOrDefault(part)
        : null;
}
