using System.Text.RegularExpressions;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Shared.PersonalData.Names;

/// <summary>Finds who minutes name: full names anywhere, and every entry of a list of those present.</summary>
/// <remarks>
/// Rejected alternative: Comparing the text with the activity's participants. Anybody who can write minutes could then
/// try names, and learn who is on the list.
/// </remarks>
internal static partial class NamesInMinutes
{
    /// <summary>The full names, and then the entries of lists. The two can overlap.</summary>
    public static IEnumerable<PossibleFinding> FindIn(string text)
    {
        var fullNames = LinePattern().Matches(text).SelectMany(FindFullNames);
        return fullNames
            .Concat(AttendeeLists.FindEntries(text))
            .Select(it => new PossibleFinding(FindingKind.NameOfAPerson, it.From, it.To, "It may be a person's name."));
    }

    /// <summary>One line at a time, because the lines of a list would otherwise make one long name.</summary>
    private static IEnumerable<(int From, int To)> FindFullNames(Match line) =>
        from sentence in Sentences.Split(line.Value)
        from name in PersonNames.FindAtStartOf(line.Value, sentence).Concat(PersonNames.FindIn(line.Value, sentence))
        where name.LastWordIndex > name.FirstWordIndex
        let first = sentence.Words[name.FirstWordIndex]
        let last = sentence.Words[name.LastWordIndex]
        select (line.Index + first.From, line.Index + last.To);

    [GeneratedRegex(@"[^\n]+")]
    private static partial Regex LinePattern();
}
