namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>
/// Finds names in a sentence by their capital letters: a common given name, alone or followed by more names, or two or
/// more other capitalised words that are no organisation, place, law or street. The first word of a sentence counts
/// only if it is a given name. Does not recognise single rare names, single surnames, initials, or names in upper or
/// lower case.
/// </summary>
internal static class PersonNames
{
    public static IEnumerable<PersonName> FindIn(string text, Sentence sentence)
    {
        var words = sentence.Words;
        for (var first = 0; first < words.Count; first++)
        {
            if (words[first].IsCapitalised)
            {
                var last = LastCapitalisedIndex(text, words, first);
                if (
                    FindNameWithin(words, first, last) is { } name
                    && !IsNonPersonName(text, words, name.First, name.Last)
                )
                {
                    yield return new(name.First, name.Last, HasTitleOrOffice(text, words, name.First, name.Last));
                }

                first = last;
            }
        }
    }

    /// <summary>
    /// Two or more capitalised words that begin a sentence, whatever the first is. For texts that mostly tell what
    /// people did, where that is worth more false alarms.
    /// </summary>
    public static IEnumerable<PersonName> FindAtStartOf(string text, Sentence sentence)
    {
        var words = sentence.Words;
        if (!words[0].IsCapitalised || NameWords.SentenceOpeners.Contains(words[0].Text))
        {
            yield break;
        }

        var last = LastCapitalisedIndex(text, words, first: 0);
        var isTitleAndFullName = last > 1 && NameWords.Titles.Contains(words[0].Text);
        if (last > 0 && !isTitleAndFullName && !IsNonPersonName(text, words, first: 0, last))
        {
            yield return new(0, last, HasTitleOrOffice(text, words, first: 0, last));
        }
    }

    /// <summary>A given name that is also an ordinary word, if it begins the sentence and a verb follows.</summary>
    public static IEnumerable<PersonName> FindAmbiguousSubject(Sentence sentence)
    {
        if (sentence.Words is not [{ Text: var subject and not "Andre" }, var verb, ..])
        {
            yield break;
        }

        if (NameWords.AlsoWords.Contains(subject) && IsGivenName(subject) && NameWords.Verbs.Contains(verb.Text))
        {
            yield return new(FirstWordIndex: 0, LastWordIndex: 0, HasTitleOrOffice: false);
        }
    }

    /// <summary>The last of several consecutive capitalised words.</summary>
    private static int LastCapitalisedIndex(string text, IReadOnlyList<Word> words, int first)
    {
        var last = first;
        while (
            last + 1 < words.Count
            && AreAdjacent(text, words[last], words[last + 1])
            && (
                words[last + 1].IsCapitalised
                || (
                    NameWords.Particles.Contains(words[last + 1].Text)
                    && last + 2 < words.Count
                    && words[last + 2].IsCapitalised
                )
            )
        )
        {
            last++;
        }

        return last;
    }

    /// <summary>
    /// The name within capitalised words, without the first word of the sentence and titles before it.
    /// </summary>
    private static (int First, int Last)? FindNameWithin(IReadOnlyList<Word> words, int first, int last)
    {
        while (
            first < last
            && !IsGivenName(words[first].Text)
            && (first == 0 || NameWords.Titles.Contains(words[first].Text))
        )
        {
            first++;
        }

        var mayBeOrdinaryWord = first == 0 && NameWords.AlsoWords.Contains(words[first].Text);
        var isName = first < last || (IsGivenName(words[first].Text) && !mayBeOrdinaryWord);
        return isName ? (first, last) : null;
    }

    private static bool IsGivenName(string word) =>
        NameWords.Given.Contains(word)
        || (word.EndsWith('s') && NameWords.Given.Contains(word[..^1]))
        || (
            word.IndexOf('-', StringComparison.Ordinal) is > 0 and var hyphen
            && NameWords.Given.Contains(word[..hyphen])
            && char.IsUpper(word[hyphen + 1])
        );

    /// <summary>True for organisations, places, laws and streets, many of which are named after people.</summary>
    private static bool IsNonPersonName(string text, IReadOnlyList<Word> words, int first, int last) =>
        Enumerable
            .Range(first, last - first + 1)
            .Any(it => words[it].IsAcronym || NameWords.IsInstitutionWord(words[it].Text))
        || (
            last + 1 < words.Count
            && AreAdjacent(text, words[last], words[last + 1])
            && NameWords.EndsInstitutionName(words[last + 1].Text)
        );

    private static bool HasTitleOrOffice(string text, IReadOnlyList<Word> words, int first, int last) =>
        Enumerable
            .Range(Math.Max(0, first - 2), Math.Min(2, first))
            .Any(it => NameWords.Titles.Contains(words[it].Text))
        || (
            last + 1 < words.Count
            && text.AsSpan(words[last].To..words[last + 1].From).Contains(',')
            && Enumerable
                .Range(last + 1, Math.Min(3, words.Count - last - 1))
                .Any(it => NameWords.Titles.Contains(words[it].Text))
        )
        || NeighbouringWords.HasWordAfter(text, words[last].To, "(19", "(20", "m.fl", "mfl", "et al");

    public static bool AreAdjacent(string text, Word one, Word next) =>
        next.From - one.To == 1
            ? char.IsWhiteSpace(text[one.To])
            : one.IsInitial && next.From - one.To == 2 && text[one.To] == '.';
}
