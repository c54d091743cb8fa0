using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Schedules;

/// <summary>
/// Reads a programme as people write it, or paste it from Word, Excel or an e-mail: <c>Kl. 10–11: Velkommen</c>,
/// <c>10:00 Velkommen</c>, and dates such as <c>Onsdag</c>, <c>28. april</c>, <c>28.4.</c> or <c>Dag 2</c>, on a line
/// of their own or before a time. Further columns, and lines without a time, follow the title above them.
/// </summary>
/// <remarks>
/// It skips only what says nothing new: bullets, "Program", dates, a header row and the activity's title. It also skips
/// a first line such as "Program for temadagen", and the page says so.
/// </remarks>
internal static partial class ProgrammeParser
{
    private const int MaxTitleLength = 300;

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
    /// <param name="moved">
    /// By how much the activity moved since the text was written. Dates that were right before it move, too.
    /// </param>
    /// <param name="activityTitle">The title of the activity, which a pasted programme often begins with.</param>
    /// <returns>The sessions, or the first line that has no place among them.</returns>
    public static (ImmutableArray<Session> Sessions, string? Wrong) Parse(
        string text,
        DateTime starts,
        DateTime ends,
        TimeSpan moved,
        string activityTitle = ""
    )
    {
        List<(DateTime Starts, DateTime? Ends, string Title)> sessions = [];
        var day = starts.Date;
        var lines = text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var dayHasSession = false;
        string? joinedLine = null;
        foreach (var (index, line) in lines.Index())
        {
            var undecorated = DecorationPattern().Replace(line, "");
            var content = dayHasSession ? undecorated : RemoveActivityTitle(undecorated, activityTitle, starts);
            var (namedDay, rest) = ReadLeadingDay(content, day, starts, ends, moved);
            day = namedDay ?? day;
            dayHasSession &= namedDay is null;
            var isPeriod = sessions.Count == 0 && IsOnlyDates(rest, starts);
            if (rest.Length == 0 || isPeriod || HeaderRowPattern().IsMatch(rest))
            {
                continue;
            }

            if (ReadSession(rest, day) is { } session)
            {
                // If the clock goes back after it, it was the heading of another day or track, such as "Spor B".
                if (dayHasSession && joinedLine is not null && session.Starts < sessions[^1].Starts)
                {
                    return ([], joinedLine);
                }

                sessions.Add(session);
                joinedLine = null;
                dayHasSession = true;
            }
            else if (dayHasSession && !HasTimeOrDate(rest))
            {
                sessions[^1] = sessions[^1] with { Title = AppendToTitle(sessions[^1].Title, line) };
                joinedLine = line;
            }
            else if (index == 0 && BeginsWithHeading(line))
            {
                day = FindDayWithin(line, starts, ends, moved) ?? day;
                continue;
            }
            else
            {
                return ([], line);
            }

            if (sessions[^1].Title.Length > MaxTitleLength)
            {
                return ([], line);
            }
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

    /// <summary>True if the first line begins with the word "Program" and has no time.</summary>
    public static bool BeginsWithHeading(string text)
    {
        var line = text.TrimStart().Split('\n')[0];
        var withoutDates = DatesPattern().Replace(line, "");
        var hasTime = BeginsOrHasTimePattern().IsMatch(withoutDates) || HoursPattern().IsMatch(withoutDates);
        return HeadingPattern().IsMatch(line) && !hasTime;
    }

    /// <summary>The day that a heading names, as in "Program for temadagen onsdag"; null for none or a range.</summary>
    private static DateTime? FindDayWithin(string heading, DateTime starts, DateTime ends, TimeSpan moved)
    {
        var words = heading.Split(' ', MaxTitleLength);
        var days = words.Select(
            (_, index) => ReadLeadingDay(string.Join(' ', words[index..]), starts.Date, starts, ends, moved).Day
        );
        return DayRangePattern().IsMatch(heading) ? null : days.FirstOrDefault(it => it is not null);
    }

    private static (DateTime Starts, DateTime? Ends, string Title)? ReadSession(string line, DateTime day)
    {
        var match = TimesAndTitlePattern().Match(line);
        var to = ParseTime(match, "to");
        if (ParseTime(match, "from") is not { } from || (match.Groups["to"].Success && to is null))
        {
            return null;
        }

        // A later hour is the end in "11.30 - 12 lunsj", but can be a count in "11.30 - 12 tips".
        var bareHour = BareHourPattern().Match(line, match.Groups["title"].Index);
        if (to is null && ParseTime(bareHour, "to") is { } hour && hour > from)
        {
            var title = JoinCells(bareHour.Groups["title"].Value);
            return bareHour.Groups["meal"].Success ? (day + from, day + hour, title) : null;
        }

        var overnight = to < from ? TimeSpan.FromDays(1) : TimeSpan.Zero;
        return (day + from, day + to + overnight, JoinCells(match.Groups["title"].Value));
    }

    private static string AppendToTitle(string title, string line)
    {
        var addition = JoinCells(BulletPattern().Replace(line, ""));
        var hasPunctuation = title is [.., ',' or ':' or ';' or '.' or '!' or '?'] || addition.StartsWith('(');
        return hasPunctuation ? $"{title} {addition}" : $"{title}, {addition}";
    }

    /// <summary>The date of a line that has only the title and a date, or nothing. Other lines stay whole.</summary>
    private static string RemoveActivityTitle(string line, string activityTitle, DateTime starts)
    {
        var title = DecorationPattern().Replace(activityTitle, "");
        if (title.Length == 0 || !line.StartsWith(title, StringComparison.OrdinalIgnoreCase))
        {
            return line;
        }

        var rest = DecorationPattern().Replace(line[title.Length..].TrimStart(' ', '\t', ',', ':'), "");
        return IsOnlyDates(LeadingDatePattern().Replace(rest, ""), starts) ? rest : line;
    }

    /// <summary>True for "27.–28. april 2027". Another number than the activity's year can be a time.</summary>
    private static bool IsOnlyDates(string line, DateTime starts)
    {
        var year = starts.Year.ToString(CultureInfo.InvariantCulture);
        var rest = DatesPattern().Replace(line, "").Replace(year, "", StringComparison.Ordinal);
        return rest.All(it => char.IsWhiteSpace(it) || char.IsPunctuation(it));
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

    /// <summary>Such a line is meant as a session or a new day, and must not join the title above it.</summary>
    private static bool HasTimeOrDate(string line) =>
        BeginsOrHasTimePattern().IsMatch(line) || DatesPattern().IsMatch(line) || DayInWordsPattern().IsMatch(line);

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

    private static TimeSpan? ParseTime(Match match, string groupName)
    {
        if (match.Groups[groupName] is not { Success: true, Value: var typed })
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

    private const string Bullet = @"[-*•·◦▪‣–—#\uF0B7\uF0A7]+\s*|o\t";

    /// <summary>As spreadsheets add them to a time. Atomic, so that they never become the start of the title.</summary>
    private const string Seconds = @"(?>(?:(?<=:\d\d):[0-5]\d\b|(?<=\.\d\d)\.00\b)?)";

    /// <summary>In either case, but "Min" is a pronoun in "Min historie".</summary>
    private const string Unit = @"(?i:(?!(?-i:Min) (?!\w*pause|break))min|minut\w+|timers?|timars?|km)\b";

    /// <summary>
    /// A dash and a number that begins the title: one with a unit, or one without minutes after a start that has them,
    /// as in "13.00 - 3 korte innlegg". Before a capital letter it is the end, as in "10.30 - 12 Foredrag".
    /// </summary>
    private const string NumberOfTitle =
        $@"(?-i:\s*[-–—]\s*\d{{1,3}} ?{Unit}" + @"|(?<=[.:]\d\d)\s+[-–—]\s+\d{1,3}(?:\.? |-)\p{Ll})";

    /// <summary>A number without a unit, between a dash and the rest of the title.</summary>
    [GeneratedRegex(
        $@"\G(?<=[-–—]\s+)(?<to>[0-9][0-9]?) (?!{Unit})"
            + @"(?<title>(?<meal>(?:fr[ou]kost|lunsj|middag|kveldsmat|kaff[ei]|breakfast|lunch|dinner|coffee)\b)?.*)",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex BareHourPattern();

    /// <summary>A line that begins like "Andre dag" or "Dag to".</summary>
    [GeneratedRegex(
        @"^\W*(?:(?:den |the )?(?:f[øy]rste|andre|annen|tredje|fjerde|femte|sjette|sjuende|neste|siste"
            + @"|first|second|third|fourth|fifth|sixth|seventh|next|last|final)\s+(?:(?:kurs)?dag(?:en)?|day)"
            + @"|da[gy]\s+(?:[eé]i?n|to|tre|fire|fem|seks|sju|syv|one|two|three|four|five|six|seven))\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex DayInWordsPattern();

    [GeneratedRegex(@"^\W*program(?:met?)?\b", RegexOptions.IgnoreCase)]
    private static partial Regex HeadingPattern();

    /// <summary>"10–14" and "1000-1400", but not the years "2026–2027".</summary>
    [GeneratedRegex(@"\b\d\d?(?:[03]0|[14]5)?\s*(?:[-–—]|til|to)\s*\d\d?(?:[03]0|[14]5)?\b")]
    private static partial Regex HoursPattern();

    [GeneratedRegex(@"\d\.?\s*(?:[-–—]|og|til|and|to)\s*\d")]
    private static partial Regex DayRangePattern();

    [GeneratedRegex($"^(?:{Bullet})")]
    private static partial Regex BulletPattern();

    /// <summary>A bullet, a list's number before a time, and the word "Program" with its year.</summary>
    [GeneratedRegex(
        $"^(?:{Bullet}|"
            + @"\d{1,2}[.)]\s+(?=(?:kl\.?\s*)?\d{1,2}[.:]\d\d\b(?!\.)))?"
            + @"(?:program(?:me)?\b(?:\s+for\b)?[\s:]*(?:20\d\d(?:[-–/](?:20)?\d\d)?(?!\S)\s*)?)?",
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

    /// <summary>The first row of a table, such as "Tid, Tema, Ved", but not "Start, ved stasjonen".</summary>
    [GeneratedRegex(
        @"^(?:tid(?:spunkt)?|klokke(?:slett)?|kl\.?|når|fr[aå]|start|dato|time|from|date):?\s*\t\s*"
            + @"(?:tid\w*|klokke\w*|kl|fr[aå]|til|start|slutt|dag|tema|emne|tittel|innh[oa]ld|program\w*"
            + @"|aktivitet\w*|post|punkt|sak|(?:hva|kva)(?: skjer)?|hvem|kven|sted|stad"
            + @"|time|from|to|end|topic|title|session|activity|what)"
            + @"[.:?]?(?: *[\t/]\D*)?$",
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
        @"^(?:ca\.?\s*)?(?:(?:kl\.?|klokk[ae]n?)\s*)?"
            + $@"(?:(?<from>\d\d?(?:[.:]?[0-5]\d)?){Seconds}(?!{NumberOfTitle})"
            + @"(?:\s*(?:[-–—]|\b(?:til|to)\b)\s*(?:kl\.?\s*)?(?<to>\d\d?(?:[.:]?[0-5]\d)?)|\s+(?<to>\d\d?[.:][0-5]\d))"
            + @"|(?<from>\d\d?[.:][0-5]\d)|(?<=kl\.?\s*)(?<from>\d\d?))"
            + Seconds
            + @"(?:\s*[:;,–—-]\s*|\.\s+(?=\p{L})|\s+)(?<title>.*\p{L}.*)$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex TimesAndTitlePattern();
}
