using System.Collections.Frozen;
using NetworkBackend.CrisisHelp;
using NetworkBackend.Formats.WordForms;
using NetworkBackend.Places;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>
/// Respells the words of a question that have no hits. It drops no unknown word, or "lei av å leve" would be answered
/// with a trip.
/// </summary>
internal sealed class SecondTry(SearchScope scope, TitleVocabulary titles, AskedNeeds needs)
{
    /// <summary>Each word costs a search, and more words than these hardly ever stand in one text.</summary>
    private const int MaxWords = 5;

    private const int MaxMissedWords = 2;
    private const int MaxCorrections = 3;
    private const int MinWordLength = 4;
    private const int MaxWordLength = 40;

    /// <summary>The words of needs and of crises. They are never corrected, and are corrections also if no title has them.</summary>
    private static readonly FrozenSet<string> knownWords = Need
        .All.SelectMany(it => it.Written)
        .Where(it => it is { Words: [_], IsPrefix: false })
        .Select(it => it.Words[0])
        .Concat(DefaultHelpWords.Crisis.Words.Where(it => it.All(char.IsLetter)))
        .ToFrozenSet(StringComparer.Ordinal);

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

    /// <summary>For a word with hits only elsewhere: the town's group for "angst" is called "Angstringen".</summary>
    public static ParsedQuestion? WithClosestVariant(ParsedQuestion question) =>
        question.Words is [var word] && CanBeReplaced(word)
            ? question.WithReplaced(word, WordVariants.ListFor(word.Key).FirstOrDefault($"{word.Key}*"))
            : null;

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
            if (words.Length == 1 || !await scope.HasMatch(ParsedQuestion.MatchAll(word.Text), cancellation))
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
        var isSpeltRight =
            needs.Includes(word) || knownWords.Contains(word.Key) || Lexicon.CanonicalWordsByForm.ContainsKey(word.Key);
        if (question.Place is null && !isSpeltRight && GuessTown(word) is { } town)
        {
            return question.WithPlace(town);
        }

        if (!isSpeltRight && WordsOfAsking.IsMisspelt(word.Key))
        {
            return question with { Words = question.Words.Remove(word) };
        }

        foreach (var variant in WordVariants.ListFor(word.Key))
        {
            if (await scope.HasMatch(ParsedQuestion.MatchAll(variant), cancellation))
            {
                return question.WithReplaced(word, variant);
            }
        }

        var correction = isSpeltRight ? null : await CorrectOneLetter(word.Key, cancellation);
        return correction is null ? null : question.WithReplaced(word, correction);
    }

    private async Task<string?> CorrectOneLetter(string word, CancellationToken cancellation)
    {
        var titleWords = await titles.ReadWords(cancellation);
        var corrections = knownWords
            .Concat(titleWords)
            .Where(it => EditDistance.IsAtMostOne(word, it) && !WordForms.IsStopWord(it))
            .Distinct()
            .OrderByDescending(knownWords.Contains)
            .ThenByDescending(it => it.Length)
            .ThenBy(it => it, StringComparer.Ordinal);
        foreach (var correction in corrections.Take(MaxCorrections))
        {
            var match = knownWords.Contains(correction)
                ? ParsedQuestion.MatchAll(correction)
                : TitleVocabulary.MatchTitlesWith(correction);
            if (await scope.HasMatch(match, cancellation))
            {
                return correction;
            }
        }

        return null;
    }

    /// <summary>Only a well-known town, because most words are one letter away from some village.</summary>
    private static AskedPlace? GuessTown(QuestionWord word)
    {
        if (PlaceLocator.FindSoughtPlace(word.Key) is not { } sought)
        {
            return null;
        }

        var name = PlaceSpelling.LookupKeyOf(sought.Place.Name);
        var isClose =
            !sought.IsGuess
            || EditDistance.IsAtMostOne(PlaceSpelling.ToPlainLetters(word.Key), PlaceSpelling.ToPlainLetters(name));
        return isClose && PlaceList.Instance.IsWellKnownTown(sought.Place) ? new(sought, [word]) : null;
    }
}
