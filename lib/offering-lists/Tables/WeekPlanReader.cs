using System.Text.RegularExpressions;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>
/// Reads a plan with a column for each weekday, as it hangs on the wall: the time stands in the cell or at the
/// beginning of the row. What is on several days at the same time becomes one row of a list.
/// </summary>
internal sealed class WeekPlanReader
{
    private const int MaxEntries = WeekdayNames.Week * ListedTable.MaxRows;

    private static readonly char[] aroundTitle = [' ', '\n', ',', ':', ';', '-', '–', '/'];

    private static readonly ListColumnMeaning?[] aboutWholeRow =
    [
        ListColumnMeaning.Weeks,
        ListColumnMeaning.First,
        ListColumnMeaning.Last,
        ListColumnMeaning.Place,
        ListColumnMeaning.Address,
        ListColumnMeaning.Town,
        ListColumnMeaning.ForWhom,
        ListColumnMeaning.Price,
        ListColumnMeaning.Contact,
        ListColumnMeaning.Access,
        ListColumnMeaning.Kind,
        ListColumnMeaning.About,
    ];

    private readonly SectionHeadings _above = new();
    private readonly List<WeekPlanEntry> _entries = [];
    private readonly List<string> _outside = [];

    /// <summary>The columns that say something about all cells of a row, such as the room.</summary>
    private readonly (int Column, string Heading, ListColumnMeaning? About)[] _shared;
    private ListedRow _top;
    private string?[] _days;
    private string? _section;

    /// <summary>Counts also the entries that only made an earlier one longer.</summary>
    private int _added;

    private WeekPlanReader(ListedRow headings)
    {
        _top = headings;
        _days = WeekdaysByColumn(headings);
        _shared =
        [
            .. ListHeadings
                .RecogniseColumns(_top.Cells)
                .Select((meaning, column) => (Column: column, Heading: _top[column], About: meaning))
                .Where(it => aboutWholeRow.Contains(it.About)),
        ];
    }

    /// <summary>The plan as a list; null if it is none. With a column for names, it is a list already.</summary>
    public static ListedTable? ConvertToListedTable(IReadOnlyList<ListedRow> rows)
    {
        var top = rows.Take(ListedTable.MaxRowsAboveHeadings)
            .FirstOrDefault(it => ListHeadings.HasWeekdayColumns(it.Cells));
        if (top is null || ListHeadings.RecogniseColumns(top.Cells).Contains(ListColumnMeaning.Title))
        {
            return null;
        }

        WeekPlanReader plan = new(top);
        foreach (var (index, row) in rows.Index())
        {
            plan.Add(row, rows.ElementAtOrDefault(index + 1), isAbove: row.Number < top.Number);
        }

        return plan.AsTable();
    }

    private void Add(ListedRow row, ListedRow? next, bool isAbove)
    {
        if (!isAbove && ListHeadings.HasWeekdayColumns(row.Cells))
        {
            // A second plan below the first, e.g. for the other weeks.
            _top = row;
            _days = WeekdaysByColumn(row);
            RememberRhythmHeading(row.NonEmptyCellTexts.Where(it => ListHeadings.WeekdayTextOf(it) is null));
            return;
        }

        var cells = row.Cells.ToArray();
        for (var column = 1; column < cells.Length; column++)
        {
            if (
                cells[column] == CellMarks.Merged
                && WeekdayOfColumn(column) is not null
                && WeekdayOfColumn(column - 1) is not null
            )
            {
                cells[column] = cells[column - 1];
            }
        }

        var count = _added;
        if (!isAbove)
        {
            AddEntries(row with { Cells = [.. cells.Select(it => it == CellMarks.Merged ? "" : it)] }, next);
        }

        if (_added == count)
        {
            string[] notes =
            [
                .. row.NonEmptyCellTexts.Where(it =>
                    PlanTimes.ParseStartTime(it) is null
                    && !IsBlankOrSaysClosed(PlanTimes.TimeRangePattern().Replace(it, ""))
                ),
            ];
            _outside.AddRange(notes);
            RememberRhythmHeading(notes);
            Array.ForEach(notes, _above.AddHeading);
        }
        else
        {
            _above.MarkSectionHasRows();
        }
    }

    private void RememberRhythmHeading(IEnumerable<string> texts) =>
        _section = texts.FirstOrDefault(it =>
            ParsedSchedule.FindRhythmPhrase(it) is not null || ParsedSchedule.MentionsEveryWeek(it)
        ) ?? _section;

    private void AddEntries(ListedRow row, ListedRow? next)
    {
        var (time, rest) = TextsOutsideWeekdayColumns(row);
        var end = EndTimeFromNextRow(time, next);
        time = end is null ? time : $"{time}–{end}";
        ImmutableArray<string> more = [.. _shared.Select(it => row[it.Column])];
        foreach (var (column, cell) in row.Cells.Index().Where(it => WeekdayOfColumn(it.Index) is not null))
        {
            WeekPlanEntry entry = new(
                row.DisplayNumber,
                WeekdayOfColumn(column)!,
                rest,
                time,
                more.Add(""),
                _section,
                _above.CurrentLines
            )
            {
                IsEndAssumed = end is not null,
            };

            // With only a tick or a time under the day, the name stands at the beginning of the row.
            var isTick = CellMarks.IsTick(cell);
            if (isTick || (PlanTimes.FindTimesIn(cell, hasRowTime: false) is [var only] && only.Value == cell))
            {
                AddOrExtendEntry(isTick ? entry : entry with { Time = cell, IsEndAssumed = false });
                continue;
            }

            var entriesInCell = IsBlankOrSaysClosed(cell)
                ? []
                : TitlesAndTimesIn(cell, hasRowTime: time.Length > 0)
                    .Where(it => it.Title.Length == 0 || !IsBlankOrSaysClosed(it.Title));
            foreach (var (title, own) in entriesInCell)
            {
                var namedEntry = entry with { Title = title, OtherCells = more.Add(rest) };
                if (own is null || PlanTimes.IsStartOfRow(own, time))
                {
                    AddOrExtendEntry(namedEntry);
                }
                else if (PlanTimes.AgreesWithRowTime(own, time, hasEnd: end is null))
                {
                    AddOrExtendEntry(namedEntry with { Time = own, IsEndAssumed = false });
                }
                else
                {
                    AddOrExtendEntry(namedEntry with { ConflictingTimeText = own });
                }
            }
        }
    }

    /// <summary>A row with only a start ends when the next row starts; null if that cannot be its end.</summary>
    private string? EndTimeFromNextRow(string time, ListedRow? next)
    {
        if (PlanTimes.ParseStartTime(time) is not { } start || next is null)
        {
            return null;
        }

        return
            PlanTimes.ParseStartTime(TextsOutsideWeekdayColumns(next).Time) is { } end
            && PlanTimes.CanEndAtNextStart(start, end)
            ? end
            : null;
    }

    /// <summary>What a row says beside the days: its time or only its start, and anything else.</summary>
    private (string Time, string Other) TextsOutsideWeekdayColumns(ListedRow row)
    {
        bool IsBeside(int column) =>
            WeekdayOfColumn(column) is null
            && !_top.StruckColumns.Contains(column)
            && _shared.All(it => it.Column != column);
        int[] columns =
        [
            .. Enumerable
                .Range(0, row.Cells.Length)
                .Where(it => row[it] is not ("" or CellMarks.Merged) && IsBeside(it)),
        ];
        string[] cells = [.. columns.Select(it => row[it])];
        var text =
            cells is [var from, var to, .. var rest]
            && TimeOfDayParser.IsSingleTime(from)
            && TimeOfDayParser.IsSingleTime(to)
                ? string.Join(' ', [$"{from}–{to}", .. rest])
                : string.Join(' ', cells);
        var time = PlanTimes.TimeRangePattern().Match(text);

        if (!time.Success && cells.Length > 0 && PlanTimes.ParseStartTime(cells[0]) is { } start)
        {
            // Without a heading that says so, "1" and "2" may as well count the rows.
            if (cells[0].Length > 2 || HasTimeHeading(columns[0]))
            {
                return (start, string.Join(' ', cells[1..]));
            }
        }

        return (time.Value, text.Remove(time.Index, time.Length).Trim());
    }

    private bool HasTimeHeading(int column) =>
        ListHeadings.RecogniseColumns(_top.Cells).ElementAtOrDefault(column)
            is ListColumnMeaning.When
                or ListColumnMeaning.Starts;

    /// <summary>
    /// A cell that stands beside 10–11 and 11–12 is on from 10 to 12. If the last of its rows has no end, it has none.
    /// </summary>
    private void AddOrExtendEntry(WeekPlanEntry entry)
    {
        _added++;
        if (_entries.Count > MaxEntries)
        {
            return;
        }

        var timeRange = PlanTimes.TimeRangePattern().Match(entry.Time);
        var start = timeRange.Success ? timeRange.Groups["from"].Value : PlanTimes.ParseStartTime(entry.Time);
        var index = start is null
            ? -1
            : _entries.FindLastIndex(it =>
                it.IsSameOffering(entry) && PlanTimes.TimeRangePattern().Match(it.Time).Groups["to"].Value == start
            );
        if (index < 0)
        {
            _entries.Add(entry);
            return;
        }

        var from = PlanTimes.TimeRangePattern().Match(_entries[index].Time).Groups["from"].Value;
        _entries[index] = _entries[index] with
        {
            Time = timeRange.Success ? $"{from}–{entry.Time[timeRange.Groups["to"].Index..]}" : from,
            IsEndAssumed = entry.IsEndAssumed,
        };
    }

    private ListedTable AsTable() =>
        new(
            ["Navn", "Når", .. _shared.Select(it => it.Heading), ""],
            [ListColumnMeaning.Title, ListColumnMeaning.When, .. _shared.Select(it => it.About), null],
            [
                .. _entries
                    .GroupBy(it => it.GroupingKey)
                    .Select(
                        (same, index) =>
                        {
                            var first = same.First();
                            var all = string.Join(", ", same.Select(it => it.Day).Distinct());
                            return new ListedRow(
                                index + 1,
                                [first.Title, $"{all} {first.TimeText}".Trim(), .. first.OtherCells]
                            )
                            {
                                DisplayNumber = $"{first.RowName}, {first.Day.ToLowerInvariant()}",
                                RhythmHeading = first.RhythmHeading,
                                SectionHeading = first.SectionHeading,
                                IsEndAssumed = first is { IsEndAssumed: true, ConflictingTimeText: null },
                            };
                        }
                    ),
            ]
        )
        {
            TextsOutsideList = [.. _outside],
            IsTooLong = _entries.Count > MaxEntries,
        };

    private string? WeekdayOfColumn(int column) => _days.ElementAtOrDefault(column);

    private static string?[] WeekdaysByColumn(ListedRow headings)
    {
        var days = new string?[headings.Cells.Length];
        foreach (var (column, heading) in headings.Cells.Index())
        {
            days[column] =
                heading == CellMarks.Merged && column > 0 ? days[column - 1] : ListHeadings.WeekdayTextOf(heading);
        }

        return days;
    }

    /// <summary>
    /// What a cell says: one thing, or several with their times, e.g. "10–12 Kafé 12–14 Tur". What follows the last
    /// time belongs to it.
    /// </summary>
    private static IEnumerable<(string Title, string? Time)> TitlesAndTimesIn(string cell, bool hasRowTime)
    {
        var times = PlanTimes.FindTimesIn(cell, hasRowTime);
        if (times.Length == 0)
        {
            return [(cell, null)];
        }

        var isTimeFirst = TextBefore(0).Length == 0;
        return times.Select(EntryAt);

        (string Title, string? Time) EntryAt(Match time, int index)
        {
            if (isTimeFirst)
            {
                return (TextBefore(index + 1), time.Value);
            }

            var isLast = index == times.Length - 1;
            return (TextBefore(index), isLast ? $"{time.Value} {TextBefore(index + 1)}".Trim() : time.Value);
        }

        string TextBefore(int index)
        {
            var start = index == 0 ? 0 : times[index - 1].Index + times[index - 1].Length;
            var end = index < times.Length ? times[index].Index : cell.Length;
            return cell[start..end].Trim(aroundTitle).TrimStart(')').TrimEnd('(').Trim(aroundTitle);
        }
    }

    private static bool IsBlankOrSaysClosed(string cell) =>
        !cell.Any(char.IsLetter)
        || cell.Trim('.', '!', ' ').ToLowerInvariant() is "stengt" or "lukket" or "lukka" or "fri" or "closed";

    private sealed record WeekPlanEntry(
        string RowName,
        string Day,
        string Title,
        string Time,
        ImmutableArray<string> OtherCells,
        string? RhythmHeading,
        string SectionHeading
    )
    {
        /// <summary>
        /// Numbers in the cell that look like a time, but lie outside that of its row. They may be ages.
        /// </summary>
        public string? ConflictingTimeText { get; init; }

        public bool IsEndAssumed { get; init; }

        /// <summary>
        /// With both times if they disagree, so that somebody has to choose. A cell over several rows can agree with
        /// all of them together.
        /// </summary>
        public string TimeText =>
            ConflictingTimeText switch
            {
                null => Time,
                _ when PlanTimes.AgreesWithRowTime(ConflictingTimeText, Time, hasEnd: !IsEndAssumed) =>
                    ConflictingTimeText,
                _ => $"{Time} eller {ConflictingTimeText}",
            };

        /// <summary>Entries with the same key differ only in their days.</summary>
        public (string, string, string, string?, string) GroupingKey =>
            (Title.ToLowerInvariant(), TimeText, string.Join('\t', OtherCells), RhythmHeading, SectionHeading);

        public bool IsSameOffering(WeekPlanEntry other) =>
            (Day, Title, RhythmHeading, SectionHeading, ConflictingTimeText)
                == (other.Day, other.Title, other.RhythmHeading, other.SectionHeading, other.ConflictingTimeText)
            && OtherCells.SequenceEqual(other.OtherCells);
    }
}
