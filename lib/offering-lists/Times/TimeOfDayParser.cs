using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>Times of day as people write them. An end that is not after the start is on the next day.</summary>
internal static partial class TimeOfDayParser
{
    private const int Noon = 12;

    /// <summary>Before this hour, nobody knows whether "6–8" is in the morning.</summary>
    private const int FirstClearHour = 8;

    /// <summary>
    /// What goes on overnight begins at this hour or later, and ends by the other. Otherwise, it is more likely a slip.
    /// </summary>
    private const int Evening = 17,
        Morning = 9;

    /// <summary>Reads the times at a position of a text in lower case. The length is 0 if there are none.</summary>
    /// <param name="at">The position.</param>
    /// <param name="isLate">True if the text says afternoon or evening.</param>
    public static (int Length, TimeOfDay? Time, RowQuestion? Question) ReadTimesAt(string text, int at, bool isLate)
    {
        if (TruncatedMinutesPattern().Match(text, at) is { Success: true } cut)
        {
            return (cut.Length, null, new(Unclear.UnknownWord, cut.Value));
        }

        var match = TimeRangePattern().Match(text, at);
        if (!match.Success)
        {
            return SingleTimePattern().Match(text, at) is { Success: true } one
                ? (one.Length, null, new(Unclear.NoEnd, one.Value.Trim()))
                : default;
        }

        if (
            (ParseClockTime(match, 1), ParseClockTime(match, 2))
            is not
            (({ } from, var isSure), ({ } to, var isEndSure))
        )
        {
            return (match.Length, null, new(Unclear.UnknownWord, match.Value.Trim()));
        }

        var isOnlyEndMarkedPm = match.Groups["a2"].Value.StartsWith('p') && !match.Groups["a1"].Success;
        if (isOnlyEndMarkedPm && from.Hour < Noon && from.AddHours(Noon) < to)
        {
            from = from.AddHours(Noon); // "6-8 pm"
        }

        var question =
            match.Groups["next"].Success && to <= from
                ? null
                : QuestionAboutAmbiguousHours(from, to, isSure, isEndSure, isLate);
        return (match.Length, new(from, to), question);
    }

    /// <summary>True for one time of day, as it stands in a column for the start or the end.</summary>
    public static bool IsSingleTime(string cell) => WholeCellTimePattern().IsMatch(cell);

    /// <summary>Reads "kl. 9.30" or "12"; null for no time of day, and for "6", which may be in the evening.</summary>
    public static TimeOnly? ParseStart(string text)
    {
        var digits = string.Concat(text.Where(char.IsAsciiDigit));
        var padded = (digits.Length <= 2 ? $"{digits}00" : digits).PadLeft(4, '0');
        var isTime = TimeOnly.TryParseExact(padded, "HHmm", CultureInfo.InvariantCulture, default, out var start);
        return isTime && (start.Hour >= FirstClearHour || digits[0] == '0') ? start : null;
    }

    private static RowQuestion? QuestionAboutAmbiguousHours(
        TimeOnly from,
        TimeOnly to,
        bool isSure,
        bool isEndSure,
        bool isLate
    )
    {
        var written = Format(from, to);
        if (from < to)
        {
            var isEarly = !isSure && !isEndSure && to.Hour < Noon && (from.Hour < FirstClearHour || isLate);
            return isEarly ? new(Unclear.MorningOrEvening, written, Format(ToAfternoon(from), ToAfternoon(to))) : null;
        }

        // "18–8" may be until eight in the evening.
        var mayBeEvening = !isEndSure && ToAfternoon(to) > from;
        if (to == TimeOnly.MinValue)
        {
            return !isSure && from.Hour is > 0 and < FirstClearHour
                ? new(Unclear.MorningOrEvening, written, Format(ToAfternoon(from), to))
                : null;
        }

        var isOvernight = from.Hour >= Evening && to <= new TimeOnly(Morning, 0) && !mayBeEvening;
        if (isOvernight)
        {
            return null;
        }

        if (from == to)
        {
            return new(Unclear.EndsBeforeItStarts, written, Format(from, from.AddHours(2)));
        }

        if (from.Hour <= Noon && ToAfternoon(to) > from)
        {
            return new(Unclear.MorningOrEvening, written, Format(from, ToAfternoon(to)));
        }

        var suggestion = mayBeEvening ? Format(from, ToAfternoon(to)) : Format(to, from);
        return new(Unclear.EndsBeforeItStarts, written, suggestion);
    }

    private static TimeOnly ToAfternoon(TimeOnly time) => time.Hour < Noon ? time.AddHours(Noon) : time;

    private static string Format(TimeOnly from, TimeOnly to) =>
        $"{Format(from)}–{(to == TimeOnly.MinValue ? "24" : Format(to))}";

    private static string Format(TimeOnly time) =>
        time.ToString(time.Minute == 0 ? "%H" : "H.mm", CultureInfo.InvariantCulture);

    /// <summary>A time of day, and whether it says itself that it is in the morning: "06", "6.30 am".</summary>
    private static (TimeOnly? Time, bool IsSure) ParseClockTime(Match match, int number)
    {
        var hours = match.Groups[$"h{number}"].Value;
        var half = match.Groups[$"a{number}"].Value;
        var hour = int.Parse(hours, CultureInfo.InvariantCulture);
        var minute = match.Groups[$"m{number}"] is { Success: true } minutes
            ? int.Parse(minutes.Value, CultureInfo.InvariantCulture)
            : 0;
        hour = (half, hour) switch
        {
            (['p', ..], < Noon) => hour + Noon,
            (['a', ..], Noon) => 0,
            (_, 24) when number == 2 && minute == 0 => 0,
            _ => hour,
        };
        return (hour < 24 && minute < 60 ? new TimeOnly(hour, minute) : null, half.Length > 0 || hours[0] == '0');
    }

    /// <summary>
    /// "kl. 18.00-20", "fra 18 til 20", "mellom 18 og 20", "1800-2000", "6-8 pm". Excel shows "18.30" with a comma, as
    /// in "10-12,15-17".
    /// </summary>
    [GeneratedRegex(
        """
            \G(?:kl[.:]?|klokk[ae]n?)?\s*(?:(?<both>mellom|between)|fra|frå|from)?\s*(?:kl\.?\s*)?
            (?<h1>[0-9]{1,2}?)(?:[.:,]?(?<m1>[0-9]{2}))?(?:[.:]00)?(?![0-9])\s*(?<a1>[ap]\.?m\.?)?
            \s*(?:-+|til|to|(?(both)(?:og|and)|(?!)))\s*(?:kl\.?\s*)?
            (?<h2>[0-9]{1,2}?)(?:[.:]?(?<m2>[0-9]{2})|,(?<m2>[0-9]{2})(?![.:]?[0-9]|\s*(?:-|til)\s*[0-9]))?(?:[.:]00)?(?![0-9])\s*(?<a2>[ap]\.?m\.?)?
            (?<next>[\s,(]*(?:neste\ (?:dag|morgen|morgon)|dagen\ etter|next\ day))?
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex TimeRangePattern();

    /// <summary>Excel makes the number 18,3 of "18,30", and others mean half an hour by ",5".</summary>
    [GeneratedRegex(
        @"\G(?:[0-9]{1,2}[.,][0-9] ?- ?[0-9.,]+|[0-9]{1,2} ?- ?[0-9]{1,2}[.,][0-9](?![0-9.-]))",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex TruncatedMinutesPattern();

    /// <summary>A number that is not "1. mandag".</summary>
    [GeneratedRegex(
        @"\G(?:kl\.?\s*)?[0-9]{1,2}(?:[.:]?[0-9]{2})?(?![0-9])(?!\.\s*(?:og|,|&|/|\+)?\s*(?:[0-9]\.\s*)*\p{L})",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex SingleTimePattern();

    [GeneratedRegex(
        @"^(?:kl\.?\s*)?[0-9]{1,2}(?:[.:,]?[0-9]{2}(?::00)?)?(?:\s*[ap]\.?m\.?)?$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex WholeCellTimePattern();
}
