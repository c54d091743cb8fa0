using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>Finds who minutes name: full names, known first names, and every entry of a list of those present.</summary>
internal static partial class NamesInMinutes
{
    /// <summary>The names in sentences, and then the entries of lists. The two can overlap.</summary>
    public static IEnumerable<PossibleFinding> FindIn(string written)
    {
        // The lines of a cell are read as a list with commas. The padding keeps all offsets.
        var text = CellLinePattern().Replace(written, it => ",".PadRight(it.Length));
        var names = LinePattern().Matches(text).SelectMany(FindNames);
        return names.Concat(AttendeeLists.FindEntries(text)).Select(it => PossibleFinding.OfName(text, it.From, it.To));
    }

    /// <summary>One line at a time, because the lines of a list would otherwise make one long name.</summary>
    private static IEnumerable<(int From, int To)> FindNames(Match line) =>
        from sentence in Sentences.Split(line.Value)
        from name in FindCandidates(line.Value, sentence)
        let first = sentence.Words[name.FirstWordIndex]
        let last = sentence.Words[name.LastWordIndex]
        select (line.Index + first.From, line.Index + last.To);

    private static IEnumerable<PersonName> FindCandidates(string line, Sentence sentence)
    {
        var names = PersonNames.FindAtStartOf(line, sentence).Concat(PersonNames.FindIn(line, sentence));

        // Before a colon, a name that is also a word, such as Siv, labels a speaker.
        var first = sentence.Words[0];
        var isLabel = NameWords.AlsoWords.Contains(first.Text) && line.AsSpan(first.To).StartsWith(':');
        return isLabel
            ? names.Prepend(new PersonName(FirstWordIndex: 0, LastWordIndex: 0, HasTitleOrOffice: false))
            : names;
    }

    [GeneratedRegex(@"<br>(?:[•◦] |[0-9]+\. )?|(?<=\| )• ")]
    private static partial Regex CellLinePattern();

    [GeneratedRegex(@"[^\n]+")]
    private static partial Regex LinePattern();
}
