using System.Text.RegularExpressions;
using NetworkBackend.Activities;

namespace NetworkBackend.Api.Activities;

/// <summary>
/// Finds details of participants that a spreadsheet program has damaged. They must not replace good ones.
/// </summary>
internal static partial class DamagedSpreadsheetCells
{
    public static Problem RoundedNumber { get; } =
        new(
            422,
            "registration.rounded_number",
            "`phone` or `externalId` has a number as spreadsheets shorten it, such as 9,61E+07, and its last digits are lost. Format the column as text first."
        );

    public static Problem DamagedCell { get; } =
        new(
            422,
            "registration.damaged_cell",
            "A field has a spreadsheet's error instead of a value, such as #N/A, or `phone` has decimals. Correct the cell, and format its column as text."
        );

    /// <summary>The error; null if the details are whole.</summary>
    public static Problem? CheckForSpreadsheetDamage(RegistrantDetails details)
    {
        if (AnyCellMatches(ScientificNotationPattern(), details.Phone, details.ExternalId))
        {
            return RoundedNumber;
        }

        if (AnyCellMatches(TrailingDecimalZerosPattern(), details.Phone))
        {
            return DamagedCell;
        }

        var hasErrorValue = AnyCellMatches(
            SpreadsheetErrorPattern(),
            details.Name,
            details.Phone,
            details.Note,
            details.Answers?.Food,
            details.Answers?.Transport,
            details.ExternalId
        );
        return hasErrorValue ? DamagedCell : null;
    }

    private static bool AnyCellMatches(Regex damage, params string?[] cells) =>
        cells.OfType<string>().Any(damage.IsMatch);

    [GeneratedRegex(@"^\s*\d([.,]\d+)?E\+\d+\s*\z", RegexOptions.IgnoreCase)]
    private static partial Regex ScientificNotationPattern();

    [GeneratedRegex(@"^\s*\d{5,}[.,]0{1,2}\s*\z")]
    private static partial Regex TrailingDecimalZerosPattern();

    /// <summary>
    /// In English and Norwegian, such as #N/A, #I/T, #DIV/0!, #VERDI! and #NAVN?, and the signs of a column that is too
    /// narrow.
    /// </summary>
    [GeneratedRegex(@"^\s*#(?:N/A|I/T|DIV/0!|(?:VALUE|VERDI|REF|NUM|NULL|ERROR)!|(?:NAME|NAVN)\?|##+)\s*\z")]
    private static partial Regex SpreadsheetErrorPattern();
}
