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
    private const string Label =
        "til ?stede|til ?stades|delta[kg]ere|deltakarar|fr[ae]mmøtte|forfall|present|attendees|participants";

    /// <summary>The full names, and then the entries of lists. The two can overlap.</summary>
    public static IEnumerable<PossibleFinding> FindIn(string text)
    {
        var lines = LinePattern().Matches(text);
        var fullNames = lines.SelectMany(FindFullNames);
        var entries = FindAttendeeLists(lines).SelectMany(list => FindAttendeeEntries(text, list));
        return fullNames
            .Concat(entries)
            .Select(it => new PossibleFinding(FindingKind.NameOfAPerson, it.From, it.To, "It may be a person's name."));
    }

    /// <summary>One line at a time, because the lines of a list would otherwise make one long name.</summary>
    private static IEnumerable<(int From, int To)> FindFullNames(Match line) =>
        from sentence in Sentences.Split(line.Value)
        from name in PersonNames.FindIn(line.Value, sentence)
        where name.LastWordIndex > name.FirstWordIndex
        let first = sentence.Words[name.FirstWordIndex]
        let last = sentence.Words[name.LastWordIndex]
        select (line.Index + first.From, line.Index + last.To);

    /// <summary>What follows a label such as "Til stede:", on its own line and on the lines below it.</summary>
    private static IEnumerable<(int From, int To)> FindAttendeeLists(MatchCollection lines)
    {
        var isInList = false;
        var hasEntries = false;
        var previousEnd = 0;
        foreach (Match line in lines)
        {
            var followsBlankLine = line.Index - previousEnd > 1;
            previousEnd = line.Index + line.Length;
            if (AttendeeLabelPattern().Match(line.Value) is { Success: true } label)
            {
                var labelEnd = label.Index + label.Length;
                hasEntries = line.Value.Skip(labelEnd).Any(char.IsLetterOrDigit);
                isInList = !hasEntries || line.Value.TrimEnd().EndsWith(',');
                yield return (line.Index + labelEnd, previousEnd);
                continue;
            }

            var beginsParagraph = hasEntries && followsBlankLine && !BulletPattern().IsMatch(line.Value);
            isInList = isInList && !beginsParagraph && !HeadingPattern().IsMatch(line.Value);
            if (isInList)
            {
                hasEntries = true;
                yield return (line.Index, previousEnd);
            }
        }
    }

    /// <summary>The entries up to the end of the sentence, without remarks in brackets and without counts.</summary>
    private static List<(int From, int To)> FindAttendeeEntries(string text, (int From, int To) list)
    {
        var line = text[list.From..list.To];
        var sentence = SentenceEndPattern().Match(line) is { Success: true } end ? line[..end.Index] : line;
        List<(int From, int To)> entries = [];
        foreach (var range in SeparatorPattern().EnumerateSplits(sentence))
        {
            var part = sentence[range];
            if (!CountPattern().IsMatch(part) && WordsPattern().Match(part) is { Success: true } words)
            {
                var from = list.From + range.Start.Value + words.Index;
                entries.Add((from, from + words.Length));
            }
        }

        return entries;
    }

    [GeneratedRegex(@"[^\n]+")]
    private static partial Regex LinePattern();

    /// <summary>A label before a colon, alone on its line, or as in "Til stede var".</summary>
    [GeneratedRegex(
        $@"\b(?:{Label})\b(?: [\p{{L}} ]{{1,25}})?[*_ ]{{0,4}}:|^[#*_ ]{{0,9}}(?:{Label})[*_ ]{{0,4}}$|\b(?:{Label}) var\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex AttendeeLabelPattern();

    [GeneratedRegex(@"^\s*(?:[-*•–]|\d+[.)])\s")]
    private static partial Regex BulletPattern();

    /// <summary>A heading, another label or an item of the agenda.</summary>
    [GeneratedRegex(@"^(?:#|\*\*|sak\b|[^:]{1,30}:)", RegexOptions.IgnoreCase)]
    private static partial Regex HeadingPattern();

    /// <summary>A full stop after a word that is no initial or abbreviation.</summary>
    [GeneratedRegex(@"(?<=\p{L}{3}|\))[.!?](?:\s|$)")]
    private static partial Regex SentenceEndPattern();

    [GeneratedRegex(@"[,;|&/\t]|\([^()]*\)|\s(?:og|and|samt)\s")]
    private static partial Regex SeparatorPattern();

    [GeneratedRegex(
        @"\b(?:person(?:er|ar)|delta[kg]ere|deltakarar|stykk(?:er)?|people|ingen)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex CountPattern();

    /// <summary>From the first letter to the last.</summary>
    [GeneratedRegex(@"\p{L}(?:.*\p{L})?")]
    private static partial Regex WordsPattern();
}
