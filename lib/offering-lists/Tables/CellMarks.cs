using System.Text.RegularExpressions;

namespace NetworkBackend.Lists.Tables;

/// <summary>
/// What plain text cannot show of a cell. A list travels with the form as text, so these marks are in it, and people
/// can change them.
/// </summary>
internal static partial class CellMarks
{
    /// <summary>The cell to the left reaches into this one.</summary>
    public const string Merged = "←";

    /// <summary>The same as in the row above.</summary>
    public const string Ditto = "〃";

    /// <summary>A formula that was saved without its result.</summary>
    public const string Uncomputed = "#FORMEL?";

    public static string MarkAsStruck(string text) => string.IsNullOrWhiteSpace(text) ? text : $"~~{text}~~";

    public static string WithoutStruckText(string cell) => StruckTextPattern().Replace(cell, "");

    public static bool IsDittoMark(string cell) => DittoPattern().IsMatch(cell);

    public static bool IsTick(string cell) => cell.ToLowerInvariant() is "x" or "ja" or "✓" or "✔" or "☒" or "☑" or "•";

    /// <summary>
    /// What a spreadsheet shows instead of a value: an error, a column that is too narrow, or a long number cut short.
    /// Null for other texts.
    /// </summary>
    public static string? FindSpreadsheetError(string text) =>
        SpreadsheetErrorPattern().Match(text) is { Success: true } match ? match.Value : null;

    [GeneratedRegex("~~.+?~~", RegexOptions.CultureInvariant | RegexOptions.Singleline)]
    private static partial Regex StruckTextPattern();

    [GeneratedRegex(
        """^(?:[-–— ]*(?:["”“«»〃]|'')[-–— ]*|ditto|do\.|samme|same|samme som over|som over|se over)$""",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex DittoPattern();

    [GeneratedRegex(@"#(?:[A-Z/0]{3,12}[!?]|N/A|I/T|###+)|\b[0-9][.,][0-9]+E\+[0-9]+\b", RegexOptions.CultureInvariant)]
    private static partial Regex SpreadsheetErrorPattern();
}
