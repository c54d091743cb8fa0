namespace NetworkBackend.Lists.Tables;

/// <summary>A list with its headings.</summary>
/// <param name="Headings">The texts above the columns.</param>
/// <param name="ColumnMeanings">What each column is about; null for an unknown heading.</param>
/// <param name="Rows">The rows below, without empty and struck-out ones.</param>
internal sealed record ListedTable(
    ImmutableArray<string> Headings,
    ImmutableArray<ListColumnMeaning?> ColumnMeanings,
    ImmutableArray<ListedRow> Rows
)
{
    public const int MaxRows = 500;

    /// <summary>Titles above the headings.</summary>
    public const int MaxRowsAboveHeadings = 30;

    private static readonly ImmutableArray<char> separators = ['\t', ';', ',', '|'];

    /// <summary>What the text says outside the list, such as its title. It is not used.</summary>
    public ImmutableArray<string> TextsOutsideList { get; init; } = [];

    /// <summary>The numbers of the rows in which something is struck out.</summary>
    public ImmutableArray<int> StruckRowNumbers { get; init; } = [];

    /// <summary>True if it has more than <see cref="MaxRows"/> rows. Not all are read then.</summary>
    public bool IsTooLong { get; init; }

    /// <summary>The number of columns with known headings.</summary>
    public int KnownColumnCount => ColumnMeanings.Count(it => it is not null);

    /// <summary>The headings of columns with text that are not known.</summary>
    public IEnumerable<string> UnknownHeadings =>
        Headings
            .Where(
                (heading, column) =>
                    heading.Length > 0 && ColumnMeanings[column] is null && Rows.Any(row => row[column].Length > 0)
            )
            .Distinct();

    /// <summary>
    /// Finds the list in a text, with whatever separates its cells. Null if nothing looks like headings.
    /// </summary>
    public static ListedTable? FindIn(string text) =>
        separators
            .Where(text.Contains)
            .Select(it => FindIn(ListTextSplitter.SplitIntoRows(text, it)))
            .MaxBy(it => it?.KnownColumnCount ?? 0);

    /// <summary>The texts of a row in columns about something, in their order.</summary>
    public IEnumerable<string> CellTextsWithMeaning(ListedRow row, ListColumnMeaning? meaning) =>
        ColumnMeanings
            .Zip(row.Cells)
            .Where(it => it.First == meaning && it.Second.Length > 0)
            .Select(it => it.Second)
            .Distinct();

    /// <summary>The texts of a row in columns without a heading.</summary>
    public IEnumerable<string> TextsWithoutHeading(ListedRow row) =>
        row.Cells.Where((cell, column) => cell.Length > 0 && string.IsNullOrEmpty(Headings.ElementAtOrDefault(column)));

    /// <summary>True if the row has text about something only under a stroke.</summary>
    public bool HasOnlyStruckText(ListedRow row, ListColumnMeaning meaning) =>
        row.StruckColumns.Any(it => ColumnMeanings.ElementAtOrDefault(it) == meaning)
        && !CellTextsWithMeaning(row, meaning).Any();

    private static ListedTable? FindIn(List<ListedRow> allRows)
    {
        var table = WeekPlanReader.ConvertToListedTable(allRows) ?? ReadAsList(allRows);
        if (table is null)
        {
            return null;
        }

        return table with
        {
            StruckRowNumbers = [.. allRows.Where(it => !it.StruckColumns.IsEmpty).Select(it => it.Number)],
            IsTooLong = table.IsTooLong || allRows.Count > ListTextSplitter.MaxRows || table.Rows.Length > MaxRows,
        };
    }

    private static ListedTable? ReadAsList(List<ListedRow> allRows)
    {
        var top = allRows.Take(MaxRowsAboveHeadings).Where(it => CountKnownHeadings(it) > 1).MaxBy(CountKnownHeadings);
        if (top is null)
        {
            return null;
        }

        var above = allRows.TakeWhile(it => it != top).ToArray();
        var below = allRows.SkipWhile(it => it != top).Skip(1).ToList();
        var headings = top.Cells;
        if (below is [var second, ..] && IsSubheadingRow(second))
        {
            headings =
            [
                .. Enumerable
                    .Range(0, Math.Max(top.Cells.Length, second.Cells.Length))
                    .Select(it => second[it].Length > 0 ? second[it] : top[it]),
            ];
            below.RemoveAt(0);
        }

        ListedTableBuilder body = new(headings, top.Cells);
        var outside = above.Where(it => !body.NoteHeadingAndDetectDay(it) && CountKnownHeadings(it) < 2).ToArray();
        below.ForEach(body.Add);
        return body.AsTable() with
        {
            TextsOutsideList =
            [
                .. outside
                    .SelectMany(it => it.NonEmptyCellTexts)
                    .Where(it => !it.StartsWith("sep=", StringComparison.Ordinal)),
            ],
        };
    }

    /// <summary>The number of known headings in a row; 0 if none of them is for the name.</summary>
    private static int CountKnownHeadings(ListedRow row)
    {
        var columns = ListHeadings.RecogniseColumns(row.Cells);
        return columns.Contains(ListColumnMeaning.Title)
            ? columns.Zip(row.Cells).Count(it => it.First is not null && it.Second != CellMarks.Merged)
            : 0;
    }

    /// <summary>"Fra" and "Til" under "Tid".</summary>
    private static bool IsSubheadingRow(ListedRow row)
    {
        var columns = ListHeadings.RecogniseColumns(row.Cells);
        return columns.Contains(ListColumnMeaning.Starts)
            && columns.Contains(ListColumnMeaning.Ends)
            && !row.NonEmptyCellTexts.Any(it => it.Any(char.IsDigit));
    }
}
