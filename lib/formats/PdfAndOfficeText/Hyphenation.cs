using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>Joins words that the end of a line divides, and keeps the hyphens that belong to the text.</summary>
internal static partial class Hyphenation
{
    public const string SoftHyphen = "\u00AD";

    public static string JoinDividedWords(string page) =>
        LineEndHyphenPattern()
            .Replace(page, it => ReplacementForLineEnd(it, page))
            .Replace(SoftHyphen, "", StringComparison.Ordinal);

    private static string ReplacementForLineEnd(Match lineEnd, string page)
    {
        var before = lineEnd.Groups["before"].Value;
        var after = lineEnd.Groups["after"].Value;
        if (after.ToLowerInvariant() is "og" or "eller" or "samt" or "and" or "or")
        {
            return "- "; // rus- og psykiatrifeltet
        }

        var isWritten =
            before.Length == 1 // e-post
            || char.IsDigit(before[^1])
            || char.IsDigit(after[0]) // 18-åring
            || char.IsUpper(before[^1]) != char.IsUpper(after[0]) // NAV-kontor, Nord-Norge
            || lineEnd.Groups["address"].Success
            || after is "in" or "up" or "out" // drop-in
            || page.Contains($"{before}-{after}", StringComparison.OrdinalIgnoreCase);
        return isWritten ? "-" : "";
    }

    /// <summary>
    /// The hyphen and the line break. The words are only looked at, so that one word can be divided twice.
    /// </summary>
    [GeneratedRegex(
        """
            (?<= (?<address> (@|://|www\.) \S{0,80}? )? (?<before> [\p{L}\d]{1,60} ) )
            [-\u00AD\u2010\u2011] [^\S\n]* \n \s*
            (?= (?<after> [\p{L}\d]{1,60} ) (?<address> \S{0,80} @ )? )
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex LineEndHyphenPattern();
}
