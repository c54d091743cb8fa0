using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Rows;

/// <summary>Makes one text of all that a row says about days and times, in the order in which people say it.</summary>
internal static class RowTimes
{
    public static string ComposeText(ListedTable table, ListedRow row, DateOnly today)
    {
        string[] starts = [.. table.TextsInColumns(row, ListColumn.Starts)],
            ends = [.. table.TextsInColumns(row, ListColumn.Ends)];
        var whenTexts = DayAndTimeTexts(table, row).ToList();

        // "Fra" and "Til" can be about hours and about dates. With hours in another cell, "10.01" is a date.
        var hasHours = whenTexts.Exists(it => it.Any(char.IsDigit)) || starts.Length > 1;
        bool IsDate(string cell) => ParseDate(cell) is { } date && (!date.MayBeTime || hasHours);
        var hours = string.Join('–', starts.Concat(ends).Where(it => !IsDate(it) && IsNotDash(it)));
        var first = table
            .TextsInColumns(row, ListColumn.First)
            .Concat(starts.Where(IsDate))
            .Where(IsNotDash)
            .Select(it => $"fra {MarkAsDate(it)}");
        var last = table
            .TextsInColumns(row, ListColumn.Last)
            .Concat(ends.Where(IsDate))
            .Where(IsNotDash)
            .Select(it => $"til {MarkAsDate(it)}");
        var weeks = table
            .TextsInColumns(row, ListColumn.Weeks)
            .Where(IsNotDash)
            .Select(it => char.IsDigit(it[0]) ? $", uke {it}" : it);
        var text = string.Join(' ', [.. whenTexts, hours, .. weeks, .. first, .. last])
            .Replace("\n", ", ", StringComparison.Ordinal);
        text = ListText.NormaliseCell(text).Replace(" ,", ",", StringComparison.Ordinal);
        return row.DayAbove is { } day && LacksWeekday(text, today) ? $"{day} {text}".Trim() : text;
    }

    private static IEnumerable<string> DayAndTimeTexts(ListedTable table, ListedRow row)
    {
        string[] cells = [.. table.TextsInColumns(row, ListColumn.When).Where(IsNotDash)];
        var days = table
            .ColumnMeanings.Index()
            .Where(it => it.Item == ListColumn.Weekday && IsOpenDayCell(row[it.Index]))
            .Select(it =>
                $"{ListHeadings.WeekdayTextOf(table.Headings[it.Index])}{(CellMarks.IsTick(row[it.Index]) ? "" : $" {row[it.Index]}")}"
            );
        if (string.Join(", ", days) is { Length: > 0 } named)
        {
            yield return named;
        }

        for (var index = 0; index < cells.Length; index++)
        {
            // The start and the end in two columns under one heading.
            var isPair =
                index + 1 < cells.Length
                && ClockWords.IsSingleTime(cells[index])
                && ClockWords.IsSingleTime(cells[index + 1]);
            yield return isPair ? $"{cells[index]}–{cells[++index]}" : cells[index];
        }
    }

    private static bool LacksWeekday(string text, DateOnly today) =>
        ParsedSchedule.Read(text, today).Question is { } question
        && (
            question.Kind == Unclear.NoDay
            || !text.Split([' ', ',', '.', '-', '–', '/'])
                .Any(it => DayWords.ParseWeekdays(it.ToLowerInvariant()).Length > 0)
        );

    private static TypedDate? ParseDate(string cell)
    {
        var text = cell.ToLowerInvariant();
        return DateWords.ReadDateAt(
            text,
            text.Split(' ') is [var day, _, ..] && DayWords.ParseWeekday(day) is not null ? day.Length + 1 : 0
        );
    }

    /// <summary>With a dot after it, "10.01" cannot be taken for a time.</summary>
    private static string MarkAsDate(string cell) =>
        ParseDate(cell) is { MayBeTime: true } date && date.Text == cell ? $"{cell}." : cell;

    private static bool IsNotDash(string cell) => cell is not ("-" or "–");

    private static bool IsOpenDayCell(string cell) =>
        cell.Length > 0 && IsNotDash(cell) && cell.ToLowerInvariant() is not ("nei" or "stengt" or "☐");
}
