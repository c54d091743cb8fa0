using System.Runtime.CompilerServices;
using NetworkBackend.Formats.WordForms;
using NetworkBackend.Places;

namespace NetworkBackend.CrisisHelp;

/// <summary>
/// Finds help words in what somebody typed: in other forms, in compounds (<c>rusproblemer</c>), without Norwegian
/// letters, and with one wrong letter. A word too many shows a number that nobody needs; a word too few leaves somebody
/// without help.
/// </summary>
internal static class HelpWordMatches
{
    /// <summary>In shorter words, one other letter is often another word.</summary>
    private const int MinLengthForTypo = 6;

    /// <summary>The most words of a search that are read.</summary>
    private const int MaxWords = 50;

    /// <summary>
    /// The words of each help phrase with their forms, which every search needs, for as long as the phrase is in use.
    /// </summary>
    private static readonly ConditionalWeakTable<string, HelpWord[]> phrases = [];

    /// <summary>
    /// What a search leads to, most important first; the help numbers come first for words of crisis.
    /// </summary>
    public static ImmutableArray<HelpTarget> FindHelpForSearchText(string typed, ImmutableArray<HelpEntry> entries)
    {
        var words = SplitIntoWords(typed);
        var matching = entries.Where(entry => entry.Words.Any(it => ContainsAllWordsOfPhrase(words, it)));
        var all = IsCrisis(typed, words) ? matching.Prepend(DefaultHelpWords.Crisis) : matching;
        return [.. all.SelectMany(it => it.LeadsTo).DistinctBy(it => (it.Kind, it.Target))];
    }

    /// <summary>True if a life may be in danger, that of the person who searches or somebody else's.</summary>
    public static bool IsCrisis(string typed) => IsCrisis(typed, SplitIntoWords(typed));

    private static bool IsCrisis(string typed, TypedWord[] words)
    {
        var standardWords = words.SelectMany(it => CrisisWordings.StandardWords[it.Word]);
        TypedWord[] inAnyWording = [.. words, .. standardWords.Select(it => new TypedWord(it, Forms: []))];
        return DefaultHelpWords.Crisis.Words.Any(it => ContainsAllWordsOfPhrase(inAnyWording, it))
            || CrisisWordings.HasPhrase(typed);
    }

    private static TypedWord[] SplitIntoWords(string typed)
    {
        FoundWord[] foundWords = [.. SearchWords.Split(typed).Take(MaxWords)];
        return foundWords
            .Select(it => it.Word)
            .Append(string.Concat(foundWords.Where(it => WordForms.HasNoLetters(it.Word)).Select(it => it.Word)))
            .Where(it => it.Length > 0)
            .Distinct()
            .Select(it => new TypedWord(it, [.. WordForms.ForTextWord(it)]))
            .ToArray();
    }

    /// <summary>True if all words of a phrase were typed, in any order.</summary>
    private static bool ContainsAllWordsOfPhrase(TypedWord[] typedWords, string phrase)
    {
        var wantedWords = phrases.GetValue(phrase, text =>
            [.. SearchWords.Split(text).Select(it => new HelpWord(it.Word, [.. WordForms.ForQueryWord(it.Word)]))]
        );
        foreach (var word in wantedWords)
        {
            if (!ContainsWord(typedWords, word))
            {
                return false;
            }
        }

        return wantedWords.Length > 0;
    }

    /// <summary>Loops instead of lambdas, because every search tries some hundred phrases.</summary>
    private static bool ContainsWord(TypedWord[] typedWords, HelpWord help)
    {
        foreach (var typedWord in typedWords)
        {
            if (MatchesHelpWord(typedWord, help))
            {
                return true;
            }
        }

        return false;
    }

    private static bool MatchesHelpWord(TypedWord typedWord, HelpWord help) =>
        typedWord.Word == help.Word
        || help.Forms.AsSpan().ContainsAny(typedWord.Forms.AsSpan())
        || (
            help.Word.Length >= MinLengthForTypo
            && !WordForms.HasNoLetters(help.Word)
            && (
                typedWord.Word.StartsWith(help.Word, StringComparison.Ordinal)
                || EditDistance.IsAtMostOne(typedWord.Word, help.Word)
            )
        );

    /// <summary>A word with the forms under which it is found.</summary>
    private sealed record TypedWord(string Word, ImmutableArray<string> Forms);

    /// <summary>A help word with the forms that match it.</summary>
    private sealed record HelpWord(string Word, ImmutableArray<string> Forms);
}
