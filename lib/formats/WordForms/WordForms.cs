using NetworkBackend.Places;

namespace NetworkBackend.Formats.WordForms;

/// <summary>
/// The forms under which a word is found. A word in a text matches a search word if they share a form: the same word
/// with another ending, a synonym, a part of a compound, or a spelling without Norwegian or Sámi letters.
/// </summary>
internal static class WordForms
{
    /// <summary>The prefix of forms in plain spelling.</summary>
    private const char Plain = '0';

    /// <summary>The minimum length of a stem.</summary>
    private const int MinStemLength = 3;

    /// <summary>
    /// The minimum length of a word with alternative spellings. In shorter ones they are often other words: råd is not
    /// rad.
    /// </summary>
    private const int MinRespelledLength = 5;

    /// <summary>The forms of a word in a text, which may be in plain spelling.</summary>
    public static IEnumerable<string> ForTextWord(string word)
    {
        if (HasNoLetters(word))
        {
            return [word];
        }

        var forms = OriginalAndNorwegianSpellings(word).SelectMany(WholeAndPartForms);
        if (
            word.Length >= MinRespelledLength
            && !Lexicon.CanonicalWordsByForm.ContainsKey(word)
            && Lexicon.UnaccentedForms.TryGetValue(word, out var meant)
        )
        {
            forms = forms.Append(meant);
        }

        return forms
            .SelectMany(it => AsciiFolding.PlainSpellings(it).Select(folded => Plain + folded).Prepend(it))
            .Distinct();
    }

    /// <summary>The forms that match a search word. A compound matches as a whole, not by its parts.</summary>
    public static IEnumerable<string> ForQueryWord(string word) =>
        HasNoLetters(word)
            ? [word]
            : OriginalAndNorwegianSpellings(word).SelectMany(QueryFormsOfOneSpelling).Distinct();

    private static IEnumerable<string> QueryFormsOfOneSpelling(string word)
    {
        var whole = WholeWordForms(word, Compounds.SplitIntoKnownWords(word));
        if (!AsciiFolding.IsAscii(word))
        {
            return whole.Concat(CanonicalWordsOfMixedSpelling(word));
        }

        return
        [
            .. whole,
            .. whole.Select(one => Plain + one),
            .. AsciiFolding.HasDigraphs(word) ? [Plain + word] : Array.Empty<string>(),
            .. CanonicalWordsOfPlainSpelling(word),
        ];
    }

    /// <summary>
    /// The meaning of a word in plain spelling: a known word, or a compound that can only be split this way.
    /// </summary>
    private static IEnumerable<string> CanonicalWordsOfPlainSpelling(string word)
    {
        if (Lexicon.UnaccentedForms.TryGetValue(word, out var known))
        {
            return [known];
        }

        if (IsLexiconWordOrCompound(word) || Compounds.SplitPlainSpelling(word) is not { IsEmpty: false } parts)
        {
            return [];
        }

        return [string.Concat(parts)];
    }

    /// <summary>
    /// The same for a word in which some letters are plain (<c>årsmote</c>), or if the text has the plain spelling.
    /// </summary>
    private static IEnumerable<string> CanonicalWordsOfMixedSpelling(string word) =>
        word.Length < MinRespelledLength || Lexicon.CanonicalWordsByForm.ContainsKey(word)
            ? []
            : AsciiFolding
                .PlainSpellings(word)
                .SelectMany(it => CanonicalWordsOfPlainSpelling(it).Append(WordStems.StemOf(it)));

    private static bool IsLexiconWordOrCompound(string word) =>
        Lexicon.CanonicalWordsByForm.ContainsKey(word) || !Compounds.SplitIntoKnownWords(word).IsEmpty;

    /// <summary>The word as written, and with Norwegian letters for foreign ones: <c>möte</c>, <c>idé</c>.</summary>
    private static IEnumerable<string> OriginalAndNorwegianSpellings(string word)
    {
        if (AsciiFolding.IsAscii(word))
        {
            return [word];
        }

        var norwegian = AsciiFolding.ToNorwegianLetters(word);
        return norwegian == word ? [word] : [word, norwegian];
    }

    /// <summary>
    /// A part of a compound without its linking letter, where that is clear: <c>barne</c> is barn, but <c>hytte</c> may
    /// be either.
    /// </summary>
    private static string[] WithoutLinkingLetter(string part)
    {
        if (
            part.Length <= MinStemLength
            || part[^1] is not ('s' or 'e')
            || Lexicon.CanonicalWordsByForm.ContainsKey(part)
        )
        {
            return [part];
        }

        return Lexicon.CanonicalWordsByForm.ContainsKey(part[..^1]) ? [part[..^1]] : [part, part[..^1]];
    }

    /// <summary>The plain spellings under which a text may contain the search word.</summary>
    public static IEnumerable<string> PlainSpellings(string word) =>
        word.Length < MinRespelledLength ? [] : AsciiFolding.PlainSpellings(word);

    public static bool IsStopWord(string word) => Lexicon.StopWords.Contains(word);

    /// <summary>True for a word without letters, such as a year or a telephone number. It has no other forms.</summary>
    public static bool HasNoLetters(string word) => !word.Any(char.IsLetter);

    /// <summary>
    /// The meaning of the whole word, and for a compound those of its parts and of each sequence of parts.
    /// </summary>
    private static IEnumerable<string> WholeAndPartForms(string word)
    {
        var parts = Compounds.SplitIntoKnownWords(word);
        var wholes = WholeWordForms(word, parts);
        if (!parts.IsEmpty)
        {
            return wholes.Concat(JoinedPartSequences(parts));
        }

        if (Lexicon.CanonicalWordsByForm.TryGetValue(word, out var known))
        {
            return wholes.Concat(JoinedPartSequences(Compounds.SplitLexiconWord(known)));
        }

        return wholes.Concat(GuessPartForms(word));
    }

    /// <summary>
    /// The forms of a whole word. Rules cannot tell whether a short stem ends in e (<c>kaker</c> of <c>kake</c>, but
    /// <c>biler</c> of <c>bil</c>), so it gets both forms.
    /// </summary>
    private static ImmutableArray<string> WholeWordForms(string word, ImmutableArray<string> parts)
    {
        if (Lexicon.CanonicalWordsByForm.TryGetValue(word, out var known))
        {
            return [known];
        }

        if (!parts.IsEmpty)
        {
            return [string.Concat(parts)];
        }

        var stem = WordStems.StemOf(word);
        return stem.Length == MinStemLength && stem.Length < word.Length ? [stem, $"{stem}e"] : [stem];
    }

    /// <summary>The meanings of the parts of a compound that is not fully in the lexicon.</summary>
    private static IEnumerable<string> GuessPartForms(string word)
    {
        var parts = CompoundSplitter.Split(word);
        return from start in Enumerable.Range(0, parts.Length)
            from count in Enumerable.Range(1, parts.Length - start)
            where count < parts.Length
            let part = string.Concat(parts.AsSpan(start, count))
            from unlinked in start + count < parts.Length ? WithoutLinkingLetter(part) : [part]
            where !IsStopWord(unlinked)
            from meaning in WholeWordForms(unlinked, count == 1 ? [] : Compounds.SplitIntoKnownWords(unlinked))
            select meaning;
    }

    private static IEnumerable<string> JoinedPartSequences(ImmutableArray<string> parts) =>
        from start in Enumerable.Range(0, parts.Length)
        from count in Enumerable.Range(1, parts.Length - start)
        where count < parts.Length
        select string.Concat(parts.Skip(start).Take(count));
}
