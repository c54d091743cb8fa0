using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>
/// Turns the start, end and programme of an edit into a schedule. Sent values are kept as they are. Pure.
/// </summary>
internal static class ScheduleEdits
{
    /// <summary>Adds the parts of the schedule that the edit omits, and that have to follow the others.</summary>
    public static ActivityChange FillOmitted(Schedule schedule, ActivityChange change, DateTimeOffset now)
    {
        if (schedule.Facts.Times is not { Starts: { } starts, Ends: { } ends })
        {
            return change;
        }

        if (change.Time is null)
        {
            return change with { Time = FindTimeAroundProgramme(schedule, change.Programme, now) };
        }

        var newStart = change.Time.Starts is { } sent ? Oslo.InstantOrRefusalOf(sent).Instant : starts;
        if (change.Time.Period is not null || newStart is not { } start)
        {
            return change;
        }

        // A new start of a course's first day must not move its other days.
        var keepsDuration = change.Time.Ends is null && schedule.MeetingDays.Length == 1;
        var end = keepsDuration ? schedule.EndWhenMovedTo(start) : ends;
        change = change with { Time = new(ToMoment(start), change.Time.Ends ?? ToMoment(end), Period: null) };

        var (times, _) = ActivityInputValidation.ParseTimes(change.Time);
        var stillFits = times is null || ActivityInputValidation.Check(times, schedule.Facts.Programme) is null;
        if (change.Programme is not null || start == starts || (stillFits && !keepsDuration))
        {
            return change;
        }

        return change with
        {
            Programme = [.. schedule.ProgrammeWhenMovedTo(start).Select(ToSession)],
        };
    }

    /// <summary>
    /// The facts with the times and the programme of an edit that <see cref="FillOmitted"/> has completed.
    /// </summary>
    public static Outcome<ActivityFacts> Apply(Schedule schedule, ActivityChange change, DateTimeOffset now)
    {
        var stored = schedule.Facts;
        var (parsed, refusal) = ActivityInputValidation.ParseFacts(
            stored.Profile,
            change.Time,
            stored.Times,
            change.Programme,
            stored.Programme
        );
        if (parsed is null)
        {
            return refusal!;
        }

        var isProgrammeAlone = change is { Time: null, Programme: not null };
        var times = isProgrammeAlone ? schedule.TimesAfterProgrammeEdit(parsed.Programme, now) : parsed.Times;
        var facts = stored with { Times = times, Programme = parsed.Programme };
        var isWhollyMoved = FindStartIfWhollyMoved(schedule, facts, now) is not null;
        return isWhollyMoved ? facts with { SignUpUntil = schedule.SignUpUntilWhenMovedTo(times.Starts, now) } : facts;
    }

    /// <summary>A public time stays exact, no day moves into the past, and a day that people came to stays.</summary>
    public static Refusal? CheckMove(Schedule schedule, ActivityFacts after, bool needsComingDay, DateTimeOffset now)
    {
        if (!schedule.IsActivityPublic || schedule.Facts.Times.Starts is null)
        {
            return null;
        }

        if (after.Times.Starts is null)
        {
            return ActivityRefusals.TimeIsAShape;
        }

        if (LeavesSessionsBehind(schedule.Facts, after))
        {
            return ActivityRefusals.DatesFollowProgramme;
        }

        var moved = schedule with { Facts = after };
        var newStarts = moved.MeetingDays.Select(it => it.Starts).Except(schedule.MeetingDays.Select(it => it.Starts));
        if (newStarts.Any(it => it <= now) || (needsComingDay && moved.NextDayStart(now) is null))
        {
            return ActivityRefusals.DateToCome;
        }

        return schedule.CheckKeepsAttendedDays(after, now);
    }

    /// <summary>
    /// The next start, if no coming day keeps its start. People are then asked whether they can come.
    /// </summary>
    public static DateTimeOffset? FindStartIfWhollyMoved(Schedule schedule, ActivityFacts after, DateTimeOffset now)
    {
        var earlier = schedule.MeetingDays.Select(it => it.Starts).ToArray();
        var later = PlannedDays.MeetingDays(after.Times, after.Programme).Select(it => it.Starts).ToArray();
        var coming = later.Where(it => it > now).ToArray();
        var onlyAddsDays = earlier.All(later.Contains);
        return onlyAddsDays || coming.Length == 0 || coming.Intersect(earlier).Any() ? null : coming[0];
    }

    /// <summary>
    /// True if a course gets a first or last date without a session. That would add no evening, or make one last a day.
    /// </summary>
    private static bool LeavesSessionsBehind(ActivityFacts before, ActivityFacts after)
    {
        DateOnly[] days = [.. after.Programme.Select(it => Oslo.DayOf(it.Starts)).Distinct().Order()];
        if (days.Length < 2 || !after.Programme.SequenceEqual(before.Programme))
        {
            return false;
        }

        var lastEnd = after.Programme.Max(it => it.Ends);
        return IsNewDate(after.Times.Starts, before.Times.Starts, days[0])
            || IsNewDate(after.Times.Ends, before.Times.Ends, Oslo.DayOf(lastEnd));

        static bool IsNewDate(DateTimeOffset? sent, DateTimeOffset? stored, DateOnly ofSession)
        {
            var day = Oslo.DayOf(sent!.Value);
            return day != Oslo.DayOf(stored!.Value) && day != ofSession;
        }
    }

    /// <summary>
    /// The start and end of a course follow its new programme. Null if an ordinary edit gives the same.
    /// </summary>
    private static ActivityTime? FindTimeAroundProgramme(
        Schedule schedule,
        ImmutableArray<ProgrammeSession>? programme,
        DateTimeOffset now
    )
    {
        var isComingCourse =
            schedule.MeetingDays.Length > 1 && !schedule.IsPostponedOrCancelled && !schedule.IsPast(now);
        if (!isComingCourse || programme is not { IsEmpty: false } sessions)
        {
            return null;
        }

        var (parsed, refusal) = ActivityInputValidation.ParseSessions(sessions);
        if (refusal is not null || parsed.SequenceEqual(schedule.Facts.Programme))
        {
            return null;
        }

        var times = schedule.TimesAroundSessions(parsed, now);
        var isOrdinaryEdit =
            ActivityInputValidation.Check(schedule.Facts.Times, parsed) is null
            && times == schedule.TimesAfterProgrammeEdit(parsed, now);
        return isOrdinaryEdit ? null : new(ToMoment(times.Starts), ToMoment(times.Ends), Period: null);
    }

    private static ProgrammeSession ToSession(ShownSession session) =>
        new(
            ToMoment(session.Starts),
            ToMoment(session.Ends),
            session.Title,
            session.Track,
            session.Room,
            session.Speakers
        );

    private static Moment ToMoment(DateTimeOffset? instant) => new(instant, Local: null);
}
