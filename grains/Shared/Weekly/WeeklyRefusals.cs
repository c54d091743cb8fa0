namespace NetworkBackend.Weekly;

/// <summary>
/// The refusals for weekly times. Their codes are public and never change. Their elements are positions among the times
/// or the exceptions.
/// </summary>
internal static class WeeklyRefusals
{
    public static Refusal EndsBeforeItBegins { get; } = new(RefusalKind.Invalid, "weekly.period", "`until` is before `from`.");
    public static Refusal EndsTooEarly { get; } = new(
        RefusalKind.Invalid, "weekly.ends", "`ends` is not later than `starts`. Correct it, or add `overnight: true` if it ends on the next day.");
    public static Refusal TwoRhythms { get; } = new(
        RefusalKind.Invalid, "weekly.rhythm", "A time is either every second week (`every`) or in one week of the month (`ofMonth`). Remove one of them.");
    public static Refusal NoFirstWeek { get; } = new(
        RefusalKind.Invalid, "weekly.from", "Every second week counts from a first week. Give a day of it as `from`.");
    public static Refusal NoDate { get; } = new(
        RefusalKind.Invalid, "weekly.no_date", "This time is on no day at all between `from` and `until`. Check the weekdays; public holidays do not count.");
    public static Refusal OwnPeriod { get; } = new(
        RefusalKind.Invalid, "weekly.own_period", "Only the times of an offering can have their own `from` and `until`. Use an exception for other hours in a period.");
    public static Refusal ExceptionDays { get; } = new(
        RefusalKind.Invalid, "weekly.exception_days", "`until` of an exception must be its `date` or later, and at most a year later.");
    public static Refusal ExceptionEndsTooEarly { get; } = new(
        RefusalKind.Invalid, "weekly.exception_ends",
        "In the times of an exception, `ends` is not later than `starts`. Correct it, or add `overnight: true` if it ends on the next day.");
    public static Refusal ExceptionBoth { get; } = new(
        RefusalKind.Invalid, "weekly.exception_as_usual", "An exception is either `asUsual` or has `times` of its own. Remove one of them.");
    public static Refusal ExceptionTwice { get; } = new(
        RefusalKind.Invalid, "weekly.exception_twice", "Two exceptions are for the same days. Keep one of them.");
    public static Refusal ExceptionPast { get; } = new(RefusalKind.Invalid, "weekly.exception_past", "These days have passed. Check the year.");
    public static Refusal ClosedDays { get; } = new(
        RefusalKind.Invalid, "weekly.closed_days", "Some of these days are closed in other weeks. Say with `onClosedDays` whether the times apply to them.");
    public static Refusal Overlap { get; } = new(
        RefusalKind.Invalid, "weekly.overlap", "Other exceptions would still apply to some of these days. Say whether they stay.");
}
