using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Times;

/// <summary>In which weeks something is on, apart from weeks of the month.</summary>
internal enum WeekRhythm
{
    Every,
    EveryOther,
    Even,
    Odd,
}

/// <summary>Days with the times that belong to them, while a text is being read.</summary>
internal sealed class SchedulePart
{
    public List<DayOfWeek> Weekdays { get; } = [];

    /// <summary>In "mandag og annenhver torsdag 18–20", two parts have the same list.</summary>
    public List<TimeOfDay> Times { get; init; } = [];

    public List<WeekOfMonth> WeeksOfMonth { get; } = [];

    public WeekRhythm Rhythm { get; set; }

    public bool HasTimesBeforeDays { get; set; }

    /// <summary>True if its rhythm came after its days, so that it may not be meant for days that follow.</summary>
    public bool HasRhythmAfterDays { get; set; }

    /// <summary>In "10–14 (11–12)", the second time is about something else.</summary>
    public bool HasOverlappingTimes =>
        Times.Exists(one =>
            Times.Exists(other => one != other && one.Starts <= other.Starts && other.Starts < one.Ends)
        );

    public bool CrossesMidnight => Times.Exists(it => it.Ends < it.Starts && it.Ends != TimeOnly.MinValue);

    public IEnumerable<WeeklyTime> ToWeeklyTimes() =>
        from time in Times.Distinct()
        from week in WeeksOfMonth.Count == 0 ? [null] : WeeksOfMonth.Distinct().Cast<WeekOfMonth?>()
        select new WeeklyTime(
            [.. Weekdays.Distinct().OrderBy(WeekdayNames.DaysSinceMonday)],
            time.Starts,
            time.Ends,
            Rhythm == WeekRhythm.Every ? 1 : 2,
            week
        );
}
