using System.Collections.Immutable;
using System.Text;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Files;

/// <summary>What a table has that its author does not see.</summary>
/// <param name="Rows">The numbers of hidden rows with text.</param>
/// <param name="Columns">The numbers of hidden columns with text, from 0.</param>
/// <param name="RowsWithText">The numbers of visible rows with hidden text.</param>
/// <param name="HasRules">True if conditional formatting can strike out text. Only Excel can tell where it does, so that text is read.</param>
internal sealed record UnseenParts(
    ImmutableArray<int> Rows,
    ImmutableArray<int> Columns,
    ImmutableArray<int> RowsWithText,
    bool HasRules
)
{
    public static UnseenParts None { get; } = new(Rows: [], Columns: [], RowsWithText: [], HasRules: false);
}

/// <summary>Collects a sheet or a table as its author sees it. It keeps no more than a list can have.</summary>
internal sealed class SeenTable(string name)
{
    public const int MostColumns = 60;
    public const int MostCharacters = 500_000;

    /// <summary>Longer gaps are shortened, and the rows below them get other numbers than in the file.</summary>
    private const int MostEmptyRows = 1000;

    private readonly List<(int Number, string[] Cells)> rows = [];
    private readonly List<int> hiddenRows = [];
    private readonly SortedSet<int> hiddenColumns = [];
    private readonly SortedSet<int> rowsWithHiddenText = [];
    private long characters;

    public string Name => name;

    /// <summary>True for the sheet that was shown when the file was saved.</summary>
    public bool IsOpen { get; init; }

    /// <summary>The paragraphs of its document that are not among its rows.</summary>
    public ImmutableArray<string> Around { get; set; } = [];

    public bool HasRules { get; init; }

    /// <summary>The limit that the table is beyond; null if it is whole.</summary>
    public ListFileError? Exceeded { get; private set; }

    public bool IsEmpty => rows.Count == 0 && Exceeded is null;

    public UnseenParts Unseen => new([.. hiddenRows], [.. hiddenColumns], [.. rowsWithHiddenText], HasRules);

    public void Add(int number, string[] cells)
    {
        var width = Array.FindLastIndex(cells, it => !string.IsNullOrWhiteSpace(it) && it != CellMarks.Merged) + 1;
        if (width == 0)
        {
            return;
        }

        characters += cells.Sum(it => (long)it.Length);
        Exceeded ??= CheckLimits(width);
        if (rows.Count < ListText.MostRows && characters <= MostCharacters)
        {
            rows.Add((number, cells[..Math.Min(Array.FindLastIndex(cells, it => it.Length > 0) + 1, MostColumns)]));
        }
    }

    private ListFileError? CheckLimits(int width)
    {
        if (rows.Count >= ListText.MostRows)
        {
            return ListFileError.TooManyRows;
        }

        if (characters > MostCharacters)
        {
            return ListFileError.TooMuchText;
        }

        return width > MostColumns ? ListFileError.TooManyColumns : null;
    }

    public void HideRow(int number, IEnumerable<string> cells)
    {
        hiddenRows.Add(number);

        // Without any trace of a hidden "Tirsdag", the rows below it would get the day before.
        if (cells.Where(it => it.Length > 0).ToArray() is [var only] && WhenInWords.IsOnlyDays(only))
        {
            Add(number, [CellMarks.Struck(only)]);
        }
    }

    public void HideColumn(int column) => hiddenColumns.Add(column);

    public void HideTextIn(int row) => rowsWithHiddenText.Add(row);

    /// <summary>The table as tab-separated text. Row numbers stay, so that people find a row in their own file.</summary>
    public string AsText()
    {
        // A sheet that is called "Mandag" or "Partallsuker" says so nowhere else. That is worth moving its rows down by one.
        StringBuilder text = new(WhenInWords.IsAboutRowsBelow(name) ? $"{Quoted(name)}\n" : "");
        var last = text.Length > 0 ? 1 : 0;
        foreach (var (number, cells) in rows)
        {
            text.Append('\n', (int)Math.Clamp((long)number - last - 1, 0, MostEmptyRows))
                .AppendJoin('\t', cells.Select(Quoted))
                .Append('\n');
            last = number;
        }

        return text.ToString();
    }

    private static string Quoted(string cell)
    {
        var lines = ListText.Tidy(cell);
        return lines.AsSpan().ContainsAny('"', '\n')
            ? $"\"{lines.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
            : lines;
    }
}
