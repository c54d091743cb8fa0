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

    /// <summary>True if the sender has changed the sessions of a coming day that staff have cancelled.</summary>
    public bool ChangesCancelledDay => CancelledByStaff.Any(it => it.Ends > now && ChangedDays.Contains(it.Day));

    /// <summary>True if a coming day takes place, and the sender's change of its sessions is not settled.</summary>
    public bool ChangesPlannedDay =>
        ChangedDays.Any(day => schedule.MeetingDays.Any(it => it.Day == day && it.Starts > now));

    /// <summary>The digests to remember. A cancelled day keeps its earlier one, so that its change waits.</summary>
    public ImmutableArray<DayDigest> SettledSessions
    {
        get
        {
            var cancelled = CancelledByStaff.Select(it => it.Day).ToHashSet();
            var kept = (sent.Sessions ?? []).Where(it => cancelled.Contains(it.Day));
            return [.. SessionDigests.Where(it => !cancelled.Contains(it.Day)).Concat(kept)];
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

    private IEnumerable<DayDigest> SessionDigests =>
        from session in wanted.Time is null ? [] : wanted.Sessions ?? []
        group session by DayOf(session) into sessions
        where sessions.Key is not null
        let digest = WantedFields.DigestOf(ProgrammeField.Times, sessions.ToArray())
        select new DayDigest(sessions.Key!.Value, digest.Digest);

    private IEnumerable<DateOnly> ChangedDays => SessionDigests.Except(sent.Sessions ?? []).Select(it => it.Day);

    private IEnumerable<DroppedDate> CancelledByStaff =>
        from dropped in schedule.History?.Dropped ?? []
        where !schedule.MeetingDays.Any(it => it.Day == dropped.Day) && sent.Days?.Contains(dropped.Day) != false
        select dropped;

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
