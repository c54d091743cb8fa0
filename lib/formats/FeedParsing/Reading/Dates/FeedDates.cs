using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Formats.FeedParsing.Reading.Dates;

/// <summary>
/// Reads ISO 8601, RFC 822, seconds since 1970, and dates in Norwegian, Sámi or English words.
/// A time without a zone is local time if the language is one of Norway's, and UTC otherwise. Many programs declare
/// every feed as English, so the configured language of the source counts, too.
/// </summary>
internal static partial class FeedDates
{
    /// <summary>Earlier dates are errors, such as a program's zero value.</summary>
    private static readonly DateTimeOffset first = new(1990, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>How far a date may be in the future, because clocks and zones can be wrong.</summary>
    private static readonly TimeSpan tolerance = TimeSpan.FromHours(26);

    /// <summary>The forms of ISO 8601 that <see cref="DateTime.TryParse(string, out DateTime)"/> does not read.</summary>
    private static readonly string[] compactForms = ["yyyyMMdd", "yyyyMMdd'T'HHmmssK"];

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
        if (ParseUnixTime(text) is { } instant)
        {
            return new(instant, IsDateOnly: false);
        }

        var standard = StandardFormPattern().IsMatch(text) ? ParseStandardForm(text, language) : null;
        return standard ?? ParseStandardForm(WordedDates.ToStandardForm(text) ?? "", language);
    }

    private static DateTimeOffset? ParseUnixTime(string text)
    {
        var isNumber = long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return text.Length switch
        {
            9 or 10 when isNumber => DateTimeOffset.FromUnixTimeSeconds(number),
            12 or 13 when isNumber => DateTimeOffset.FromUnixTimeMilliseconds(number),
            _ => null,
        };
    }

    private static FeedDate? ParseStandardForm(string text, string? language)
    {
        const DateTimeStyles Styles = DateTimeStyles.AllowWhiteSpaces | DateTimeStyles.AdjustToUniversal;
        var isRead =
            DateTime.TryParse(text, CultureInfo.InvariantCulture, Styles, out var parsed)
            || DateTime.TryParseExact(text, compactForms, CultureInfo.InvariantCulture, Styles, out parsed);
        if (!isRead || parsed.Year is < 1000 or > 9998)
        {
            return null;
        }

        // The digests of imported items contain the date in whole microseconds.
        var time = parsed.AddTicks(-(parsed.Ticks % TimeSpan.TicksPerMicrosecond));
        var isLocal = time.Kind == DateTimeKind.Unspecified && FeedLanguages.IsLanguageOfNorway(language);
        var instant = isLocal ? Oslo.InstantOfLocalTime(time) : new DateTimeOffset(time, TimeSpan.Zero);
        return new(instant, IsDateOnly: !text.AsSpan().ContainsAny(":T"));
    }

    /// <summary>ISO 8601 and RFC 822 with a time. .NET would also guess a missing year, and read "3.11" as March.</summary>
    [GeneratedRegex(@"^(\d{4}-\d\d|\d{8}|[A-Z][a-z]{2}, \d\d? [A-Z][a-z]{2} \d{4} \d\d:)")]
    private static partial Regex StandardFormPattern();
}
