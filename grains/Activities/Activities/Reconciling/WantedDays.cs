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

    private bool IsOneTimeForCourse => schedule.MeetingDays.Length > 1 && wanted.Sessions is null;

    /// <summary>The sender's sessions, without those on days that staff have cancelled.</summary>
    private ImmutableArray<ProgrammeSession> KeptSessions
    {
        get
        {
            var dropped = (schedule.History?.Dropped ?? []).Select(it => it.Day);
            var stillDropped = dropped.Except(schedule.MeetingDays.Select(it => it.Day));
            var cancelledByStaff = stillDropped.Where(day => sent.Days?.Contains(day) != false).ToArray();
            return (wanted.Sessions ?? []).RemoveAll(it => DayOf(it) is { } day && cancelledByStaff.Contains(day));
        }
    }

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
