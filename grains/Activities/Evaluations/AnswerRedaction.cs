using System.Text.RegularExpressions;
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
    public static Outcome<string> RemovePhrases(string answer, ImmutableArray<string> phrases)
    {
        Match[][] found = [.. phrases.Select(it => FindWholeWordMatches(answer, it))];
        if (found.Length == 0 || found.Any(it => it.Length == 0))
        {
            return EvaluationRefusals.NoSuchWords;
        }

        var isRemoved = new bool[answer.Length];
        foreach (var occurrence in found.SelectMany(it => it))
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

        var words = phrase.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Select(Regex.Escape);
        var pattern = $"(?<!{Letter}){string.Join(@"\s+", words)}(?!{Letter})";
        var matches = Regex.Matches(answer, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);
        return [.. matches.AsEnumerable()];
    }
}
