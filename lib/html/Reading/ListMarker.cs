using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Reading;

/// <summary>The bullet at the beginning of a list item.</summary>
/// <param name="IsNonMarkdownBullet">
/// True for a bullet from Word, e-mail or a web page that Markdown does not support.
/// </param>
/// <param name="NestingLevel">The nesting level of such a bullet in Word's lists; 0 is the outermost.</param>
/// <param name="Text">The text after the bullet.</param>
internal sealed partial record ListMarker(bool IsNonMarkdownBullet, int NestingLevel, string Text)
{
    private static readonly ListMarker markdown = new(false, 0, "");

    /// <summary>Parses a line; null if it is not a list item.</summary>
    public static ListMarker? Parse(string line)
    {
        if (NonMarkdownBulletPattern().Match(line) is { Success: true } match)
        {
            return new(true, NestingLevelOfBullet(match.Groups["bullet"].ValueSpan[0]), line[match.Length..]);
        }

        return MarkdownBulletPattern().IsMatch(line) || NumberedItemPattern().IsMatch(line) ? markdown : null;
    }

    /// <summary>The text after the bullet of a line that is known to be in a list; null if it has none.</summary>
    public static string? TextAfterBullet(string line) =>
        Parse(line) switch
        {
            { IsNonMarkdownBullet: true } marker => marker.Text,
            _ when line.TrimStart() is ['-' or '–' or '*' or '+', ' ', .. var text] => text.TrimStart(),
            _ => null,
        };

    /// <summary>Returns the item in Markdown, indented relative to the first item of its list.</summary>
    public string ToMarkdownItem(ListMarker first) =>
        $"{new string(' ', 2 * Math.Max(0, NestingLevel - first.NestingLevel))}- {Text}";

    private static int NestingLevelOfBullet(char bullet) =>
        bullet switch
        {
            'o' or '◦' or '○' => 1,
            '§' or '▪' or '■' or '\uF0A7' => 2,
            _ => 0,
        };

    [GeneratedRegex(@"^\s*[0-9]{1,9}[.)](?=\s)")]
    public static partial Regex NumberedItemPattern();

    /// <summary>
    /// Matches characters that are only used as bullets, and letters and dashes followed by a tab or a non-breaking
    /// space.
    /// </summary>
    [GeneratedRegex(
        @"^\s*(?:(?<bullet>[•●▪◦‣■○➢\uF0B7\uF0A7\uF0D8])\s*|(?<bullet>·)\s+|(?<bullet>[-*+–o§Øü])[\t\u00A0]\s*|(?<bullet>[o§Øü])\s{3,})(?=\S)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex NonMarkdownBulletPattern();

    [GeneratedRegex(@"^\s*[-*+](?=\s)")]
    private static partial Regex MarkdownBulletPattern();
}
