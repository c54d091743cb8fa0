using System.Text;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Files;

/// <summary>What a table has that its author does not see.</summary>
/// <param name="HiddenRowNumbers">The numbers of hidden rows with text.</param>
/// <param name="HiddenColumnIndexes">The numbers of hidden columns with text, from 0.</param>
/// <param name="RowsWithHiddenText">The numbers of visible rows with hidden text.</param>
/// <param name="HasStrikethroughRules">
/// True if conditional formatting can strike out text. Only Excel can tell where it does, so that text is read.
/// </param>
internal sealed record HiddenTableParts(
    ImmutableArray<int> HiddenRowNumbers,
    ImmutableArray<int> HiddenColumnIndexes,
    ImmutableArray<int> RowsWithHiddenText,
    bool HasStrikethroughRules
)
{
    public static HiddenTableParts None { get; } =
        new(HiddenRowNumbers: [], HiddenColumnIndexes: [], RowsWithHiddenText: [], HasStrikethroughRules: false);
}

/// <summary>Collects a sheet or a table as its author sees it. It keeps no more than a list can have.</summary>
internal sealed class VisibleTable(string name)
{
    public const int MaxColumns = 60;
    public const int MaxCharacters = 500_000;

    /// <summary>Longer gaps are shortened, and the rows below them get other numbers than in the file.</summary>
    private const int MaxEmptyRows = 1000;

    private readonly List<(int Number, string[] Cells)> _rows = [];
    private readonly List<int> _hiddenRows = [];
    private readonly SortedSet<int> _hiddenColumns = [];
    private readonly SortedSet<int> _rowsWithHiddenText = [];
    private long _characters;

    public string Name => name;

    /// <summary>True for the sheet that was shown when the file was saved.</summary>
    public bool IsActiveSheet { get; init; }

    /// <summary>The paragraphs of its document that are not among its rows.</summary>
    public ImmutableArray<string> SurroundingParagraphs { get; set; } = [];

    public bool HasStrikethroughRules { get; init; }

    /// <summary>The limit that the table is beyond; null if it is whole.</summary>
    public ListFileError? ExceededLimit { get; private set; }

    public bool IsEmpty => _rows.Count == 0 && ExceededLimit is null;

    public HiddenTableParts HiddenParts =>
        new([.. _hiddenRows], [.. _hiddenColumns], [.. _rowsWithHiddenText], HasStrikethroughRules);

    public void Add(int number, string[] cells)
    {
        var width = Array.FindLastIndex(cells, it => !string.IsNullOrWhiteSpace(it) && it != CellMarks.Merged) + 1;
        if (width == 0)
        {
            return;
        }

        _characters += cells.Sum(it => (long)it.Length);
        ExceededLimit ??= CheckLimits(width);
        if (_rows.Count < ListTextSplitter.MaxRows && _characters <= MaxCharacters)
        {
            _rows.Add((number, cells[..Math.Min(Array.FindLastIndex(cells, it => it.Length > 0) + 1, MaxColumns)]));
        }
    }

    private ListFileError? CheckLimits(int width)
    {
        if (_rows.Count >= ListTextSplitter.MaxRows)
        {
            return ListFileError.TooManyRows;
        }

        if (_characters > MaxCharacters)
        {
            return ListFileError.TooMuchText;
        }

        return width > MaxColumns ? ListFileError.TooManyColumns : null;
    }

    public void NoteHiddenRow(int number, IEnumerable<string> cells)
    {
        _hiddenRows.Add(number);

        // Without any trace of a hidden "Tirsdag", the rows below it would get the day before.
        if (cells.Where(it => it.Length > 0).ToArray() is [var only] && ParsedSchedule.IsOnlyDays(only))
        {
            Add(number, [CellMarks.MarkAsStruck(only)]);
        }
    }

    public void NoteHiddenColumn(int column) => _hiddenColumns.Add(column);

    public void NoteHiddenTextIn(int row) => _rowsWithHiddenText.Add(row);

    /// <summary>
    /// The table as tab-separated text. Row numbers stay, so that people find a row in their own file.
    /// </summary>
    public string ToTabSeparatedText()
    {
        // A sheet that is called "Mandag" or "Partallsuker" says so nowhere else. That is worth moving its rows down by
        // one.
        StringBuilder text = new(ParsedSchedule.AffectsTimesOfRowsBelow(name) ? $"{QuoteIfNeeded(name)}\n" : "");
        var last = text.Length > 0 ? 1 : 0;
        foreach (var (number, cells) in _rows)
        {
            text.Append('\n', (int)Math.Clamp((long)number - last - 1, 0, MaxEmptyRows))
                .AppendJoin('\t', cells.Select(QuoteIfNeeded))
                .Append('\n');
            last = number;
        }

        return text.ToString();
    }

    private static string QuoteIfNeeded(string cell)
    {
        var lines = ListTextSplitter.NormaliseCell(cell);
        return lines.AsSpan().ContainsAny('"', '\n')
            ? $"\"{lines.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
            : lines;
    }
}
