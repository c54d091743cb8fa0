using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>Collects the rows below the headings, each with what the rows above say about it.</summary>
internal sealed class ListedTableBuilder
{
    /// <summary>Each further table can bring new columns.</summary>
    private const int MaxColumns = 200;

    private readonly List<string> _headings = [];
    private readonly List<ListColumnMeaning?> _columns = [];
    private readonly List<ListedRow> _rows = [];
    private readonly SectionHeadings _above = new();
    private readonly ImmutableArray<string> _firstHeadings;
    private readonly ImmutableArray<string> _topRow;

    /// <summary>
    /// For each cell of the current rows, its column in the list. A second table in the same sheet may have another
    /// order.
    /// </summary>
    private int[] _places = [];
    private string? _day;
    private string? _section;

    /// <summary>Begins a list.</summary>
    /// <param name="topRow">The upper row of the headings, if they stand in two.</param>
    public ListedTableBuilder(ImmutableArray<string> headings, ImmutableArray<string> topRow)
    {
        _firstHeadings = headings;
        _topRow = topRow;
        MapHeadingsToColumns(headings);
    }

    public ListedTable AsTable() => new([.. _headings], [.. _columns], [.. _rows]);

    public void Add(ListedRow row)
    {
        // A long list can have its headings on each page.
        if (row.Cells.SequenceEqual(_topRow) || (_headings.Count < MaxColumns && IsColumnHeadingRow(row)))
        {
            MapHeadingsToColumns(row.Cells.SequenceEqual(_topRow) ? _firstHeadings : row.Cells);
        }
        else if (!NoteHeadingAndDetectDay(row) && row.NonEmptyCellTexts.Any(it => it.Any(char.IsLetterOrDigit)))
        {
            if (row.NonEmptyCellTexts.Count() > 1)
            {
                _above.MarkSectionHasRows();
            }

            var placed = AlignToColumns(row);
            var isStruck = placed.StruckColumns.Any(it =>
                _columns[it] == ListColumnMeaning.Title && placed[it].Length == 0
            );
            _rows.AddRange(isStruck ? [] : [placed]);
        }
    }

    /// <summary>
    /// Notes what a row with a single text says about those below it. Returns true if it is only their day.
    /// </summary>
    public bool NoteHeadingAndDetectDay(ListedRow row)
    {
        string[] texts = [.. row.NonEmptyCellTexts];
        if (texts is [var only] && row.StruckColumns.IsEmpty && ParsedSchedule.IsOnlyDays(only))
        {
            _day = only;
            return true;
        }

        // After a struck-out day, or "Tirsdag 5. januar", the day before does not go on.
        _day =
            (texts.Length == 0 && row.StruckColumns.Length == 1)
            || (texts is [var one] && ListHeadings.WeekdayTextOf(one) is not null)
                ? null
                : _day;
        if (
            texts is [var text]
            && (ParsedSchedule.FindRhythmPhrase(text) is not null || ParsedSchedule.MentionsEveryWeek(text))
        )
        {
            _section = text;
        }

        if (texts is [var line])
        {
            _above.AddHeading(line);
        }

        return false;
    }

    private static bool IsColumnHeadingRow(ListedRow row)
    {
        var meanings = ListHeadings.RecogniseColumns(row.Cells);
        if (!meanings.Contains(ListColumnMeaning.Title))
        {
            return false;
        }

        if (!meanings.Any(it => it is ListColumnMeaning.When or ListColumnMeaning.Starts or ListColumnMeaning.Weekday))
        {
            return false;
        }

        var areMostKnown = meanings.Count(it => it is not null) * 2 > row.NonEmptyCellTexts.Count();
        return areMostKnown
            && !row.NonEmptyCellTexts.Any(it => it.Any(char.IsDigit))
            && row.NonEmptyCellTexts.All(it => it.Count(' ') < 3);
    }

    private void MapHeadingsToColumns(ImmutableArray<string> cells)
    {
        var meanings = ListHeadings.RecogniseColumns(cells);
        List<int> taken = [];
        foreach (var (index, cell) in cells.Index())
        {
            var heading = cell == CellMarks.Merged && index > 0 ? _headings[taken[^1]] : cell;
            var place = Enumerable
                .Range(0, _headings.Count)
                .FirstOrDefault(
                    column =>
                        !taken.Contains(column)
                        && _columns[column] == meanings[index]
                        && _headings[column].Equals(heading, StringComparison.OrdinalIgnoreCase),
                    _headings.Count
                );
            if (place == _headings.Count)
            {
                _headings.Add(heading);
                _columns.Add(meanings[index]);
            }

            taken.Add(place);
        }

        _places = [.. taken];
    }

    private ListedRow AlignToColumns(ListedRow row)
    {
        while (_places.Length < row.Cells.Length)
        {
            _places = [.. _places, _headings.Count];
            _headings.Add("");
            _columns.Add(null);
        }

        var cells = Enumerable.Repeat("", _headings.Count).ToArray();
        var left = "";
        foreach (var (cell, place) in row.Cells.Zip(_places))
        {
            if (cell != CellMarks.Merged)
            {
                left = CellMarks.IsDittoMark(cell) && _rows.Count > 0 ? _rows[^1][place] : cell;
            }

            // A merged cell says its text once, except under several weekdays.
            cells[place] = cell == CellMarks.Merged && _columns[place] != ListColumnMeaning.Weekday ? "" : left;
        }

        return row with
        {
            Cells = [.. cells],
            StruckColumns = [.. row.StruckColumns.Select(it => _places[it])],
            WeekdayFromHeading = _day,
            RhythmHeading = _section,
            SectionHeading = _above.CurrentLines,
        };
    }
}
