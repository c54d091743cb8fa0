using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>Collects the rows below the headings, each with what the rows above say about it.</summary>
internal sealed class ListedTableBuilder
{
    /// <summary>Each further table can bring new columns.</summary>
    private const int MostColumns = 200;

    private readonly List<string> headings = [];
    private readonly List<ListColumnMeaning?> columns = [];
    private readonly List<ListedRow> rows = [];
    private readonly SectionHeadings above = new();
    private readonly ImmutableArray<string> firstHeadings;
    private readonly ImmutableArray<string> topRow;

    /// <summary>
    /// For each cell of the current rows, its column in the list. A second table in the same sheet may have another
    /// order.
    /// </summary>
    private int[] places = [];
    private string? day;
    private string? section;

    /// <summary>Begins a list.</summary>
    /// <param name="topRow">The upper row of the headings, if they stand in two.</param>
    public ListedTableBuilder(ImmutableArray<string> headings, ImmutableArray<string> topRow)
    {
        firstHeadings = headings;
        this.topRow = topRow;
        MapHeadingsToColumns(headings);
    }

    public ListedTable AsTable() => new([.. headings], [.. columns], [.. rows]);

    public void Add(ListedRow row)
    {
        // A long list can have its headings on each page.
        if (row.Cells.SequenceEqual(topRow) || (headings.Count < MostColumns && IsColumnHeadingRow(row)))
        {
            MapHeadingsToColumns(row.Cells.SequenceEqual(topRow) ? firstHeadings : row.Cells);
        }
        else if (!NoteHeadingAndDetectDay(row) && row.NonEmptyCellTexts.Any(it => it.Any(char.IsLetterOrDigit)))
        {
            if (row.NonEmptyCellTexts.Count() > 1)
            {
                above.MarkSectionHasRows();
            }

            var placed = AlignToColumns(row);
            var isStruck = placed.StruckColumns.Any(it =>
                columns[it] == ListColumnMeaning.Title && placed[it].Length == 0
            );
            rows.AddRange(isStruck ? [] : [placed]);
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
            day = only;
            return true;
        }

        // After a struck-out day, or "Tirsdag 5. januar", the day before does not go on.
        day =
            (texts.Length == 0 && row.StruckColumns.Length == 1)
            || (texts is [var one] && ListHeadings.WeekdayTextOf(one) is not null)
                ? null
                : day;
        if (
            texts is [var text]
            && (ParsedSchedule.FindRhythmPhrase(text) is not null || ParsedSchedule.MentionsEveryWeek(text))
        )
        {
            section = text;
        }

        if (texts is [var line])
        {
            above.AddHeading(line);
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
            var heading = cell == CellMarks.Merged && index > 0 ? headings[taken[^1]] : cell;
            var place = Enumerable
                .Range(0, headings.Count)
                .FirstOrDefault(
                    column =>
                        !taken.Contains(column)
                        && columns[column] == meanings[index]
                        && headings[column].Equals(heading, StringComparison.OrdinalIgnoreCase),
                    headings.Count
                );
            if (place == headings.Count)
            {
                headings.Add(heading);
                columns.Add(meanings[index]);
            }

            taken.Add(place);
        }

        places = [.. taken];
    }

    private ListedRow AlignToColumns(ListedRow row)
    {
        while (places.Length < row.Cells.Length)
        {
            places = [.. places, headings.Count];
            headings.Add("");
            columns.Add(null);
        }

        var cells = Enumerable.Repeat("", headings.Count).ToArray();
        var left = "";
        foreach (var (cell, place) in row.Cells.Zip(places))
        {
            if (cell != CellMarks.Merged)
            {
                left = CellMarks.IsDittoMark(cell) && rows.Count > 0 ? rows[^1][place] : cell;
            }

            // A merged cell says its text once, except under several weekdays.
            cells[place] = cell == CellMarks.Merged && columns[place] != ListColumnMeaning.Weekday ? "" : left;
        }

        return row with
        {
            Cells = [.. cells],
            StruckColumns = [.. row.StruckColumns.Select(it => places[it])],
            WeekdayFromHeading = day,
            RhythmHeading = section,
            SectionHeading = above.CurrentLines,
        };
    }
}
