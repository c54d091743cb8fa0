using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Rows;

/// <summary>Makes one text of all that a row says about days and times, in the order in which people say it.</summary>
internal static class RowTimes
{
    public static string Of(ListedTable table, ListedRow row, DateOnly today)
    {
        string[] starts = [.. table.Texts(row, ListColumn.Starts)],
            ends = [.. table.Texts(row, ListColumn.Ends)];
        var whenTexts = WhenTexts(table, row).ToList();

        // "Fra" and "Til" can be about hours and about dates. With hours in another cell, "10.01" is a date.
        var hasHours = whenTexts.Exists(it => it.Any(char.IsDigit)) || starts.Length > 1;
        bool IsDate(string cell) => DateIn(cell) is { } date && (!date.MayBeTime || hasHours);
        var hours = string.Join('–', starts.Concat(ends).Where(it => !IsDate(it) && IsSaid(it)));
        var first = table
            .Texts(row, ListColumn.First)
            .Concat(starts.Where(IsDate))
            .Where(IsSaid)
            .Select(it => $"fra {AsDate(it)}");
        var last = table
            .Texts(row, ListColumn.Last)
            .Concat(ends.Where(IsDate))
            .Where(IsSaid)
            .Select(it => $"til {AsDate(it)}");
        var weeks = table
            .Texts(row, ListColumn.Weeks)
            .Where(IsSaid)
            .Select(it => char.IsDigit(it[0]) ? $", uke {it}" : it);
        var text = string.Join(' ', [.. whenTexts, hours, .. weeks, .. first, .. last])
            .Replace("\n", ", ", StringComparison.Ordinal);
        text = ListText.Tidy(text).Replace(" ,", ",", StringComparison.Ordinal);
        return row.Day is { } day && LacksDay(text, today) ? $"{day} {text}".Trim() : text;
    }

    private static IEnumerable<string> WhenTexts(ListedTable table, ListedRow row)
    {
        string[] cells = [.. table.Texts(row, ListColumn.When).Where(IsSaid)];
        var days = table
            .Columns.Index()
            .Where(it => it.Item == ListColumn.Weekday && IsOn(row[it.Index]))
            .Select(it =>
                $"{ListHeadings.DayOf(table.Headings[it.Index])}{(CellMarks.IsTick(row[it.Index]) ? "" : $" {row[it.Index]}")}"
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
                && ClockWords.IsOneTime(cells[index])
                && ClockWords.IsOneTime(cells[index + 1]);
            yield return isPair ? $"{cells[index]}–{cells[++index]}" : cells[index];
        }
    }

    private static bool LacksDay(string text, DateOnly today) =>
        WhenInWords.Read(text, today).Question is { } question
        && (
            question.Kind == Unclear.NoDay
            || !text.Split([' ', ',', '.', '-', '–', '/']).Any(it => DayWords.DaysOf(it.ToLowerInvariant()).Length > 0)
        );

    private static TypedDate? DateIn(string cell)
    {
        var text = cell.ToLowerInvariant();
        return DateWords.At(
            text,
            text.Split(' ') is [var day, _, ..] && DayWords.DayOf(day) is not null ? day.Length + 1 : 0
        );
    }

    /// <summary>With a dot after it, "10.01" cannot be taken for a time.</summary>
    private static string AsDate(string cell) =>
        DateIn(cell) is { MayBeTime: true } date && date.Text == cell ? $"{cell}." : cell;

    private static bool IsSaid(string cell) => cell is not ("-" or "–");

    private static bool IsOn(string cell) =>
        cell.Length > 0 && IsSaid(cell) && cell.ToLowerInvariant() is not ("nei" or "stengt" or "☐");
}
