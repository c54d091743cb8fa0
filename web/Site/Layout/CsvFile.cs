using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// Writes CSV files (RFC 4180) with CRLF line endings, quoted texts and unquoted numbers. Prevents formula injection:
/// an apostrophe is inserted wherever a spreadsheet program could take a text, or a part of it after a separator or
/// quotation mark, for a formula.
/// </summary>
internal static partial class CsvFile
{
    public const string MediaType = "text/csv; charset=utf-8; header=present";

    /// <summary>The file as UTF-8.</summary>
    /// <param name="header">The names of the columns.</param>
    /// <param name="rows">The rows: texts and whole numbers, one for each column.</param>
    public static byte[] ToBytes(IEnumerable<string> header, IEnumerable<IReadOnlyList<object>> rows) =>
        Encoding.UTF8.GetBytes(FormatRows(',', header, rows));

    /// <summary>
    /// The file for Excel with Norwegian settings, which expects semicolons as separators, and needs a byte order mark
    /// to recognise UTF-8.
    /// </summary>
    /// <param name="header">The names of the columns.</param>
    /// <param name="rows">The rows: texts and whole numbers, one for each column.</param>
    public static byte[] ToExcelBytes(IEnumerable<string> header, IEnumerable<IReadOnlyList<object>> rows) =>
        [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(FormatRows(';', header, rows))];

    private static string FormatRows(
        char separator,
        IEnumerable<string> header,
        IEnumerable<IReadOnlyList<object>> rows
    )
    {
        StringBuilder file = new();
        file.AppendJoin(separator, header).Append("\r\n");
        foreach (var row in rows)
        {
            file.AppendJoin(separator, row.Select(FormatCell)).Append("\r\n");
        }

        return file.ToString();
    }

    private static string FormatCell(object value) =>
        value switch
        {
            string text => $"\"{EscapeFormulas(text).Replace("\"", "\"\"", StringComparison.Ordinal)}\"",
            _ => Convert.ToInt64(value, CultureInfo.InvariantCulture).ToString(CultureInfo.InvariantCulture),
        };

    private static string EscapeFormulas(string text) => FormulaStart().Replace(text, "$0'");

    /// <summary>
    /// The start of a cell, or a position that a program could take for one, followed by the start of a formula.
    /// Includes full-width variants and ignores invisible characters. A telephone number with a country code is no
    /// formula.
    /// </summary>
    [GeneratedRegex(
        @"(?!\A\+[0-9][0-9 ]{5,}\z)(?:\A|[""',;|\t\r\n\uFF02\uFF07\uFF0C\uFF1B])(?=[\s\p{Cc}\p{Cf}-[\t\r\n]]*[=+\-@\uFF1D\uFF0B\uFF0D\uFF20]|\A[\t\r\n])",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex FormulaStart();
}
