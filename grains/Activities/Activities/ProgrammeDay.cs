using System.Collections.Immutable;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Activities;

/// <summary>One day of a course with its sessions, which follow its hours. Pure.</summary>
internal sealed record ProgrammeDay(DateTimeOffset Starts, DateTimeOffset Ends, ImmutableArray<ShownSession> Sessions)
{
    /// <summary>True if one session says when the day begins and ends.</summary>
    public bool IsOneSession => Sessions.Any(FillsDay);

    /// <summary>The days of an activity whose programme has several.</summary>
    public static ImmutableArray<ProgrammeDay> AllOf(ActivityFacts facts)
    {
        var byDay = facts.Programme.GroupBy(it => PlannedDays.Of(it.Starts, facts.Times.Starts!.Value));
        var days = PlannedDays.OfCourse(facts).Zip(byDay.OrderBy(it => it.Key));
        return [.. days.Select(it => new ProgrammeDay(it.First.Starts, it.First.Ends, [.. it.Second]))];
    }

    /// <summary>
    /// The times and the programme of a course with these days; null unless each has a date of its own.
    /// Only the first start and the last end are stored, so sessions have to say all others.
    /// </summary>
    public static ActivityFacts? Compose(ActivityFacts facts, IEnumerable<ProgrammeDay> unordered)
    {
        var days = unordered.OrderBy(it => it.Starts).ToArray();
        if (days.Length == 0)
        {
            return null;
        }

        for (var later = 1; later < days.Length; later++)
        {
            days[later - 1] = days[later - 1].FilledToEnd();
            days[later] = days[later].FilledFromStart();
        }

        ImmutableArray<ShownSession> programme = [.. days.SelectMany(it => it.Sessions).OrderBy(it => it.Starts)];
        PlannedTime times = new(days[0].Starts, days.Max(it => it.Ends), Period: null);
        var isDistinct = PlannedDays.Meetings(times, programme).Length == days.Length;
        return isDistinct ? facts with { Times = times, Programme = programme } : null;
    }

    /// <summary>A trip can leave on the day before its first session, and has both dates then.</summary>
    public bool IsOn(DateOnly day) => Oslo.DayOf(Starts) == day || Oslo.DayOf(Sessions[0].Starts) == day;

    /// <summary>
    /// A day that keeps its length takes its sessions along. Otherwise they keep their hours as far as these fit.
    /// Null if a session would be wholly outside.
    /// </summary>
    public ProgrammeDay? At(DateTimeOffset starts, DateTimeOffset? ends)
    {
        var moved = MovedTo(starts);
        if (ends is not { } end || end == moved.Ends)
        {
            return moved;
        }

        // The date of a day that ends as before has not moved, even if it now begins on the evening before.
        var sameHour = Oslo.InstantAt(Oslo.DayOf(starts).ToDateTime(Oslo.TimeOf(Starts)));
        return (end == Ends ? this : MovedTo(sameHour)).Resized(starts, end);
    }

    public ShownSession AsOneSession() => Sessions[0] with { Starts = Starts, Ends = Ends };

    private bool FillsDay(ShownSession session) => session.Starts == Starts && session.Ends == Ends;

    private ProgrammeDay MovedTo(DateTimeOffset starts) =>
        new(starts, Oslo.Moved(Ends, Starts, starts), [.. Schedule.Moved(Sessions, Starts, starts)]);

    private ProgrammeDay? Resized(DateTimeOffset starts, DateTimeOffset ends)
    {
        List<ShownSession> sessions = [];
        foreach (var session in Sessions)
        {
            var from = FillsDay(session) || session.Starts < starts ? starts : session.Starts;
            var to = FillsDay(session) || session.Ends > ends ? ends : session.Ends;
            if (to < from || (to == from && session.Ends > session.Starts))
            {
                return null;
            }

            sessions.Add(session with { Starts = from, Ends = to });
        }

        return new(starts, ends, [.. sessions]);
    }

    private ProgrammeDay FilledFromStart() =>
        this with
        {
            Sessions = Sessions.SetItem(0, Sessions[0] with { Starts = Starts }),
        };

    private ProgrammeDay FilledToEnd()
    {
        var last = Sessions.MaxBy(it => it.Ends)!;
        return this with { Sessions = Sessions.Replace(last, last with { Ends = Ends }) };
    }
}
