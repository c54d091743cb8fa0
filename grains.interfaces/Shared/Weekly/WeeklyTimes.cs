using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Weekly;

/// <summary>Which weeks of a month a time is in.</summary>
public enum WeekOfMonth
{
    First,
    Second,
    Third,
    Fourth,

    /// <summary>The last one, which is the fourth or the fifth.</summary>
    Last,
}

/// <summary>A time of day that returns on some weekdays, in Norwegian local time.</summary>
/// <param name="Days">The weekdays on which it starts.</param>
/// <param name="Ends">When it ends; on the next day unless this is later than <paramref name="Starts"/>.</param>
/// <param name="Every">
/// 1 for every week, 2 for every second week, counted from the week of <see cref="From"/>, or else of
/// <see cref="WeeklyTimes.From"/>.
/// </param>
/// <param name="OfMonth">Only in this week of the month; null for all.</param>
/// <param name="Overnight">See <see cref="TimeOfDay.Overnight"/>.</param>
[GenerateSerializer, Immutable, Alias("weekly-time")]
public sealed partial record WeeklyTime(
    ImmutableArray<DayOfWeek> Days,
    TimeOnly Starts,
    TimeOnly Ends,
    int Every = 1,
    WeekOfMonth? OfMonth = null,
    bool Overnight = false
)
{
    /// <summary>Its own first day; null for that of all the times.</summary>
    [Id(0), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? From { get; init; }

    /// <summary>Its own last day; null for that of all the times.</summary>
    [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? Until { get; init; }

    /// <summary>From when to when it is on each of its days.</summary>
    [JsonIgnore]
    public TimeOfDay TimeOfDay => new(Starts, Ends, Overnight);
}

/// <summary>
/// From when to when. It belongs to the day on which it starts. From midnight to midnight is around the clock.
/// </summary>
/// <param name="Ends">When it ends; on the next day unless this is later than <paramref name="Starts"/>.</param>
/// <param name="Overnight">
/// True if somebody has confirmed that it ends on the next day. Only a time that <see cref="LooksLikeSlip"/> needs
/// this.
/// </param>
[GenerateSerializer, Immutable, Alias("time-of-day")]
public sealed partial record TimeOfDay(TimeOnly Starts, TimeOnly Ends, bool Overnight = false)
{
    /// <summary>True if it ends at midnight or later.</summary>
    [JsonIgnore]
    public bool EndsNextDay => Ends <= Starts;

    /// <summary>How long it lasts by the clock: at most 24 hours.</summary>
    [JsonIgnore]
    public TimeSpan Length => Ends == Starts ? TimeSpan.FromDays(1) : Ends - Starts;

    /// <summary>
    /// True if it ends on the next day, but is more likely a mistake: 15–09 for 9–15, or 09–03 for 9–15. Not so until
    /// midnight, a late evening (10–02) and a night (20–08).
    /// </summary>
    [JsonIgnore]
    public bool LooksLikeSlip
    {
        get
        {
            var endHour = Ends.ToTimeSpan().TotalHours;
            var endsAtMidnight = endHour == 0;
            var isLateEvening = endHour <= 6 && Length.TotalHours <= 16;
            var isNight = endHour <= 9 && Length.TotalHours <= 12;
            return EndsNextDay && !endsAtMidnight && !isLateEvening && !isNight;
        }
    }
}

/// <summary>
/// One or more days that differ from other weeks. Of several for one day, the one for the fewest days applies.
/// </summary>
/// <param name="Date">The day, or the first one.</param>
/// <param name="Until">The last day; null for one day.</param>
/// <param name="Times">The times instead; empty if nothing takes place.</param>
/// <param name="AsUsual">
/// True to confirm that these days are as in other weeks. <paramref name="Times"/> is then empty.
/// </param>
/// <param name="Reason">What people read about it, e.g. <c>Stengt i jula</c>.</param>
/// <param name="DespiteClosing">
/// For an offering: true if it goes on although its centre is closed on these days.
/// </param>
/// <param name="OnClosedDays">
/// Whether <paramref name="Times"/> also apply to days that have none in other weeks, and to public holidays. Null
/// means true for one day, and false for several, so that shorter hours in July open no weekend.
/// </param>
[GenerateSerializer, Immutable, Alias("weekly-exception")]
public sealed partial record WeeklyException(
    DateOnly Date,
    DateOnly? Until,
    ImmutableArray<TimeOfDay> Times,
    bool AsUsual = false,
    [Text(200, ErasedBy.Change, Public = true)] string? Reason = null,
    bool DespiteClosing = false,
    bool? OnClosedDays = null
)
{
    /// <summary>
    /// For one day of an offering: the times that are cancelled, which <see cref="Reason"/> is then about. Null if none
    /// is, or all the usual ones.
    /// </summary>
    [Id(0)]
    public ImmutableArray<TimeOfDay>? Cancelled { get; init; }

    /// <summary>
    /// In a command: whether people may read <see cref="Reason"/>, or get a general sentence. Null keeps a stored
    /// reason, and publishes no new one. It is not stored.
    /// </summary>
    [Id(1), JsonIgnore]
    public bool? ReasonIsPublic { get; init; }

    /// <summary>True if its times also apply to days that have none in other weeks.</summary>
    [JsonIgnore]
    public bool OpensClosedDays => OnClosedDays ?? Last == Date;

    /// <summary>True if it says that nothing takes place.</summary>
    [JsonIgnore]
    public bool IsClosing => Times.IsEmpty && !AsUsual;

    [JsonIgnore]
    public DateOnly Last => Until ?? Date;

    /// <summary>Returns whether a day is among them.</summary>
    public bool Covers(DateOnly day) => Date <= day && day <= Last;
}

/// <summary>What becomes of exceptions for fewer days, which would apply instead of a new one.</summary>
public enum Overlap
{
    /// <summary>The new one is refused, so that its author can choose.</summary>
    Ask,

    /// <summary>They give up the days of the new one.</summary>
    Replace,

    /// <summary>They stay.</summary>
    Keep,
}

/// <summary>
/// Times that return each week: opening hours, and what is on every week. Dates are computed from them; only exceptions
/// are stored. All of it is Norwegian local time.
/// </summary>
/// <param name="Times">The times; empty if nobody has written any.</param>
/// <param name="Exceptions">The days that differ, by their first day.</param>
/// <param name="From">The first day; null for no limit.</param>
/// <param name="Until">The last day; null for no limit.</param>
/// <param name="OnHolidays">True if they also apply on public holidays.</param>
[GenerateSerializer, Immutable, Alias("weekly-times")]
public sealed partial record WeeklyTimes(
    ImmutableArray<WeeklyTime> Times,
    ImmutableArray<WeeklyException> Exceptions,
    DateOnly? From = null,
    DateOnly? Until = null,
    bool OnHolidays = false
)
{
    /// <summary>No times.</summary>
    public static WeeklyTimes None { get; } = new(Times: [], Exceptions: []);

    /// <summary>
    /// The times that apply on a day or begin later; all of them if none does. The others only explain earlier dates.
    /// </summary>
    public ImmutableArray<WeeklyTime> NotEndedOn(DateOnly day) =>
        Times.All(it => it.Until < day) ? Times : Times.RemoveAll(it => it.Until < day);

    /// <summary>Adds an exception. It replaces one for the same days.</summary>
    public WeeklyTimes With(WeeklyException exception) =>
        this with
        {
            Exceptions =
            [
                .. Without(exception.Date, exception.Until)
                    .Exceptions.Append(exception)
                    .OrderBy(it => it.Date)
                    .ThenBy(it => it.Last),
            ],
        };

    /// <summary>Removes the exception for these days; other weeks and other exceptions apply again.</summary>
    public WeeklyTimes Without(DateOnly date, DateOnly? until = null) =>
        this with
        {
            Exceptions = Exceptions.RemoveAll(it => it.Date == date && it.Last == (until ?? date)),
        };
}
