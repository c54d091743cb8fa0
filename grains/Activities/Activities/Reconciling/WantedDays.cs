using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>Compares a sender's start, end and sessions with the days of an activity. Pure.</summary>
/// <param name="sent">What the same sender said last time.</param>
internal sealed class WantedDays(Schedule schedule, WantedActivity wanted, SentProgramme sent, DateTimeOffset now)
{
    /// <summary>False if the sender's time cannot say what becomes of a course, or of public hours.</summary>
    public bool CanApply
    {
        get
        {
            var hasPublicHours = schedule.IsActivityPublic && schedule.Facts.Times.Starts is not null;
            var losesHours = hasPublicHours && wanted.Time?.Period is not null;
            var losesAllDays = wanted.Sessions is { IsEmpty: false } && KeptSessions.IsEmpty;
            return !IsOneTimeForCourse && !losesHours && !losesAllDays;
        }
    }

    public bool Differs
    {
        get
        {
            if (wanted.Time is null)
            {
                return false;
            }

            if (IsOneTimeForCourse)
            {
                var starts = InstantOf(wanted.Time.Starts);
                return !schedule.MeetingDays.Any(it => it.Starts == starts);
            }

            var change = ScheduleEdits.FillOmitted(schedule, AddTo(ActivityChange.None), now);
            var facts = ScheduleEdits.Apply(schedule, change, now).Value;
            return facts?.Times != schedule.Facts.Times || !facts.Programme.SequenceEqual(schedule.Facts.Programme);
        }
    }

    /// <summary>True if the sender has other hours for a coming day that staff have cancelled.</summary>
    public bool MovesCancelledDay
    {
        get
        {
            var cancelled = CancelledByStaff.Where(it => it.Ends > now).ToArray();
            if (cancelled.Length == 0 || wanted.Time is null || wanted.Sessions is null)
            {
                return false;
            }

            var whole = ActivityChange.None with { Time = wanted.Time, Programme = wanted.Sessions };
            var facts = ScheduleEdits.Apply(schedule, ScheduleEdits.FillOmitted(schedule, whole, now), now).Value;
            var days = facts is null ? [] : PlannedDays.MeetingDays(facts.Times, facts.Programme);
            return days.Any(day => cancelled.Any(it => it.Day == day.Day && it != day));
        }
    }

    /// <summary>The days that the sender has taken out of its sessions, now or earlier. In order.</summary>
    public ImmutableArray<DateOnly> Withdrawn
    {
        get
        {
            var earlier = sent.WithdrawnDays ?? [];
            if (wanted.Time is null)
            {
                return earlier;
            }

            var named = DaysOf(wanted);
            if (named.IsEmpty && InstantOf(wanted.Time.Starts) is { } starts)
            {
                named = [Oslo.DayOf(starts)];
            }

            var replaced = wanted.Sessions is null ? [] : sent.Days ?? [];
            var coming = replaced.Where(day => day >= Oslo.DayOf(now));
            return [.. earlier.Union(coming).Except(named).Order()];
        }
    }

    private bool IsOneTimeForCourse => schedule.MeetingDays.Length > 1 && wanted.Sessions is null;

    /// <summary>The sender's sessions, without those on days that staff have cancelled.</summary>
    private ImmutableArray<ProgrammeSession> KeptSessions
    {
        get
        {
            var cancelled = CancelledByStaff.Select(it => it.Day).ToArray();
            return (wanted.Sessions ?? []).RemoveAll(it => DayOf(it) is { } day && cancelled.Contains(day));
        }
    }

    private IEnumerable<ActivityDay> CancelledByStaff =>
        from dropped in schedule.History?.Dropped ?? []
        where !schedule.MeetingDays.Any(it => it.Day == dropped.Day) && sent.Days?.Contains(dropped.Day) != false
        select new ActivityDay(dropped.Day, dropped.Starts, dropped.Ends);

    public static ImmutableArray<DateOnly> DaysOf(WantedActivity wanted) =>
        [.. (wanted.Sessions ?? []).Select(DayOf).OfType<DateOnly>().Distinct()];

    public ActivityChange AddTo(ActivityChange change)
    {
        var sessions = KeptSessions;
        if (sessions.IsEmpty || sessions.Length == wanted.Sessions?.Length)
        {
            return change with { Time = wanted.Time, Programme = wanted.Sessions };
        }

        var starts = sessions.MinBy(it => InstantOf(it.Starts))!.Starts;
        var ends = sessions.MaxBy(it => InstantOf(it.Ends))!.Ends;
        return change with { Time = new(starts, ends, Period: null), Programme = sessions };
    }

    private static DateOnly? DayOf(ProgrammeSession session) =>
        InstantOf(session.Starts) is { } starts ? Oslo.DayOf(starts) : null;

    private static DateTimeOffset? InstantOf(Moment? moment) =>
        moment is { } known ? Oslo.InstantOrRefusalOf(known).Instant : null;
}
