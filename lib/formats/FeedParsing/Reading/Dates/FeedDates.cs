using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Sources.Reading.Dates;

/// <summary>
/// Reads the dates that .NET reads with Norwegian settings, which include RFC 822 and ISO 8601, and seconds since 1970.
/// A time without a zone is local time if the language is one of Norway's, and UTC otherwise. Many programs declare
/// every feed as English, so the configured language of the source counts, too.
/// </summary>
internal static partial class FeedDates
{
    /// <summary>Earlier dates are errors, such as a program's zero value.</summary>
    private static readonly DateTimeOffset first = new(1990, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>How far a date may be in the future, because clocks and zones can be wrong.</summary>
    private static readonly TimeSpan tolerance = TimeSpan.FromHours(26);

    private static readonly CultureInfo norwegian = CultureInfo.GetCultureInfo("nb-NO");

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
        if (text.Length is 9 or 10 && long.TryParse(text, NumberStyles.None, norwegian, out var seconds))
        {
            return new(DateTimeOffset.FromUnixTimeSeconds(seconds), IsDateOnly: false);
        }

        var plain = WeekdayPattern().Replace(text, "");
        plain = DecorationPattern().Replace(plain, "");
        plain = ClockWordPattern().Replace(plain, "$1:$2");
        plain = FeedTimeZones.WithNumericZone(plain);
        const DateTimeStyles Styles = DateTimeStyles.AllowWhiteSpaces | DateTimeStyles.AdjustToUniversal;
        if (!YearPattern().IsMatch(plain) || !DateTime.TryParse(plain, norwegian, Styles, out var time))
        {
            return null;
        }

        if (time.Year is < 1000 or > 9998)
        {
            return null;
        }

        // The digests of imported items contain the date in whole microseconds.
        time = time.AddTicks(-(time.Ticks % TimeSpan.TicksPerMicrosecond));
        var isLocal = time.Kind == DateTimeKind.Unspecified && FeedLanguages.IsLanguageOfNorway(language);
        var instant = isLocal ? Oslo.InstantOfLocalTime(time) : new DateTimeOffset(time, TimeSpan.Zero);
        return new(instant, IsDateOnly: !plain.Contains(':', StringComparison.Ordinal));
    }

    /// <summary>Sites send wrong weekdays, and ones in Nynorsk, for which .NET would refuse the date.</summary>
    [GeneratedRegex(
        @"^(\p{L}+\.?,|\p{L}+dag|(mon|tue|wed|thu|fri|sat|sun|man|tir|ons|tor|fre|lør|søn)\p{L}*\.?)\s+",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex WeekdayPattern();

    /// <summary>Drupal's dash before the time, the "t" of "Sept", and a zone's long name after its offset.</summary>
    [GeneratedRegex(@" -(?= )|(?<=\bSep)t\b| \(\w+ [\w ]+\)$|\[[\w/]+\]$")]
    private static partial Regex DecorationPattern();

    /// <summary>"kl. 12.44", as Norwegians write a time.</summary>
    [GeneratedRegex(@"\b(?:kl(?:okka|okken)?\.?|at)\s*(\d\d?)[.:](\d\d)", RegexOptions.IgnoreCase)]
    private static partial Regex ClockWordPattern();

    /// <summary>.NET would give a date without a year the current one.</summary>
    [GeneratedRegex(@"(?<![+\d-])\d{4}|^\d\d?[ ./-]+\w+[ ./-]+\d\d(?![:\d])|-\d{4} ")]
    private static partial Regex YearPattern();
}
