using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Schedules;

/// <summary>
/// Reads a programme as people write it, or paste it from Word, Excel or an e-mail: <c>Kl. 10–11: Velkommen</c>,
/// <c>10:00 Velkommen</c>, and dates such as <c>Onsdag</c>, <c>28. april</c>, <c>28.4.</c> or <c>Dag 2</c>, on a line
/// of their own or before a time. Bullets and headings are skipped, and further columns follow the title.
/// </summary>
internal static partial class ProgrammeParser
{
    private const int LongestTitle = 300;

    /// <summary>More lines without a time are probably sessions, which must not be dropped unnoticed.</summary>
    private const int MostHeadingLines = 3;

    /// <summary>How the weekdays begin in all three languages, from Sunday on.</summary>
    private static readonly string[][] weekdays =
    [
        ["søn", "sun"],
        ["man", "mån", "mon"],
        ["tirs", "tys", "tue"],
        ["ons", "wed"],
        ["tors", "thu"],
        ["fre", "fri"],
        ["lør", "laur", "sat"],
    ];

    /// <summary>A session in local time.</summary>
    internal sealed record Session(DateTime Starts, DateTime Ends, string Title);

    /// <param name="starts">The start of the activity.</param>
    /// <param name="ends">Its end.</param>
    /// <param name="moved">
    /// By how much the activity moved since the text was written. Dates that were right before it move, too.
    /// </param>
    /// <returns>The sessions, and the first line that is none.</returns>
    public static (ImmutableArray<Session> Sessions, string? Wrong) Parse(
        string text,
        DateTime starts,
        DateTime ends,
        TimeSpan moved
    )
    {
        List<(DateTime Starts, DateTime? Ends, string Title)> sessions = [];
        var day = starts.Date;
        var lines = text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        List<string> headingLines = [];
        var hasNamedDay = false;
        string? dayHeading = null;
        foreach (var line in lines)
        {
            var (namedDay, rest) = ReadLeadingDay(DecorationPattern().Replace(line, ""), day, starts, ends, moved);

            // Text that is all that a day has is its programme, and no heading.
            if (namedDay is not null && dayHeading is not null)
            {
                return ([], dayHeading);
            }

            day = namedDay ?? day;
            hasNamedDay |= namedDay is not null;
            if (rest.Length == 0 || HeaderRowPattern().IsMatch(rest))
            {
                continue;
            }

            var mayBeHeading = sessions.Count == 0 || namedDay is not null;
            if (mayBeHeading && headingLines.Count < MostHeadingLines && !HasTime(rest))
            {
                headingLines.Add(line);
                dayHeading ??= hasNamedDay ? line : null;
                continue;
            }

            if (
                TimesAndTitlePattern().Match(rest) is not { Success: true } found
                || ParseTime(found, "from") is not { } from
                || (found.Groups["to"].Success && ParseTime(found, "to") is null)
                || JoinCells(found.Groups["title"].Value) is not { Length: > 0 and <= LongestTitle } title
            )
            {
                return ([], line);
            }

            var to = ParseTime(found, "to");
            var overnight = to < from ? TimeSpan.FromDays(1) : TimeSpan.Zero;
            sessions.Add((day + from, to is null ? null : day + to + overnight, title));
            headingLines.Clear();
            dayHeading = null;
        }

        // A heading without a session below it is a session that lacks its time.
        if (headingLines.Count > 0)
        {
            return ([], headingLines[0]);
        }

        // Without an end, a session lasts until the next one begins.
        return ([.. sessions.Select(it => new Session(it.Starts, it.Ends ?? EndOf(it.Starts), it.Title))], null);

        DateTime EndOf(DateTime from) =>
            sessions
                .Where(it => it.Starts > from && it.Starts.Date == from.Date)
                .Select(it => (DateTime?)it.Starts)
                .Min()
            ?? (ends.Date == from.Date && ends > from ? ends : from);
    }

    /// <summary>The day that a line begins with, or the first day of a range, and the rest of the line.</summary>
    private static (DateTime? Day, string Text) ReadLeadingDay(
        string line,
        DateTime current,
        DateTime starts,
        DateTime ends,
        TimeSpan moved
    )
    {
        DateTime? day = null;
        var isDated = false;

        // Twice for "Dag 1 – søndag 31. januar".
        while (
            LeadingDatePattern().Match(line) is { Success: true, Length: > 0 } date
            && ParseDay(date, day ?? current, starts, ends, moved) is { } on
        )
        {
            day = isDated ? day : on;
            isDated |= date.Groups["day"].Success;
            line = line[date.Length..].TrimStart('-', '–', '—', ' ');
        }

        return (day, line);
    }

    /// <summary>A line with a time is meant as a session, and must not be skipped as a heading.</summary>
    private static bool HasTime(string line) => BeginsOrHasTimePattern().IsMatch(DatesPattern().Replace(line, ""));

    private static string JoinCells(string row)
    {
        var cells = row.Split('\t', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(string.Join(", ", cells).Select(it => char.IsControl(it) ? ' ' : it)).Trim();
    }

    private static DateTime? ParseDay(Match date, DateTime current, DateTime starts, DateTime ends, TimeSpan moved)
    {
        if (date.Groups["number"] is { Success: true, Value: var number })
        {
            return starts.Date.AddDays(int.Parse(number, CultureInfo.InvariantCulture) - 1);
        }

        if (date.Groups["day"] is { Success: true, Value: var digits })
        {
            var month = date.Groups["name"] is { Success: true, Value: var name }
                ? NorwegianDates.ParseMonthName(name)
                : int.Parse(date.Groups["month"].Value, CultureInfo.InvariantCulture);
            var day = int.Parse(digits, CultureInfo.InvariantCulture);
            DateTime[] possible =
            [
                .. from year in new[] { starts.Year, starts.Year + 1, starts.Year - 1 }
                where day >= 1 && day <= DateTime.DaysInMonth(year, month)
                select new DateTime(year, month, day),
            ];
            return possible
                .SelectMany(it => new[] { it, it + moved })
                .Select(it => (DateTime?)it)
                .FirstOrDefault(it => it >= starts.Date && it <= ends.Date)
                ?? possible.OrderBy(it => (it - current).Duration()).Select(it => (DateTime?)it).FirstOrDefault();
        }

        var weekday = Array.FindIndex(weekdays, names =>
            names.Any(it => date.Groups["weekday"].Value.StartsWith(it, StringComparison.OrdinalIgnoreCase))
        );
        return current.AddDays(((weekday - (int)current.DayOfWeek) + 7) % 7);
    }

    private static TimeSpan? ParseTime(Match found, string groupName)
    {
        if (found.Groups[groupName] is not { Success: true, Value: var typed })
        {
            return null;
        }

        var digits = string.Concat(typed.Where(char.IsAsciiDigit));
        var (hours, minutes) = digits.Length <= 2 ? (digits, "0") : (digits[..^2], digits[^2..]);
        TimeSpan clock = new(
            int.Parse(hours, CultureInfo.InvariantCulture),
            int.Parse(minutes, CultureInfo.InvariantCulture),
            0
        );
        return clock <= TimeSpan.FromDays(1) ? clock : null;
    }

    private const string NorwegianMonth =
        "januar|februar|mars|april|mai|juni|juli|august|september|oktober|november|desember";

    /// <summary><c>10.30</c> is a time. As a date it needs a point at its end, or a time after it.</summary>
    private const string NorwegianDate =
        $@"(?<day>\d{{1,2}})\.\s*(?:(?<name>{NorwegianMonth})\b"
        + @"|(?<month>0?[1-9]|1[0-2])(?:\.(?:20)?\d\d(?![\d.:]\d)\b|\.(?!\d)|(?=\s+(?:kl\.?\s*)?\d{1,2}(?:[.:]\d{2})?\s*[-–—])))";

    private const string EnglishDate =
        @"(?<day>\d{1,2})(?:st|nd|rd|th)?\s+"
        + @"(?<name>january|february|march|april|may|june|july|august|september|october|november|december)\b";

    /// <summary>As spreadsheets write it: <c>2027-02-10</c> or <c>10/02/2027</c>.</summary>
    private const string NumericDate =
        @"20\d\d-(?<month>0[1-9]|1[0-2])-(?<day>\d\d)\b|(?<day>\d{1,2})/(?<month>0?[1-9]|1[0-2])(?:/(?:20)?\d\d)?\b";

    private const string DayAndMonth = $"(?:{NorwegianDate}|{EnglishDate}|{NumericDate})";

    /// <summary>A bullet, a list's number before a time, and the word "Program" with its year.</summary>
    [GeneratedRegex(
        @"^(?:[-*•·◦▪‣–—#\uF0B7\uF0A7]+\s*|o\t|\d{1,2}[.)]\s+(?=(?:kl\.?\s*)?\d{1,2}[.:]\d\d\b(?!\.)))?(?:program(?:me)?\b(?:\s+for\b)?[\s:]*(?:20\d\d(?:[-–/](?:20)?\d\d)?(?!\S)\s*)?)?",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex DecorationPattern();

    /// <summary>Dates that cannot be times: <c>12.10.2027</c>, <c>12.–13. oktober</c> or <c>12.10.–13.10.</c></summary>
    [GeneratedRegex(
        @"\b(?=\d)(?<!\bkl(?:okk[ae]n?|\.)?\s*)(?:\d{1,2}\.?(?:\d{1,2}\.)?\s*[-–—]\s*)?\d{1,2}\."
            + $@"(?:\s*(?:{NorwegianMonth})\b|(?:0?[1-9]|1[0-2])\.(?:(?:20)?\d\d\b(?![.:]\d)|(?!\d)))",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex DatesPattern();

    /// <summary>A number at the beginning, except as in "10-årsjubileum" or "3. samling", or a time anywhere.</summary>
    [GeneratedRegex(
        @"^\d+(?!\d|-\p{L}|(?-i:\. samling))|\d[.:]\d\d|\bkl(?:okk[ae]n?|\.)?\s*\d",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex BeginsOrHasTimePattern();

    /// <summary>The first row of a table, such as "Tid, Tema, Ved".</summary>
    [GeneratedRegex(
        @"^(?:tid(?:spunkt)?|klokke(?:slett)?|kl\.?|når|fr[aå]|start|dato|time|from|date)\s*\t\D*$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex HeaderRowPattern();

    /// <summary>A date at the beginning of a line.</summary>
    [GeneratedRegex(
        @"^(?:da[gy]\s+(?<number>[1-9]\d?)\b|(?<weekday>(?:man|mån|tirs|tys|ons|tors|fre|lør|laur|søn|sun)dag"
            + @"|(?:mon|tues|wednes|thurs|fri|satur|sun)day)\b(?:,?\s+(?:den\s+)?"
            + DayAndMonth
            + ")?|"
            + DayAndMonth
            + @")(?:\s*20\d\d\b(?!\s*[-–—]))?[\s:,]*",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex LeadingDatePattern();

    /// <summary>
    /// A time or two, and the title. A single time needs minutes or "kl.", because a title can begin with a number.
    /// </summary>
    [GeneratedRegex(
        @"^(?:ca\.?\s*)?(?:(?:kl\.?|klokk[ae]n?)\s*)?(?:(?<from>\d{1,2}(?:[.:]?[0-5]\d)?)(?:\s*(?:[-–—]|\b(?:til|to)\b)\s*(?:kl\.?\s*)?(?<to>\d{1,2}(?:[.:]?[0-5]\d)?)|\s+(?<to>\d{1,2}[.:][0-5]\d))|(?<from>\d{1,2}[.:][0-5]\d)|(?<=kl\.?\s*)(?<from>\d{1,2}))(?:\s*[:;,–-]\s*|\.\s+(?=\p{L})|\s+)(?<title>.*\p{L}.*)$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex TimesAndTitlePattern();
}
