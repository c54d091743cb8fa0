using System.Collections.Immutable;
using System.Text.RegularExpressions;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>
/// Reads a plan with a column for each weekday, as it hangs on the wall: the time stands in the cell or at the beginning of the row. What is on several days
/// at the same time becomes one row of a list.
/// </summary>
internal sealed class WeekPlan
{
    private const int MostEntries = DayWords.Week * ListedTable.MostRows;

    private static readonly char[] aroundTitle = [' ', '\n', ',', ':', ';', '-', '–', '/'];

    private static readonly ListColumn?[] aboutWholeRow =
    [
        ListColumn.Weeks,
        ListColumn.First,
        ListColumn.Last,
        ListColumn.Place,
        ListColumn.Address,
        ListColumn.Town,
        ListColumn.ForWhom,
        ListColumn.Price,
        ListColumn.Contact,
        ListColumn.Access,
        ListColumn.Kind,
        ListColumn.About,
    ];

    private readonly SectionHeadings above = new();
    private readonly List<Entry> entries = [];
    private readonly List<string> outside = [];

    /// <summary>The columns that say something about all cells of a row, such as the room.</summary>
    private readonly (int Column, string Heading, ListColumn? About)[] shared;
    private ListedRow top;
    private string?[] days;
    private string? section;

    /// <summary>Counts also the entries that only made an earlier one longer.</summary>
    private int added;

    private WeekPlan(ListedRow headings)
    {
        top = headings;
        days = DaysOf(headings);
        shared =
        [
            .. ListHeadings
                .Meanings(top.Cells)
                .Select((about, column) => (Column: column, Heading: top[column], About: about))
                .Where(it => aboutWholeRow.Contains(it.About)),
        ];
    }

    /// <summary>The plan as a list; null if it is none. With a column for names, it is a list already.</summary>
    public static ListedTable? In(IReadOnlyList<ListedRow> rows)
    {
        var top = rows.Take(ListedTable.MostRowsAbove).FirstOrDefault(it => ListHeadings.HasDays(it.Cells));
        if (top is null || ListHeadings.Meanings(top.Cells).Contains(ListColumn.Title))
        {
            return null;
        }

        WeekPlan plan = new(top);
        foreach (var (index, row) in rows.Index())
        {
            plan.Add(row, rows.ElementAtOrDefault(index + 1), isAbove: row.Number < top.Number);
        }

        return plan.AsTable();
    }

    private void Add(ListedRow row, ListedRow? next, bool isAbove)
    {
        if (!isAbove && ListHeadings.HasDays(row.Cells))
        {
            // A second plan below the first, e.g. for the other weeks.
            top = row;
            days = DaysOf(row);
            NoteSection(row.Texts.Where(it => ListHeadings.DayOf(it) is null));
            return;
        }

        var cells = row.Cells.ToArray();
        for (var column = 1; column < cells.Length; column++)
        {
            if (cells[column] == CellMarks.Merged && DayOf(column) is not null && DayOf(column - 1) is not null)
            {
                cells[column] = cells[column - 1];
            }
        }

        var count = added;
        if (!isAbove)
        {
            AddEntries(row with { Cells = [.. cells.Select(it => it == CellMarks.Merged ? "" : it)] }, next);
        }

        if (added == count)
        {
            string[] notes =
            [
                .. row.Texts.Where(it => PlanTimes.StartIn(it) is null && !IsClosed(PlanTimes.Span().Replace(it, ""))),
            ];
            outside.AddRange(notes);
            NoteSection(notes);
            Array.ForEach(notes, above.Note);
        }
        else
        {
            above.NoteRow();
        }
    }

    private void NoteSection(IEnumerable<string> texts) =>
        section = texts.FirstOrDefault(it => WhenInWords.RhythmIn(it) is not null || WhenInWords.SaysEveryWeek(it))
            ?? section;

    private void AddEntries(ListedRow row, ListedRow? next)
    {
        var (time, rest) = Beside(row);
        var end = AssumedEnd(time, next);
        time = end is null ? time : $"{time}–{end}";
        ImmutableArray<string> more = [.. shared.Select(it => row[it.Column])];
        foreach (var (column, cell) in row.Cells.Index().Where(it => DayOf(it.Index) is not null))
        {
            Entry entry = new(row.Name, DayOf(column)!, rest, time, more.Add(""), section, above.Current)
            {
                IsEndAssumed = end is not null,
            };

            // With only a tick or a time under the day, the name stands at the beginning of the row.
            var isTick = CellMarks.IsTick(cell);
            if (isTick || (cell.Length > 0 && PlanTimes.Span().Match(cell).Value == cell))
            {
                Join(isTick ? entry : entry with { Time = cell, IsEndAssumed = false });
                continue;
            }

            var entriesInCell = IsClosed(cell)
                ? []
                : EntriesIn(cell).Where(it => it.Title.Length == 0 || !IsClosed(it.Title));
            foreach (var (title, own) in entriesInCell)
            {
                var named = entry with { Title = title, More = more.Add(rest) };
                if (own is not null && PlanTimes.Agree(own, time, hasEnd: end is null))
                {
                    Join(named with { Time = own, IsEndAssumed = false });
                }
                else
                {
                    Join(named with { OtherTime = own });
                }
            }
        }
    }

    /// <summary>A row with only a start ends when the next row starts; null if that cannot be its end.</summary>
    private string? AssumedEnd(string time, ListedRow? next)
    {
        if (PlanTimes.StartIn(time) is not { } start || next is null)
        {
            return null;
        }

        return PlanTimes.StartIn(Beside(next).Time) is { } end && PlanTimes.CanEnd(start, end) ? end : null;
    }

    /// <summary>What a row says beside the days: its time or only its start, and anything else.</summary>
    private (string Time, string Other) Beside(ListedRow row)
    {
        bool IsBeside(int column) =>
            DayOf(column) is null && !top.Struck.Contains(column) && shared.All(it => it.Column != column);
        int[] columns =
        [
            .. Enumerable
                .Range(0, row.Cells.Length)
                .Where(it => row[it] is not ("" or CellMarks.Merged) && IsBeside(it)),
        ];
        string[] cells = [.. columns.Select(it => row[it])];
        var text =
            cells is [var from, var to, .. var rest] && ClockWords.IsOneTime(from) && ClockWords.IsOneTime(to)
                ? string.Join(' ', [$"{from}–{to}", .. rest])
                : string.Join(' ', cells);
        var time = PlanTimes.Span().Match(text);

        if (!time.Success && cells.Length > 0 && PlanTimes.StartIn(cells[0]) is { } start)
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
        ListHeadings.Meanings(top.Cells).ElementAtOrDefault(column) is ListColumn.When or ListColumn.Starts;

    /// <summary>A cell that stands beside 10–11 and 11–12 is on from 10 to 12. If the last of its rows has no end, it has none.</summary>
    private void Join(Entry entry)
    {
        added++;
        if (entries.Count > MostEntries)
        {
            return;
        }

        var timeRange = PlanTimes.Span().Match(entry.Time);
        var start = timeRange.Success ? timeRange.Groups["from"].Value : PlanTimes.StartIn(entry.Time);
        var index = start is null
            ? -1
            : entries.FindLastIndex(it =>
                it.IsSameThing(entry) && PlanTimes.Span().Match(it.Time).Groups["to"].Value == start
            );
        if (index < 0)
        {
            entries.Add(entry);
            return;
        }

        var from = PlanTimes.Span().Match(entries[index].Time).Groups["from"].Value;
        entries[index] = entries[index] with
        {
            Time = timeRange.Success ? $"{from}–{entry.Time[timeRange.Groups["to"].Index..]}" : from,
            IsEndAssumed = entry.IsEndAssumed,
        };
    }

    private ListedTable AsTable() =>
        new(
            ["Navn", "Når", .. shared.Select(it => it.Heading), ""],
            [ListColumn.Title, ListColumn.When, .. shared.Select(it => it.About), null],
            [
                .. entries
                    .GroupBy(it => it.Key)
                    .Select(
                        (same, index) =>
                        {
                            var first = same.First();
                            var all = string.Join(", ", same.Select(it => it.Day).Distinct());
                            return new ListedRow(index + 1, [first.Title, $"{all} {first.When}".Trim(), .. first.More])
                            {
                                Name = $"{first.Row}, {first.Day.ToLowerInvariant()}",
                                Section = first.Section,
                                Heading = first.Heading,
                                IsEndAssumed = first is { IsEndAssumed: true, OtherTime: null },
                            };
                        }
                    ),
            ]
        )
        {
            Outside = [.. outside],
            IsTooLong = entries.Count > MostEntries,
        };

    private string? DayOf(int column) => days.ElementAtOrDefault(column);

    private static string?[] DaysOf(ListedRow headings)
    {
        var days = new string?[headings.Cells.Length];
        foreach (var (column, heading) in headings.Cells.Index())
        {
            days[column] = heading == CellMarks.Merged && column > 0 ? days[column - 1] : ListHeadings.DayOf(heading);
        }

        return days;
    }

    /// <summary>What a cell says: one thing, or several with their times, e.g. "10–12 Kafé 12–14 Tur". What follows the last time belongs to it.</summary>
    private static IEnumerable<(string Title, string? Time)> EntriesIn(string cell)
    {
        var times = PlanTimes.Span().Matches(cell);
        if (times.Count == 0)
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

            var isLast = index == times.Count - 1;
            return (TextBefore(index), isLast ? $"{time.Value} {TextBefore(index + 1)}".Trim() : time.Value);
        }

        string TextBefore(int index)
        {
            var start = index == 0 ? 0 : times[index - 1].Index + times[index - 1].Length;
            var end = index < times.Count ? times[index].Index : cell.Length;
            return cell[start..end].Trim(aroundTitle).TrimStart(')').TrimEnd('(').Trim(aroundTitle);
        }
    }

    private static bool IsClosed(string cell) =>
        !cell.Any(char.IsLetter)
        || cell.Trim('.', '!', ' ').ToLowerInvariant() is "stengt" or "lukket" or "lukka" or "fri" or "closed";

    private sealed record Entry(
        string Row,
        string Day,
        string Title,
        string Time,
        ImmutableArray<string> More,
        string? Section,
        string Heading
    )
    {
        /// <summary>Numbers in the cell that look like a time, but lie outside that of its row. They may be ages.</summary>
        public string? OtherTime { get; init; }

        public bool IsEndAssumed { get; init; }

        /// <summary>With both times if they disagree, so that somebody has to choose. A cell over several rows can agree with all of them together.</summary>
        public string When =>
            OtherTime switch
            {
                null => Time,
                _ when PlanTimes.Agree(OtherTime, Time, hasEnd: !IsEndAssumed) => OtherTime,
                _ => $"{Time} eller {OtherTime}",
            };

        /// <summary>Entries with the same key differ only in their days.</summary>
        public (string, string, string, string?, string) Key =>
            (Title.ToLowerInvariant(), When, string.Join('\t', More), Section, Heading);

        public bool IsSameThing(Entry other) =>
            (Day, Title, Section, Heading, OtherTime)
                == (other.Day, other.Title, other.Section, other.Heading, other.OtherTime)
            && More.SequenceEqual(other.More);
    }
}
