using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Sources.Reading.Dates;

/// <summary>
/// Parses dates in all common forms: RFC 822 with its obsolete zones and two-digit years, ISO 8601, seconds since 1970,
/// and free forms in Norwegian and English. A wrong weekday is ignored. A time without a zone is local time if the
/// language is one of Norway's, and UTC otherwise. Many programs declare every feed as English, so the configured
/// language of the source counts, too.
/// </summary>
internal static partial class FeedDates
{
    /// <summary>Earlier dates are errors, such as a program's zero value.</summary>
    private static readonly DateTimeOffset first = new(1990, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>How far a date may be in the future, because clocks and zones can be wrong.</summary>
    private static readonly TimeSpan tolerance = TimeSpan.FromHours(26);

    private const int MaxTextLength = 200;

    /// <summary>The date; null if it is missing or implausible. The latter is recorded as a flaw.</summary>
    public static FeedDate? ParseDateOrAddFlaw(string? text, string? language, FeedParseContext context)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        if (
            text.Length > MaxTextLength
            || Parse(text.Trim(), FeedLanguages.IsLanguageOfNorway(context.Language) ? context.Language : language)
                is not { } date
        )
        {
            context.Flaws.Add(FlawCodes.DateUnreadable, "A date in the feed is invalid; the item gets none.");
            return null;
        }

        if (date.Instant < first)
        {
            context.Flaws.Add(FlawCodes.DateTooOld, "A date in the feed is implausibly old; the item gets none.");
            return null;
        }

        if (date.Instant > context.Now + tolerance)
        {
            context.Flaws.Add(FlawCodes.DateInTheFuture, "A date in the feed is in the future; the item gets none.");
            return null;
        }

        return date;
    }

    /// <summary>Parses a date without checking its plausibility; null if it is not one.</summary>
    public static FeedDate? Parse(string text, string? language)
    {
        text = WithoutComments(text);
        return ParseUnixTime(text) ?? ParseIso8601(text, language) ?? ParseFreeForm(text, language);
    }

    /// <summary>
    /// Removes comments in brackets (RFC 822, 3.1.4). A zone in one is used if the date has no other.
    /// </summary>
    private static string WithoutComments(string text)
    {
        var zone = "";
        for (var match = CommentPattern().Match(text); match.Success; match = CommentPattern().Match(text))
        {
            zone = FeedTimeZones.UtcOffsetOf(match.Groups[1].Value) is null ? zone : match.Groups[1].Value;
            text = $"{text[..match.Index]} {text[(match.Index + match.Length)..]}";
        }

        text = text.Trim();
        return zone.Length > 0 && TrailingTimePattern().IsMatch(text) ? $"{text} {zone}" : text;
    }

    private static FeedDate? ParseUnixTime(string text)
    {
        if (
            !DigitsPattern().IsMatch(text)
            || !long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        )
        {
            return null;
        }

        return text.Length switch
        {
            9 or 10 => new(DateTimeOffset.FromUnixTimeSeconds(number), false),
            12 or 13 => new(DateTimeOffset.FromUnixTimeMilliseconds(number), false),
            _ => null,
        };
    }

    private static FeedDate? ParseIso8601(string text, string? language)
    {
        var match = IsoDatePattern().Match(text);
        if (!match.Success)
        {
            return null;
        }

        return CreateDate(
            ParseGroupNumber(match, "year"),
            ParseGroupNumber(match, "month") ?? 1,
            ParseGroupNumber(match, "day") ?? 1,
            ParsedTime.Of(match),
            match.Groups["zone"].Value,
            language
        );
    }

    /// <summary>
    /// Parses day and month by name or number, a year, and an optional time, with either the day or the month first.
    /// </summary>
    private static FeedDate? ParseFreeForm(string text, string? language)
    {
        var clock = TimePattern().Match(text);
        var zone = clock.Success ? LeadingZone(text[(clock.Index + clock.Length)..]) : "";
        var rest = clock.Success ? $"{text[..clock.Index]} {text[(clock.Index + clock.Length + zone.Length)..]}" : text;
        if (ParseDateWithMonthName(rest) is { } named)
        {
            return CreateDate(
                named.Year,
                named.Month,
                named.Day,
                clock.Success ? ParsedTime.Of(clock) : null,
                zone.Length > 0 ? zone : LeadingZone(named.After),
                language
            );
        }

        var numbers = NumericDatePattern().Match(rest);
        if (!numbers.Success)
        {
            return null;
        }

        return CreateDate(
            ParseYear(numbers.Groups["year"].Value),
            ParseGroupNumber(numbers, "month"),
            ParseGroupNumber(numbers, "day"),
            clock.Success ? ParsedTime.Of(clock) : null,
            zone,
            language
        );
    }

    private static (int Year, int Month, int Day, string After)? ParseDateWithMonthName(string text)
    {
        foreach (Match match in MonthNameDatePattern().Matches(text))
        {
            if (
                MonthNames.MonthNumberOf(match.Groups["month"].Value) is { } month
                && int.TryParse(match.Groups["day"].Value, CultureInfo.InvariantCulture, out var day)
                && ParseYear(match.Groups["year"].Value) is { } year
            )
            {
                return (year, month, day, text[(match.Index + match.Length)..]);
            }
        }

        return null;
    }

    /// <summary>
    /// The zone at the beginning of a text, with preceding blanks; empty if another word begins there, such as a month.
    /// </summary>
    private static string LeadingZone(string text) =>
        ZonePattern().Match(text) is { Success: true, Value: var zone } && FeedTimeZones.IsKnown(zone) ? zone : "";

    private static FeedDate? CreateDate(
        int? year,
        int? month,
        int? day,
        ParsedTime? time,
        string zone,
        string? language
    )
    {
        if (
            year is not (>= 1000 and <= 9998)
            || month is not (>= 1 and <= 12)
            || day is not >= 1
            || day > DateTime.DaysInMonth(year.Value, month.Value)
        )
        {
            return null;
        }

        DateTime local = new(year.Value, month.Value, day.Value, 0, 0, 0, DateTimeKind.Unspecified);
        if (time is { IsValid: false })
        {
            return null;
        }

        local += time?.SinceMidnight ?? TimeSpan.Zero;
        if (FeedTimeZones.UtcOffsetOf(zone, local) is { } offset)
        {
            return new(new DateTimeOffset(local - offset, TimeSpan.Zero), time is null);
        }

        if (FeedLanguages.IsLanguageOfNorway(language))
        {
            return new(Oslo.InstantOfLocalTime(local), time is null);
        }

        return new(new DateTimeOffset(local, TimeSpan.Zero), time is null);
    }

    private static int? ParseGroupNumber(Match match, string group) =>
        match.Groups[group] is { Success: true, Value: var digits }
            ? int.Parse(digits, CultureInfo.InvariantCulture)
            : null;

    /// <summary>
    /// Two digits up to 49 belong to this century; three digits are counted from 1900 (RFC 2822, 4.3).
    /// </summary>
    private static int? ParseYear(string digits)
    {
        if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var year))
        {
            return null;
        }

        return digits.Length switch
        {
            2 => year < 50 ? 2000 + year : 1900 + year,
            3 => 1900 + year,
            4 => year,
            _ => null,
        };
    }

    /// <summary>A time of day. The second may be 60, for leap seconds.</summary>
    private sealed record ParsedTime(int Hour, int Minute, int Second, TimeSpan FractionOfSecond)
    {
        public bool IsValid =>
            Hour is >= 0 and <= 24
            && Minute is >= 0 and < 60
            && Second is >= 0 and <= 60
            && (Hour < 24 || (Minute == 0 && Second == 0));

        public TimeSpan SinceMidnight => new TimeSpan(Hour, Minute, Math.Min(Second, 59)) + FractionOfSecond;

        public static ParsedTime? Of(Match match)
        {
            if (ParseGroupNumber(match, "hour") is not { } hour)
            {
                return null;
            }

            var fraction = match.Groups["fraction"].Value;
            var half = match.Groups["half"].Value.ToLowerInvariant();
            return new(
                half.Replace(".", "", StringComparison.Ordinal) switch
                {
                    "pm" when hour < 12 => hour + 12,
                    "am" when hour == 12 => 0,
                    _ => hour,
                },
                ParseGroupNumber(match, "minute") ?? 0,
                ParseGroupNumber(match, "second") ?? 0,
                fraction.Length == 0
                    ? TimeSpan.Zero
                    : TimeSpan.FromMicroseconds(
                        long.Parse(fraction.PadRight(6, '0')[..6], CultureInfo.InvariantCulture)
                    )
            );
        }
    }

    [GeneratedRegex(@"^\d{9,13}$")]
    private static partial Regex DigitsPattern();

    [GeneratedRegex(
        @"^(?<year>\d{4})(?:-?(?<month>\d\d)(?:-?(?<day>\d\d))?)?(?:[T\s]+(?<hour>\d\d)(?::?(?<minute>\d\d)(?::?(?<second>\d\d)(?:[.,](?<fraction>\d{1,12}))?)?)?\s*(?<zone>(?:UTC|GMT)?[+-]\d{1,2}(?::?\d\d)?|[A-Za-z]{1,5}|[A-Za-z]+/[A-Za-z_/]+)?(?:\[[^\]]{1,40}\]|\s+[A-Z]{2,5})?)?$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex IsoDatePattern();

    [GeneratedRegex(
        @"(?:\bkl(?:okka|okken)?\.?\s*|\bat\s+)?\b(?<hour>\d{1,2})(?::|(?<=\bkl\.?\s*\d{1,2})\.)(?<minute>\d\d)(?:[:.](?<second>\d\d)(?:[.,](?<fraction>\d{1,12}))?)?(?:\s*(?<half>[AaPp]\.?[Mm]\b\.?))?",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex TimePattern();

    [GeneratedRegex(
        @"(?<!\d)(?<day>\d{1,2})(?:st|nd|rd|th)?[.\s-]+(?<month>\p{L}{3,})\.?,?[\s-]+(?<year>\d{4}|\d{2,3})(?!\d)|(?<month>\p{L}{3,})\.?\s+(?<day>\d{1,2})(?:st|nd|rd|th)?,?\s+(?<year>\d{4})(?!\d)",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex MonthNameDatePattern();

    [GeneratedRegex(
        @"(?<!\d)(?<day>\d{1,2})[./](?<month>\d{1,2})[./](?<year>\d{4}|\d{2})(?!\d)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex NumericDatePattern();

    [GeneratedRegex(
        @"^\s*(?:(?:UTC|GMT|UT|Z)?\s?[+-]\d{1,2}(?::?\d\d)?(?!\d)|[A-Za-z]+/[A-Za-z_/]+|[A-Za-z]{1,5}\b)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex ZonePattern();

    [GeneratedRegex(@"\(((?:[^()\\]|\\.)*)\)")]
    private static partial Regex CommentPattern();

    [GeneratedRegex(@"\d:\d\d$")]
    private static partial Regex TrailingTimePattern();
}
