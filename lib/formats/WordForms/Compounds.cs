namespace NetworkBackend.Formats.WordForms;

/// <summary>
/// Splits compounds whose parts are all in the lexicon. <see cref="CompoundSplitter"/> handles the others.
/// </summary>
internal static class Compounds
{
    private const int MinPartLength = 3;

    /// <summary>The minimum length of the first part, where short false matches are rare: <c>årsmøte</c>.</summary>
    private const int MinFirstPartLength = 2;
    private const int MaxParts = 4;

    /// <summary>The letters that can link two parts.</summary>
    private static readonly string[] links = ["", "s", "e"];

    /// <summary>
    /// The canonical words of a compound's parts, in order; empty if the word is no compound of known words.
    /// </summary>
    public static ImmutableArray<string> SplitIntoKnownWords(string word) =>
        SplitIntoKnownWords(word, isTypedPlain: false);

    /// <summary>
    /// The parts of a word that the lexicon has in one piece: <c>erfaringskonsulent</c> is also a <c>konsulent</c>.
    /// </summary>
    public static ImmutableArray<string> SplitLexiconWord(string known) =>
        CompoundSplitter.OnlyLooksLikeCompound(known)
        || Split(known, MaxParts, isTypedPlain: false, MinFirstPartLength, isKnown: true) is not { Length: > 1 } parts
            ? []
            : parts;

    /// <summary>
    /// Like <see cref="SplitIntoKnownWords(string)"/>, for a compound typed without Norwegian or Sámi letters:
    /// <c>horingssvar</c>.
    /// </summary>
    public static ImmutableArray<string> SplitPlainSpelling(string word) =>
        SplitIntoKnownWords(word, isTypedPlain: true);

    private static ImmutableArray<string> SplitIntoKnownWords(string word, bool isTypedPlain)
    {
        if (word.Length < MinFirstPartLength + MinPartLength)
        {
            return [];
        }

        return Split(word, MaxParts, isTypedPlain, MinFirstPartLength) is { Length: > 1 } parts ? parts : [];
    }

    /// <summary>Prefers the fewest parts, then the longest first part.</summary>
    private static ImmutableArray<string> Split(
        string word,
        int maxParts,
        bool isTypedPlain,
        int minLength,
        bool isKnown = false
    )
    {
        if (!isKnown && FindCanonicalWord(word, isTypedPlain) is { } whole)
        {
            return [whole];
        }

        if (maxParts <= 1)
        {
            return [];
        }

        ImmutableArray<string> best = [];
        for (var end = word.Length - MinPartLength; end >= minLength; end--)
        {
            if (FindCanonicalFirstPart(word[..end], isTypedPlain) is not { } first)
            {
                continue;
            }

            foreach (var link in links)
            {
                var from = end + link.Length;
                if (word.Length - from < MinPartLength || !word.AsSpan(end).StartsWith(link, StringComparison.Ordinal))
                {
                    continue;
                }

                var rest = Split(word[from..], maxParts - 1, isTypedPlain, MinPartLength);
                if (!rest.IsEmpty && (best.IsEmpty || rest.Length + 1 < best.Length))
                {
                    best = [first, .. rest];
                }
            }
        }

        return best;
    }

    private static string? FindCanonicalWord(string word, bool isTypedPlain)
    {
        if (Lexicon.CanonicalWordsByForm.TryGetValue(word, out var form))
        {
            return form;
        }

        return isTypedPlain && Lexicon.UnaccentedForms.TryGetValue(word, out form) ? form : null;
    }

    private static string? FindCanonicalFirstPart(string part, bool isTypedPlain)
    {
        if (Lexicon.CompoundFirstParts.Contains(part))
        {
            return Lexicon.CanonicalWordsByForm[part];
        }

        return isTypedPlain ? Lexicon.UnaccentedFirstParts.GetValueOrDefault(part) : null;
    }
}
