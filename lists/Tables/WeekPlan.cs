using System.Collections.Immutable;
using System.Text.RegularExpressions;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Tables;

/// <summary>
/// Reads a plan with a column for each weekday, as it hangs on the wall: the time stands in the cell or at the beginning of the row. What is on several days
/// at the same time becomes one row of a list.
/// </summary>
internal sealed partial class WeekPlan
{
    private const int MostEntries = DayWords.Week * ListedTable.MostRows;

    private static readonly char[] aroundTitle = [' ', '\n', ',', ':', ';', '-', '–', '/'];

    private readonly List<Entry> entries = [];
    private readonly List<string> outside = [];

    /// <summary>The columns that say something about all cells of a row, such as the room.</summary>
    private readonly (int Column, string Heading, ListColumn? About)[] shared;
    private ListedRow top;
    private string?[] days;
    private string? section;

    private WeekPlan(ListedRow headings)
    {
        (top, days) = (headings, DaysOf(headings));
        shared =
        [
            .. ListHeadings.Meanings(top.Cells).Select((about, column) => (Column: column, Heading: top[column], About: about))
                .Where(it => it.About >= ListColumn.First || it.About == ListColumn.Weeks),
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
        foreach (var row in rows)
        {
            plan.Add(row, isAbove: row.Number < top.Number);
        }

        return plan.AsTable();
    }

    private void Add(ListedRow row, bool isAbove)
    {
        if (!isAbove && ListHeadings.HasDays(row.Cells))
        {
            // A second plan below the first, e.g. for the other weeks.
            (top, days) = (row, DaysOf(row));
            NoteSection(row.Texts.Where(it => ListHeadings.DayOf(it) is null));
            return;
        }

        var cells = row.Cells.ToArray();
        for (var column = 1; column < cells.Length; column++)
        {
            cells[column] = cells[column] == CellMarks.Merged && DayOf(column) is not null && DayOf(column - 1) is not null ? cells[column - 1] : cells[column];
        }

        var count = entries.Count;
        if (!isAbove)
        {
            AddEntries(row with { Cells = [.. cells.Select(it => it == CellMarks.Merged ? "" : it)] });
        }

        if (entries.Count == count)
        {
            string[] said = [.. row.Texts.Where(it => !IsClosed(Time().Replace(it, "")))];
            outside.AddRange(said);
            NoteSection(said);
        }
    }

    private void NoteSection(IEnumerable<string> texts) =>
        section = texts.FirstOrDefault(it => WhenInWords.RhythmIn(it) is not null || WhenInWords.SaysEveryWeek(it)) ?? section;

    private void AddEntries(ListedRow row)
    {
        var (time, rest) = Beside(row);
        ImmutableArray<string> more = [.. shared.Select(it => row[it.Column])];
        foreach (var (column, cell) in row.Cells.Index().Where(it => DayOf(it.Index) is not null))
        {
            // With only a tick or a time under the day, the name stands at the beginning of the row.
            var isTick = CellMarks.IsTick(cell);
            if (isTick || (cell.Length > 0 && Time().Match(cell).Value == cell))
            {
                Join(new(row.Name, DayOf(column)!, rest, isTick ? time : cell, more.Add(""), section));
                continue;
            }

            foreach (var (title, own) in IsClosed(cell) ? [] : EntriesIn(cell).Where(it => it.Title.Length == 0 || !IsClosed(it.Title)))
            {
                Join(new(row.Name, DayOf(column)!, title, own ?? time, more.Add(rest), section));
            }
        }
    }

    /// <summary>What a row says beside the days: its time, and anything else.</summary>
    private (string Time, string Other) Beside(ListedRow row)
    {
        bool IsBeside(int column) => DayOf(column) is null && !top.Struck.Contains(column) && shared.All(it => it.Column != column);
        string[] cells = [.. row.Cells.Where((cell, column) => cell.Length > 0 && IsBeside(column))];
        var said = cells is [var from, var to, .. var rest] && ClockWords.IsOneTime(from) && ClockWords.IsOneTime(to)
            ? string.Join(' ', [$"{from}–{to}", .. rest]) : string.Join(' ', cells);
        var time = Time().Match(said);
        return (time.Value, said.Remove(time.Index, time.Length).Trim());
    }

    /// <summary>A cell that stands beside 10–11 and 11–12 is on from 10 to 12.</summary>
    private void Join(Entry entry)
    {
        if (entries.Count > MostEntries)
        {
            return;
        }

        var now = Time().Match(entry.Time);
        var index = !now.Success ? -1 : entries.FindLastIndex(
            it => it.Day == entry.Day && it.Title == entry.Title && it.Section == entry.Section && it.More.SequenceEqual(entry.More)
                && Time().Match(it.Time).Groups["to"].Value == now.Groups["from"].Value);
        if (index < 0)
        {
            entries.Add(entry);
        }
        else
        {
            var before = entries[index];
            entries[index] = before with { Time = $"{Time().Match(before.Time).Groups["from"].Value}–{entry.Time[now.Groups["to"].Index..]}" };
        }
    }

    private ListedTable AsTable() => new(
        ["Navn", "Når", .. shared.Select(it => it.Heading), ""], [ListColumn.Title, ListColumn.When, .. shared.Select(it => it.About), null],
        [
            .. entries.GroupBy(it => it.Key).Select((same, index) =>
            {
                var (first, all) = (same.First(), string.Join(", ", same.Select(it => it.Day).Distinct()));
                return new ListedRow(index + 1, [first.Title, $"{all} {first.Time}".Trim(), .. first.More])
                {
                    Name = $"{first.Row}, {first.Day.ToLowerInvariant()}", Section = first.Section,
                };
            }),
        ])
    { Outside = [.. outside], IsTooLong = entries.Count > MostEntries };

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
        var times = Time().Matches(cell);
        if (times.Count == 0)
        {
            return [(cell, null)];
        }

        string Before(int index) =>
            cell[(index == 0 ? 0 : times[index - 1].Index + times[index - 1].Length)..(index < times.Count ? times[index].Index : cell.Length)];
        string Tidy(string text) => text.Trim(aroundTitle).TrimStart(')').TrimEnd('(').Trim(aroundTitle);
        var isTimeFirst = Tidy(Before(0)).Length == 0;
        return times.Select((time, index) => isTimeFirst ? (Tidy(Before(index + 1)), time.Value)
            : (Tidy(Before(index)), (string?)(index == times.Count - 1 ? $"{time.Value} {Tidy(Before(index + 1))}".Trim() : time.Value)));
    }

    private static bool IsClosed(string cell) =>
        !cell.Any(char.IsLetter) || cell.Trim('.', '!', ' ').ToLowerInvariant() is "stengt" or "lukket" or "lukka" or "fri" or "closed";

    /// <summary>"18–25 år" is none.</summary>
    [GeneratedRegex("""
        (?:kl\.?\s*)?(?<![0-9])(?<from>[0-9]{1,2}(?:[.:]?[0-9]{2})?)\s*(?:[-\u2010-\u2015\u2212]|til)\s*(?<to>[0-9]{1,2}(?:[.:]?[0-9]{2})?)(?![0-9]|\s*år\b)
        """, RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Time();

    private sealed record Entry(string Row, string Day, string Title, string Time, ImmutableArray<string> More, string? Section)
    {
        /// <summary>Entries with the same key differ only in their days.</summary>
        public (string, string, string, string?) Key => (Title.ToLowerInvariant(), Time, string.Join('\t', More), Section);
    }
}
