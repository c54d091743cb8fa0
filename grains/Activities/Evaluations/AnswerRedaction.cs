using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Html;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Evaluations;

/// <summary>
/// Organisers can only remove words from an answer, and each gap shows, so they cannot speak for a participant.
/// </summary>
internal static class AnswerRedaction
{
    private const string Letter = @"[\p{L}\p{M}\p{N}]";

    /// <summary>
    /// The answer with a gap for each occurrence of these words or phrases; refused if it lacks one of them.
    /// </summary>
    public static Outcome<string> RemovePhrases(string answer, ImmutableArray<string> phrases) =>
        CheckEachPhraseOccurs([answer], phrases) is { } refusal ? refusal : WithoutPhrases(answer, phrases);

    public static Refusal? CheckEachPhraseOccurs(ImmutableArray<string> answers, ImmutableArray<string> phrases)
    {
        var lacksOne = phrases.Any(phrase => answers.All(it => FindWholeWordMatches(it, phrase).Length == 0));
        return phrases.IsEmpty || lacksOne ? EvaluationRefusals.NoSuchWords : null;
    }

    public static string WithoutPhrases(string answer, ImmutableArray<string> phrases) =>
        WithGaps(answer, phrases.SelectMany(it => FindWholeWordMatches(answer, it)));

    /// <summary>True for two or more words. A first name alone is too often somebody else's.</summary>
    public static bool IsFullName(string name) => SplitAtSpaces(name).Count(it => it.Any(char.IsLetter)) > 1;

    /// <summary>The answer with a gap wherever it has one of these full names. Other names are ignored.</summary>
    public static string WithoutFullNames(string answer, ImmutableArray<string> names) =>
        WithGaps(answer, names.Where(IsFullName).SelectMany(it => FindNameMatches(answer, it)));

    private static string WithGaps(string answer, IEnumerable<Match> occurrences)
    {
        var isRemoved = new bool[answer.Length];
        foreach (var occurrence in occurrences)
        {
            Array.Fill(isRemoved, true, occurrence.Index, occurrence.Length);
        }

        return string.Concat(
            answer.Select(
                (character, index) =>
                    isRemoved[index] switch
                    {
                        false => character.ToString(),
                        true when index > 0 && isRemoved[index - 1] => "",
                        true => ErasedWordRemover.Gap,
                    }
            )
        );
    }

    /// <summary>Only whole words count: without its first letter, "utrygg" would say the opposite.</summary>
    private static Match[] FindWholeWordMatches(string answer, string phrase)
    {
        if (!phrase.Any(char.IsLetterOrDigit))
        {
            return [];
        }

        var words = string.Join(@"\s+", SplitAtSpaces(phrase).Select(Regex.Escape));
        return FindMatches(answer, $"(?<!{Letter}){words}(?!{Letter})");
    }

    /// <summary>Also "Kari Bergs", but not "Kari Bergen", "Kari Berg-Lie" or "Anne-Kari Berg".</summary>
    private static Match[] FindNameMatches(string answer, string name)
    {
        var parts = SplitAtSpaces(WithoutAccents(name).Replace('-', ' '));
        var words = string.Join(@"[\s-]+", parts.Select(Regex.Escape));
        return FindMatches(WithoutAccents(answer), $@"(?<!{Letter}-?){words}s?(?!{Letter}|(?-i:-\p{{Lu}}))");
    }

    private static Match[] FindMatches(string answer, string pattern) =>
        [.. Regex.Matches(answer, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant).AsEnumerable()];

    /// <summary>Each character keeps its position. "Å" is a letter of its own.</summary>
    private static string WithoutAccents(string text)
    {
        return string.Concat(text.Select(BaseLetterOf));

        static char BaseLetterOf(char character) =>
            char.IsLetter(character) && character is not ('å' or 'Å')
                ? character.ToString().NormalizeLeniently(NormalizationForm.FormD)[0]
                : character;
    }

    private static string[] SplitAtSpaces(string text) =>
        text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
}
