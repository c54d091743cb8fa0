using System.Text.RegularExpressions;
using NetworkBackend.Lists.Rows;

namespace NetworkBackend.Lists.Matching;

/// <summary>
/// Recognises the titles by which people cancel something in a calendar. Nobody reviews that, so it takes fewer words
/// than a list does: "Når livet er på pause" is a topic.
/// </summary>
public static partial class CancelledTitles
{
    private const string Word = @"(?<!\bikkj?e )\b(?:avlyst|innstilt|utgår|cancell?ed)\b";

    /// <summary>True for "Avlyst: Kafé" and "Kafé (avlyst)". "Kafé (avlyst 5. februar)" is about one date.</summary>
    public static bool CancelsSeries(string title) => MarkPattern().IsMatch(title);

    /// <summary>True if the title of an appointment, or of one date, says that it does not take place.</summary>
    /// <param name="seriesTitle">The title of its series, whose words do not count; null for none.</param>
    public static bool CancelsDate(string title, string? seriesTitle)
    {
        var own = seriesTitle is [_, ..] ? title.Replace(seriesTitle, "", StringComparison.OrdinalIgnoreCase) : title;
        var words = own.Trim(' ', ':', ',', '.', '!', '-', '–', '(', ')', '[', ']');
        return StatementPattern().IsMatch(words) || CellTextParser.FindCancellationWord(words) == words;
    }

    [GeneratedRegex(
        $@"^\W?{Word} ?(?:[^\w ]|(?-i:\p{{Lu}}))|{Word}\W{{0,3}}$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex MarkPattern();

    /// <summary>"Avlyst ved regn" is a condition, and "utgår fra stasjonen" says where a walk begins.</summary>
    [GeneratedRegex(
        $@"{Word}(?! (?:ved|hvis|dersom|når|om|if|ikkj?e|fra|frå)\b)|^stengt\b",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex StatementPattern();
}
