using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Weekly;

/// <summary>
/// Forgets days that differed from other weeks, a month after they have passed: the reason may name somebody ("Kari er
/// syk"). Pure.
/// </summary>
internal static class WeeklyExceptionExpiry
{
    /// <summary>Calendars that people subscribe to have read the change long before.</summary>
    private const int DaysKept = 30;

    extension(WeeklyTimes times)
    {
        /// <summary>When the first of them is forgotten; null if there are none.</summary>
        public DateTimeOffset? NextExpiryTime =>
            times.Exceptions.IsEmpty
                ? null
                : Oslo.InstantOfLocalTime(
                    times.Exceptions.Min(it => it.Last).AddDays(DaysKept + 1).ToDateTime(default)
                );

        /// <summary>The same times with the exceptions that are still kept on a day.</summary>
        public WeeklyTimes WithoutExpiredExceptions(DateOnly today) =>
            times with
            {
                Exceptions = times.Exceptions.RemoveAll(it => it.Last.AddDays(DaysKept) < today),
            };
    }
}
