using System.Globalization;
using NetworkBackend.Deadlines;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Formats.OsloTime;

/// <summary>Conversions between instants and local time in Norway (Europe/Oslo).</summary>
internal static class Oslo
{
    private static readonly TimeZoneInfo zone = TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo");

    /// <summary>
    /// The instant of a given time. A local time that does not exist or is ambiguous, because the clocks change, is
    /// refused.
    /// </summary>
    public static (DateTimeOffset? Instant, Refusal? Refusal) InstantOrRefusalOf(Moment moment)
    {
        if (moment is not { Local: { } local })
        {
            return (moment.Instant, null);
        }

        if (zone.IsInvalidTime(local))
        {
            var gap = zone.GetAdjustmentRules()
                .Where(it => it.DateStart <= local && local <= it.DateEnd)
                .Select(it => it.DaylightDelta)
                .First(it => it > TimeSpan.Zero);
            return (null, TimeRefusals.SkippedHour(local, local + gap));
        }

        if (zone.IsAmbiguousTime(local))
        {
            var twice = zone.GetAmbiguousTimeOffsets(local)
                .OrderDescending()
                .Select(it => new DateTimeOffset(local, it))
                .ToArray();
            return (null, TimeRefusals.DoubledHour(twice[0], twice[1]));
        }

        return (new DateTimeOffset(local, zone.GetUtcOffset(local)).ToUniversalTime(), null);
    }

    /// <summary>The date in Europe/Oslo.</summary>
    public static DateOnly DayOf(DateTimeOffset time) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, zone).DateTime);

    /// <summary>The same instant with the offset of Europe/Oslo.</summary>
    public static DateTimeOffset ToLocalTime(DateTimeOffset time) => TimeZoneInfo.ConvertTime(time, zone);

    /// <summary>The local time in Europe/Oslo.</summary>
    public static TimeOnly TimeOf(DateTimeOffset time) =>
        TimeOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, zone).DateTime);

    /// <summary>The number of midnights in Europe/Oslo between two times; 0 if the second is not later.</summary>
    public static int CountMidnightsBetween(DateTimeOffset from, DateTimeOffset to) =>
        Math.Max(0, DayOf(to).DayNumber - DayOf(from).DayNumber);

    /// <summary>
    /// The instant a number of days earlier, at the same local time in Europe/Oslo. A skipped local time is read with
    /// the offset before the change; of a repeated one, the first is used.
    /// </summary>
    public static DateTimeOffset SameLocalTimeDaysBefore(DateTimeOffset instant, int days)
    {
        return InstantOfLocalTime(TimeZoneInfo.ConvertTime(instant, zone).DateTime.AddDays(-days));
    }

    /// <summary>
    /// Moves an instant by the difference in local time between two others. Skipped and repeated local times are
    /// handled as in <see cref="SameLocalTimeDaysBefore"/>.
    /// </summary>
    public static DateTimeOffset ShiftByLocalDifference(
        DateTimeOffset instant,
        DateTimeOffset from,
        DateTimeOffset to
    ) =>
        InstantOfLocalTime(
            TimeZoneInfo.ConvertTime(instant, zone).DateTime
                + (TimeZoneInfo.ConvertTime(to, zone).DateTime - TimeZoneInfo.ConvertTime(from, zone).DateTime)
        );

    /// <summary>
    /// The instant of a local time, without refusals. Skipped and repeated local times are handled as in
    /// <see cref="SameLocalTimeDaysBefore"/>.
    /// </summary>
    public static DateTimeOffset InstantOfLocalTime(DateTime local)
    {
        return new DateTimeOffset(local, Offset()).ToUniversalTime();

        TimeSpan Offset()
        {
            if (zone.IsAmbiguousTime(local))
            {
                return zone.GetAmbiguousTimeOffsets(local).Max();
            }

            // A skipped time gets the offset from before the clocks changed.
            return zone.GetUtcOffset(zone.IsInvalidTime(local) ? local.AddHours(-3) : local);
        }
    }

    /// <summary>
    /// The end of a day in Europe/Oslo, which is the start of the next. The clocks never change at midnight there.
    /// </summary>
    public static DateTimeOffset StartOfNextDay(DateOnly day)
    {
        var midnight = day.AddDays(1).ToDateTime(TimeOnly.MinValue);
        return new DateTimeOffset(midnight, zone.GetUtcOffset(midnight)).ToUniversalTime();
    }
}

/// <summary>The refusals for times. Their codes are public and never change.</summary>
internal static class TimeRefusals
{
    public static Refusal SkippedHour(DateTime local, DateTime instead) =>
        new(
            RefusalKind.Invalid,
            "time.skipped_hour",
            string.Create(
                CultureInfo.InvariantCulture,
                $"Clocks in Norway go forward on the last Sunday of March and never show {local:yyyy-MM-ddTHH:mm}. "
                    + $"Send {instead:yyyy-MM-ddTHH:mm}, or a time with its offset."
            )
        );

    public static Refusal DoubledHour(DateTimeOffset first, DateTimeOffset second) =>
        new(
            RefusalKind.Invalid,
            "time.doubled_hour",
            string.Create(
                CultureInfo.InvariantCulture,
                $"Clocks in Norway go back on the last Sunday of October and show this time twice. "
                    + $"Send {first:yyyy-MM-ddTHH:mm:sszzz} or {second:yyyy-MM-ddTHH:mm:sszzz}."
            )
        );
}
