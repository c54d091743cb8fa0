using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>One day of a course with its sessions, which follow its hours. Pure.</summary>
internal sealed record ProgrammeDay(DateTimeOffset Starts, DateTimeOffset Ends, ImmutableArray<ShownSession> Sessions)
{
    /// <summary>True if one session says when the day begins and ends.</summary>
    public bool HasSessionFillingDay => Sessions.Any(SessionFillsWholeDay);

    /// <summary>The days of an activity whose programme has several.</summary>
    public static ImmutableArray<ProgrammeDay> SplitIntoDays(ActivityFacts facts)
    {
        var byDay = facts.Programme.GroupBy(it => PlannedDays.Of(it.Starts, facts.Times.Starts!.Value));
        var days = PlannedDays.CourseDays(facts).Zip(byDay.OrderBy(it => it.Key));
        return [.. days.Select(it => new ProgrammeDay(it.First.Starts, it.First.Ends, [.. it.Second]))];
    }

    /// <summary>
    /// The times and the programme of a course with these days; null unless each has a date of its own.
    /// Only the first start and the last end are stored, so sessions have to say all others.
    /// </summary>
    public static ActivityFacts? ComposeCourse(ActivityFacts facts, IEnumerable<ProgrammeDay> unordered)
    {
        var days = unordered.OrderBy(it => it.Starts).ToArray();
        if (days.Length == 0)
        {
            return null;
        }

        for (var later = 1; later < days.Length; later++)
        {
            days[later - 1] = days[later - 1].ExtendLastSessionToEnd();
            days[later] = days[later].ExtendFirstSessionToStart();
        }

        ImmutableArray<ShownSession> programme = [.. days.SelectMany(it => it.Sessions).OrderBy(it => it.Starts)];
        PlannedTime times = new(days[0].Starts, days.Max(it => it.Ends), Period: null);
        var isDistinct = PlannedDays.MeetingDays(times, programme).Length == days.Length;
        return isDistinct ? facts with { Times = times, Programme = programme } : null;
    }

    /// <summary>A trip can leave on the day before its first session, and has both dates then.</summary>
    public bool IsOn(DateOnly day) => Oslo.DayOf(Starts) == day || Oslo.DayOf(Sessions[0].Starts) == day;

    /// <summary>
    /// A day that keeps its length takes its sessions along. Otherwise they keep their hours as far as these fit.
    /// Null if a session would be wholly outside.
    /// </summary>
    public ProgrammeDay? Reschedule(DateTimeOffset starts, DateTimeOffset? ends)
    {
        var moved = MovedTo(starts);
        if (ends is not { } end || end == moved.Ends)
        {
            return moved;
        }

        // The date of a day that ends as before has not moved, even if it now begins on the evening before.
        var sameHour = Oslo.InstantOfLocalTime(Oslo.DayOf(starts).ToDateTime(Oslo.TimeOf(Starts)));
        return (end == Ends ? this : MovedTo(sameHour)).WithStartAndEnd(starts, end);
    }

    public ShownSession AsOneSession() => Sessions[0] with { Starts = Starts, Ends = Ends };

    private bool SessionFillsWholeDay(ShownSession session) => session.Starts == Starts && session.Ends == Ends;

    private ProgrammeDay MovedTo(DateTimeOffset starts) =>
        new(
            starts,
            Oslo.ShiftByLocalDifference(Ends, Starts, starts),
            [.. Schedule.MoveSessions(Sessions, Starts, starts)]
        );

    private ProgrammeDay? WithStartAndEnd(DateTimeOffset starts, DateTimeOffset ends)
    {
        List<ShownSession> sessions = [];
        foreach (var session in Sessions)
        {
            var from = SessionFillsWholeDay(session) || session.Starts < starts ? starts : session.Starts;
            var to = SessionFillsWholeDay(session) || session.Ends > ends ? ends : session.Ends;
            if (to < from || (to == from && session.Ends > session.Starts))
            {
                return null;
            }

            sessions.Add(session with { Starts = from, Ends = to });
        }

        return new(starts, ends, [.. sessions]);
    }

    private ProgrammeDay ExtendFirstSessionToStart() =>
        this with
        {
            Sessions = Sessions.SetItem(0, Sessions[0] with { Starts = Starts }),
        };

    private ProgrammeDay ExtendLastSessionToEnd()
    {
        var last = Sessions.MaxBy(it => it.Ends)!;
        return this with { Sessions = Sessions.Replace(last, last with { Ends = Ends }) };
    }
}
