using NetworkBackend.OpenDoors.HelpWords;
using NetworkBackend.Places;
using NetworkBackend.Shared.Search;
using NetworkBackend.Shared.Search.Words;

namespace NetworkBackend.SiteSearch;

/// <summary>
/// Respells the words of a question that have no hits. It drops no unknown word, or "lei av å leve" would be answered
/// with a trip.
/// </summary>
internal sealed class SecondTry(SearchScope scope, TitleVocabulary titles, IGrainFactory grains, AskedNeeds needs)
{
    /// <summary>Each word costs a search, and more words than these hardly ever stand in one text.</summary>
    private const int MaxWords = 5;

    private const int MaxMissedWords = 2;
    private const int MaxCorrections = 3;
    private const int MinWordLength = 4;
    private const int MaxWordLength = 40;

    /// <summary>A shorter word is one letter away from too many others to be taken for a town or a word of asking.</summary>
    private const int MinDistinctiveLength = 6;

    /// <summary>Null if a word has no replacement, or if there is none to replace.</summary>
    public async Task<ParsedQuestion?> Rewrite(ParsedQuestion question, CancellationToken cancellation)
    {
        var subjects = question.Words.RemoveAll(it => !it.IsSubject);
        var missed = subjects.Length <= MaxWords ? await FindMissedWords(subjects, cancellation) : [];
        if (missed.Count is 0 or > MaxMissedWords || !missed.All(CanBeReplaced))
        {
            return null;
        }

        var rewritten = question with { Words = subjects };
        foreach (var word in missed)
        {
            if (await Replace(rewritten, word, cancellation) is not { } replaced)
            {
                return null;
            }

            rewritten = replaced;
        }

        return rewritten;
    }

    /// <summary>
    /// For words with hits only elsewhere: one town has a "turgruppe", and another a group called "Tur langs elva".
    /// Null without a compound.
    /// </summary>
    public static ParsedQuestion? SplitCompounds(ParsedQuestion question)
    {
        var compounds = question
            .Words.Where(CanBeReplaced)
            .Select(it => (Word: it, Parts: WordVariants.SplitCompound(it.Key)))
            .Where(it => !it.Parts.IsEmpty)
            .Take(MaxMissedWords)
            .ToArray();
        return compounds.Length == 0 || question.Words.Length > MaxWords
            ? null
            : compounds.Aggregate(question, (split, it) => split.WithReplaced(it.Word, string.Join(' ', it.Parts)));
    }

    /// <summary>For a word with hits only elsewhere: the town's group for "angst" is called "Angstringen".</summary>
    public static ParsedQuestion? AsPrefix(ParsedQuestion question) =>
        question.Words is [var word] && CanBeReplaced(word) ? question.WithReplaced(word, $"{word.Key}*") : null;

    private static bool CanBeReplaced(QuestionWord word) =>
        word.Key.Length is >= MinWordLength and <= MaxWordLength && word.Key.All(char.IsLetter);

    private async Task<List<QuestionWord>> FindMissedWords(
        ImmutableArray<QuestionWord> words,
        CancellationToken cancellation
    )
    {
        List<QuestionWord> missed = [];
        foreach (var word in words.TakeWhile(_ => missed.Count <= MaxMissedWords))
        {
            if (words.Length == 1 || !await scope.HasMatch(ParsedQuestion.MatchAll([word]), cancellation))
            {
                missed.Add(word);
            }
        }

        return missed;
    }

    private async Task<ParsedQuestion?> Replace(
        ParsedQuestion question,
        QuestionWord word,
        CancellationToken cancellation
    )
    {
        var isSpeltRight = needs.Includes(word);
        var town = question.Place is null && !isSpeltRight ? GuessTown(word) : null;
        var nearTown = town is null ? null : question.WithPlace(town);
        if (nearTown is not null && word.Key.Length >= MinDistinctiveLength)
        {
            return nearTown;
        }

        foreach (var variant in WordVariants.ListFor(word.Key))
        {
            if (await scope.HasMatch(MatchAnywhere(variant), cancellation))
            {
                return question.WithReplaced(word, variant);
            }
        }

        if (isSpeltRight)
        {
            return null;
        }

        return await CorrectOneLetter(word.Key, cancellation) switch
        {
            null => nearTown,
            var correction when IsWordOfAsking(correction) => question with { Words = question.Words.Remove(word) },
            var correction when NamesTown(correction, town) => nearTown,
            var correction => question.WithReplaced(word, correction),
        };
    }

    private async Task<string?> CorrectOneLetter(string word, CancellationToken cancellation)
    {
        var helpWords = await ReadHelpWords(cancellation);
        if (Lexicon.CanonicalWordsByForm.ContainsKey(word) || helpWords.Contains(word))
        {
            return null; // It is spelt right.
        }

        var titleWords = await titles.ReadWords(cancellation);
        var corrections = helpWords
            .Concat(titleWords)
            .Where(it => EditDistance.IsAtMostOne(word, it) && !WordForms.IsStopWord(it))
            .Distinct()
            .OrderByDescending(helpWords.Contains)
            .ThenByDescending(it => it.Length)
            .ThenBy(it => it, StringComparer.Ordinal);
        foreach (var correction in corrections.Take(MaxCorrections))
        {
            var isHelpWord = helpWords.Contains(correction);
            var match = isHelpWord ? MatchAnywhere(correction) : TitleVocabulary.MatchTitlesWith(correction);
            if ((isHelpWord && IsWordOfAsking(correction)) || await scope.HasMatch(match, cancellation))
            {
                return correction;
            }
        }

        return null;
    }

    private async Task<HashSet<string>> ReadHelpWords(CancellationToken cancellation)
    {
        var list = await grains.HelpWords.Get(cancellation);
        var entries = (list.Value?.Entries ?? DefaultHelpWords.All).Add(DefaultHelpWords.Crisis);
        return
        [
            .. entries
                .SelectMany(it => it.Words)
                .Where(it => it.All(char.IsLetter))
                .Select(it => it.ToLowerInvariant()),
        ];
    }

    /// <summary>Only a well-known town, because most words are one letter away from some village.</summary>
    private static AskedPlace? GuessTown(QuestionWord word)
    {
        if (
            Lexicon.CanonicalWordsByForm.ContainsKey(word.Key)
            || PlaceLocator.FindSoughtPlace(word.Key) is not { } sought
        )
        {
            return null;
        }

        var name = PlaceSpelling.LookupKeyOf(sought.Place.Name);
        var isClose =
            !sought.IsGuess
            || EditDistance.IsAtMostOne(PlaceSpelling.ToPlainLetters(word.Key), PlaceSpelling.ToPlainLetters(name));
        return isClose && PlaceList.Instance.IsWellKnownTown(sought.Place) ? new(sought, [word]) : null;
    }

    private static bool NamesTown(string word, AskedPlace? town) =>
        word.Equals(town?.Sought.Place.Name, StringComparison.OrdinalIgnoreCase);

    private static bool IsWordOfAsking(string word) =>
        word.Length >= MinDistinctiveLength && WordsOfAsking.Contains(word);

    private static Clause MatchAnywhere(string query) => SearchTiers.AnyFormAnywhere(SearchCriterion.ParseQuery(query));
}
