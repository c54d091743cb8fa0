using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Rows;

/// <summary>Makes one text of all that a row says about days and times, in the order in which people say it.</summary>
internal static class RowScheduleText
{
    public static string ComposeText(ListedTable table, ListedRow row, DateOnly today)
    {
        string[] starts = [.. table.CellTextsWithMeaning(row, ListColumnMeaning.Starts)],
            ends = [.. table.CellTextsWithMeaning(row, ListColumnMeaning.Ends)];
        var whenTexts = DayAndTimeTexts(table, row).ToList();

        // "Fra" and "Til" can be about hours and about dates. With hours in another cell, "10.01" is a date.
        var hasHours = whenTexts.Exists(it => it.Any(char.IsDigit)) || starts.Length > 1;
        bool IsDate(string cell) => ParseDate(cell) is { } date && (!date.MayBeTime || hasHours);
        var hours = string.Join('–', starts.Concat(ends).Where(it => !IsDate(it) && IsNotDash(it)));
        var first = table
            .CellTextsWithMeaning(row, ListColumnMeaning.First)
            .Concat(starts.Where(IsDate))
            .Where(IsNotDash)
            .Select(it => $"fra {AppendDotToAmbiguousDate(it)}");
        var last = table
            .CellTextsWithMeaning(row, ListColumnMeaning.Last)
            .Concat(ends.Where(IsDate))
            .Where(IsNotDash)
            .Select(it => $"til {AppendDotToAmbiguousDate(it)}");
        var weeks = table
            .CellTextsWithMeaning(row, ListColumnMeaning.Weeks)
            .Where(IsNotDash)
            .Select(it => char.IsDigit(it[0]) ? $", uke {it}" : it);
        var text = string.Join(' ', [.. whenTexts, hours, .. weeks, .. first, .. last])
            .Replace("\n", ", ", StringComparison.Ordinal);
        text = ListTextSplitter.NormaliseCell(text).Replace(" ,", ",", StringComparison.Ordinal);
        return row.WeekdayFromHeading is { } day && LacksWeekday(text, today) ? $"{day} {text}".Trim() : text;
    }

    private static IEnumerable<string> DayAndTimeTexts(ListedTable table, ListedRow row)
    {
        string[] cells = [.. table.CellTextsWithMeaning(row, ListColumnMeaning.When).Where(IsNotDash)];
        var days = table
            .ColumnMeanings.Index()
            .Where(it => it.Item == ListColumnMeaning.Weekday && IsActiveWeekdayCell(row[it.Index]))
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
                && TimeOfDayParser.IsSingleTime(cells[index])
                && TimeOfDayParser.IsSingleTime(cells[index + 1]);
            yield return isPair ? $"{cells[index]}–{cells[++index]}" : cells[index];
        }
    }

    private static bool LacksWeekday(string text, DateOnly today) =>
        ParsedSchedule.Read(text, today).Question is { } question
        && (
            question.Kind == Unclear.NoDay
            || !text.Split([' ', ',', '.', '-', '–', '/'])
                .Any(it => WeekdayNames.ParseWeekdays(it.ToLowerInvariant()).Length > 0)
        );

    private static TypedDate? ParseDate(string cell)
    {
        var text = cell.ToLowerInvariant();
        return TypedDateParser.ReadDateAt(
            text,
            text.Split(' ') is [var day, _, ..] && WeekdayNames.ParseWeekday(day) is not null ? day.Length + 1 : 0
        );
    }

    /// <summary>With a dot after it, "10.01" cannot be taken for a time.</summary>
    private static string AppendDotToAmbiguousDate(string cell) =>
        ParseDate(cell) is { MayBeTime: true } date && date.Text == cell ? $"{cell}." : cell;

    private static bool IsNotDash(string cell) => cell is not ("-" or "–");

    private static bool IsActiveWeekdayCell(string cell) =>
        cell.Length > 0 && IsNotDash(cell) && cell.ToLowerInvariant() is not ("nei" or "stengt" or "☐");
}
