using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using CsvHelper;

namespace NetworkBackend.Lists.Tables;

/// <summary>A row of a list.</summary>
/// <param name="Number">
/// Its number in the file, as spreadsheets count. Rows of a <see cref="WeekPlanReader"/> have numbers of their own.
/// </param>
/// <param name="Cells">The texts, without what is struck out.</param>
internal sealed record ListedRow(int Number, ImmutableArray<string> Cells)
{
    /// <summary>What people call it: its number in the file, or more if one row of the file became several.</summary>
    public string DisplayNumber { get; init; } = Number.ToString(CultureInfo.InvariantCulture);

    /// <summary>The columns in which something is struck out.</summary>
    public ImmutableArray<int> StruckColumns { get; init; } = [];

    /// <summary>The day that stands above the row instead of in it; null for none.</summary>
    public string? WeekdayFromHeading { get; init; }

    /// <summary>A heading above the row that says how often, such as "Partallsuker"; null for none.</summary>
    public string? RhythmHeading { get; init; }

    /// <summary>The lines of <see cref="SectionHeadings"/> above the row.</summary>
    public string SectionHeading { get; init; } = "";

    /// <summary>True if the row of a plan has only a start, and ends when the next one starts.</summary>
    public bool IsEndAssumed { get; init; }

    /// <summary>What the row says, with each merged cell once.</summary>
    public IEnumerable<string> NonEmptyCellTexts => Cells.Where(it => it.Length > 0 && it != CellMarks.Merged);

    public string this[int column] => column < Cells.Length ? Cells[column] : "";
}

/// <summary>Splits a text into rows and cells.</summary>
internal static partial class ListTextSplitter
{
    /// <summary>
    /// With titles, headings and days between them, a list has more rows than offerings. One more is read, to tell that
    /// it is too long.
    /// </summary>
    public const int MaxRows = 2 * ListedTable.MaxRows;

    /// <summary>More cells in a row are none that anybody wrote.</summary>
    private const int MaxCells = 200;

    public static List<ListedRow> SplitIntoRows(string text, char separator)
    {
        text = QuotedBeginningPattern()
            .Replace(text, it => $"\"{it.Value.Replace("\"", "\"\"", StringComparison.Ordinal)}\"");
        var cells = Parse(text, separator, hasLongCells: true);

        // A stray quotation mark makes a single cell of what follows. In a sentence, a comma has a blank after it.
        var isOdd = text.Count('"') % 2 == 1;
        var isStray = cells
            .SelectMany(it => it.Cells)
            .Any(cell =>
                cell.Contains('\n')
                && cell.Split(separator)
                    .Skip(1)
                    .Any(it => isOdd || separator == '\t' || it is not [' ' or '\n' or (>= '0' and <= '9'), ..])
            );
        if (isStray)
        {
            cells = Parse(LoneQuotePattern().Replace(text, CellMarks.Ditto), separator, hasLongCells: false);
        }

        return
        [
            .. cells
                .Select(row => new ListedRow(
                    row.Number,
                    [.. row.Cells.Select(it => NormaliseAndUnquoteCell(CellMarks.WithoutStruckText(it)))]
                )
                {
                    StruckColumns =
                    [
                        .. row
                            .Cells.Index()
                            .Where(it => CellMarks.WithoutStruckText(it.Item) != it.Item)
                            .Select(it => it.Index),
                    ],
                })
                .Where(it => it.NonEmptyCellTexts.Any() || !it.StruckColumns.IsEmpty),
        ];
    }

    /// <summary>
    /// A cell with single blanks and without empty lines. Macs write "å" as two characters, and web pages have
    /// characters that nobody sees.
    /// </summary>
    public static string NormaliseCell(string cell)
    {
        var whole = string.Concat(cell.ReplaceLineEndings("\n").Replace('\v', '\n').EnumerateRunes().Where(IsVisible))
            .Normalize();
        return string.Join(
            '\n',
            whole
                .Split('\n')
                .Select(it => string.Join(' ', it.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)))
                .Where(it => it.Length > 0)
        );
    }

    private static bool IsVisible(Rune letter) =>
        letter.Value
            is not (0xAD or 0x200B or 0x200E or 0x200F or (>= 0x202A and <= 0x202E) or 0x2060 or 0xFEFF or 0xFFFE)
        && (!Rune.IsControl(letter) || Rune.IsWhiteSpace(letter));

    private static List<(int Number, string[] Cells)> Parse(string text, char separator, bool hasLongCells)
    {
        List<(int, string[])> rows = [];
        using var reader = CsvReader.FromText(
            text + "\n",
            new CsvReaderOptions()
            {
                Separator = separator,
                HasHeader = false,
                SkipEmptyLines = false,
                TrimWhitespace = true,
                AllowLineBreaksInQuotes = hasLongCells,
            }
        );
        for (var number = 1; rows.Count <= MaxRows && reader.Read(); number++)
        {
            string[] cells =
            [
                .. Enumerable.Range(0, Math.Min(reader.FieldCount, MaxCells)).Select(it => reader.GetString(it)),
            ];
            if (!cells.All(string.IsNullOrWhiteSpace))
            {
                rows.Add((number, cells));
            }
        }

        return rows;
    }

    private static string NormaliseAndUnquoteCell(string cell) =>
        cell.Length == 0 ? cell : ExcelTextQuotingPattern().Replace(NormaliseCell(cell), "$1");

    /// <summary>A pasted cell such as <c>"Åpen dør" for alle</c>, whose quotation marks are not those of CSV.</summary>
    [GeneratedRegex(
        """(?<=^|\t)"[^"\t\n]+" +[^"\s;,|][^"\t\r\n]*(?=\t)""",
        RegexOptions.CultureInvariant | RegexOptions.Multiline
    )]
    private static partial Regex QuotedBeginningPattern();

    /// <summary>A cell that is only a quotation mark, which means the same as above.</summary>
    [GeneratedRegex("""(?<=^|[\t;,|])"(?=[\t;,|]|\r?$)""", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex LoneQuotePattern();

    /// <summary>
    /// How people and programs keep Excel from making a date of "10-12": <c>'10-12</c> and <c>="10-12"</c>.
    /// </summary>
    [GeneratedRegex("""^(?:="(?<1>[^"]*)"|'(?<1>[0-9+=-][^']*))$""", RegexOptions.CultureInvariant)]
    private static partial Regex ExcelTextQuotingPattern();
}
