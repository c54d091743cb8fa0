using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>The days of an activity: which remain, which were held, and how they move. Pure.</summary>
/// <param name="Facts">Its times, its programme and its last day for signing up.</param>
/// <param name="History">What its plan no longer says.</param>
/// <param name="IsActivityPublic">False for a draft, of which no day is held.</param>
/// <param name="IsPostponedOrCancelled">True while it is postponed or cancelled.</param>
/// <param name="AttendedDays">The days with recorded attendance. Enumerated only when a past day changes.</param>
internal sealed record Schedule(
    ActivityFacts Facts,
    CourseHistory? History,
    bool IsActivityPublic,
    bool IsPostponedOrCancelled,
    IEnumerable<DateOnly> AttendedDays
)
{
    /// <summary>One for each day of a course, and otherwise one. Empty without exact times.</summary>
    public ImmutableArray<ActivityDay> MeetingDays => PlannedDays.MeetingDays(Times, Facts.Programme);

    /// <summary>True if the days are known, and only the hours are missing. People want to keep them free.</summary>
    public bool HasDaysWithoutHours => Period.TryParse(Times.Period, out var period) && period.IsAtMostFourWeeks;

    /// <summary>
    /// True while a course gets a new programme. A single day that remains can then move like any other.
    /// </summary>
    private bool IsGettingNewProgramme { get; init; }

    private PlannedTime Times => Facts.Times;

    private ImmutableArray<DateOnly> DaysIfMultiDay => PlannedDays.Of(Times, Facts.Programme);

    public bool HasBegun(DateTimeOffset now) =>
        Times.Starts is { } starts
            ? starts <= now
            : Period.TryParse(Times.Period, out var period) && period.Begins <= now;

    public bool IsPast(DateTimeOffset now) =>
        Times.Ends is { } ends ? ends <= now : Period.TryParse(Times.Period, out var period) && period.Ends <= now;

    /// <summary>The start of the next day that has not begun; null if none remains.</summary>
    public DateTimeOffset? NextDayStart(DateTimeOffset now) =>
        now < Times.Starts ? Times.Starts : PlannedDays.DayStartTimes(Facts).FirstOrDefault(it => it > now);

    /// <summary>True while a course goes on later, until people arrive for its next day. Nobody checks in then.</summary>
    public bool IsBetweenDays(DateTimeOffset now)
    {
        if (NextDayStart(now) is null || DaysIfMultiDay.IsEmpty)
        {
            return false;
        }

        var today = Oslo.DayOf(now);
        return !DaysIfMultiDay.Contains(today) || IsBeforeArrivals(today, now);
    }

    /// <summary>True if it is too early for anybody to have come to that day's meeting.</summary>
    public bool IsBeforeArrivals(DateOnly day, DateTimeOffset now) =>
        MeetingDays.Any(it => it.Day == day && it.Starts > now + ActivityView.Arrival);

    public Refusal? CheckKeepsAttendedDays(ActivityFacts facts, DateTimeOffset now)
    {
        var days = PlannedDays.MeetingDays(facts.Times, facts.Programme).Select(it => it.Day);
        var dropped = HeldDays(now).ExceptBy(days, it => it.Day);
        return dropped.Any(it => WasDayAttended(it.Starts, now)) ? ActivityRefusals.DayWasHeld : null;
    }

    public CourseHistory? CourseHistoryAfterChange(
        PlannedTime times,
        ImmutableArray<ShownSession> programme,
        ActivityFormat heldAs,
        DateTimeOffset at
    )
    {
        if (!IsActivityPublic)
        {
            return null;
        }

        var profile = Facts.Profile;
        var meetings = PlannedDays.MeetingDays(times, programme);
        var days = meetings.Select(it => it.Day).ToHashSet();
        var held = HeldDays(at)
            .Where(it => it.Ends <= at)
            .Select(it => new HeldDay(it.Starts, heldAs, profile.Place, profile.Location));

        var droppedFirstDay = History?.DroppedFirstDay;
        if (days.Count > 0 && days.Count < MeetingDays.Length && MeetingDays.Skip(1).Any(it => it.Day == days.Min()))
        {
            droppedFirstDay ??= MeetingDays[0].Day;
        }

        // Of days that move, feeds have shown only the next. The first one has the activity's own id, which moves with
        // it.
        var next = MeetingDays
            .Where(it => it.Ends > at)
            .Take(1)
            .Except(droppedFirstDay is null ? MeetingDays.Take(1) : []);
        var announced = days.Count < MeetingDays.Length ? MeetingDays : next;
        if (programme.IsEmpty)
        {
            // A conference without a programme still has all the days between its start and its end.
            announced = announced.Where(it => it.Ends <= times.Starts || it.Starts >= times.Ends);
        }

        // A first day that has returned holds the activity's id again, which no other day takes over.
        var returnedFirstDay = MeetingDays.Where(it => it.Day == droppedFirstDay);
        var dropped = announced
            .Union(returnedFirstDay)
            .Select(it => new DroppedDate(it.Day, it.Starts, it.Ends))
            .Concat(History?.Dropped ?? []);
        CourseHistory history = new(
            [
                .. (History?.Held ?? [])
                    .UnionBy(held, it => Oslo.DayOf(it.Starts))
                    .Where(it => days.Contains(Oslo.DayOf(it.Starts))),
            ],
            [.. dropped.Where(it => it.Ends > at && !days.Contains(it.Day)).OrderBy(it => it.Starts)],
            droppedFirstDay
        );
        var moved = MovedDays.AfterChange(this, meetings, history, at);
        var formerStarts = FormerStartsAfterChange(times, meetings, at);
        history = history with
        {
            Moved = moved.IsEmpty ? null : moved,
            FormerStarts = formerStarts.IsEmpty ? null : formerStarts,
        };
        return history.HasCourseDays() || !formerStarts.IsEmpty ? history : null;
    }

    /// <summary>The start that people knew, if a change moves it. Null once it meets at that time again.</summary>
    public DateTimeOffset? OriginalStartAfterMove(PlannedTime times, ImmutableArray<ShownSession> programme)
    {
        if (!IsActivityPublic || MeetingDays.IsEmpty)
        {
            return Facts.MovedFrom;
        }

        var meetings = PlannedDays.MeetingDays(times, programme);
        if (MovesStart(times, meetings))
        {
            return times.Starts == Facts.MovedFrom ? null : Times.Starts;
        }

        var addedStarts = meetings.Select(it => it.Starts).Except(MeetingDays.Select(it => it.Starts));
        return addedStarts.Any(it => it == Facts.MovedFrom) ? null : Facts.MovedFrom;
    }

    private bool MovesStart(PlannedTime times, ImmutableArray<ActivityDay> meetings)
    {
        var before = MeetingDays.Select(it => it.Starts).ToArray();
        var after = meetings.Select(it => it.Starts).ToArray();
        if (before.Length == 0 || after.Length == 0)
        {
            return false;
        }

        // A weekly course that moves a week back also meets on its former first day, but it ends earlier.
        var keepsFirstDay = after.Contains(before[0]) && after[^1] >= before[^1];
        var dropsFirstDay = after.Length < before.Length && before.Contains(after[0]);
        return times.Starts != Times.Starts && !keepsFirstDay && !dropsFirstDay;
    }

    /// <summary>Each of them may stand on a poster, however often the drop-in has moved since.</summary>
    private ImmutableArray<DateTimeOffset> FormerStartsAfterChange(
        PlannedTime times,
        ImmutableArray<ActivityDay> meetings,
        DateTimeOffset at
    )
    {
        var starts = History?.FormerStarts ?? [];
        if (Facts.Profile.Access == OfferingAccess.WalkIn && MovesStart(times, meetings))
        {
            starts = starts.AddRange(MeetingDays.Select(it => it.Starts));
        }

        var days = meetings.Select(it => it.Day).ToHashSet();
        return starts.RemoveAll(it => Oslo.DayOf(it) < Oslo.DayOf(at) || days.Contains(Oslo.DayOf(it)));
    }

    /// <summary>The times and the programme after a change.</summary>
    public Outcome<ActivityFacts> FactsAfterRescheduling(ScheduleChange change, bool needsComingDay, DateTimeOffset now)
    {
        var keepsDays = change is { Days.IsEmpty: true, AddedDay: null };
        var isSame = keepsDays && change is { Starts: null, Ends: null };
        if (change.To is ActivityShape.Postponed or ActivityShape.Cancelled)
        {
            return isSame ? Facts : ActivityRefusals.DateOfNothing;
        }

        var (starts, startRefusal) = change.Starts is { } start ? Oslo.InstantOrRefusalOf(start) : (null, null);
        var (ends, endRefusal) = change.Ends is { } end ? Oslo.InstantOrRefusalOf(end) : (null, null);
        var mistimed = startRefusal ?? endRefusal;
        if (mistimed is not null)
        {
            return mistimed;
        }

        if (starts <= now || (isSame && needsComingDay && NextDayStart(now) is null))
        {
            return ActivityRefusals.DateToCome;
        }

        var moved = (starts, keepsDays) switch
        {
            (null, true) => Facts,
            (null, false) => WithDaysMoved(change.Days, now, change.AddedDay),
            ({ } next, true) => MoveRemainingDaysTo(next, now),
            _ => ActivityRefusals.WrongDays,
        };
        if (moved.Succeeded && starts is null && ends is { } newEnd && MeetingDays.Length > 1)
        {
            return newEnd > now ? WithLastDayEnding(moved.Value, newEnd) : ActivityRefusals.DateToCome;
        }

        return isSame || !moved.Succeeded ? moved : WithValidatedEnd(moved.Value, ends ?? moved.Value.Times.Ends);
    }

    /// <summary>
    /// The times and the programme after a change to a course that also gets a new programme. Its start and end follow
    /// its days.
    /// </summary>
    public Outcome<ActivityFacts> FactsWithNewProgramme(
        ImmutableArray<ProgrammeSession> programme,
        ScheduleChange change,
        bool needsComingDay,
        DateTimeOffset now
    )
    {
        var (sessions, refusal) = ActivityInputValidation.ParseSessions(programme);
        if (refusal is not null || (sessions.IsEmpty && PlannedDays.HasGapsBetweenDays(MeetingDays)))
        {
            return refusal ?? ActivityRefusals.WrongDays;
        }

        if (sessions.IsEmpty)
        {
            return RescheduleIgnoringSessions(change, needsComingDay, now);
        }

        var facts = Facts with { Times = TimesAroundSessions(sessions, now), Programme = sessions };
        var replanned = this with { Facts = facts, IsGettingNewProgramme = true };
        if (replanned.Times.Ends <= replanned.Times.Starts)
        {
            return ActivityRefusals.EndsBefore;
        }

        if (IsActivityPublic && replanned.Times.Starts < Times.Starts && replanned.HasBegun(now))
        {
            return ActivityRefusals.DateToCome;
        }

        // Staff can write a new date both in the list of days and in the programme.
        var dates = replanned.MeetingDays.Select(it => it.Day).ToHashSet();
        var written = dates.Except(MeetingDays.Select(it => it.Day)).ToHashSet();
        var rest = change with
        {
            Days = change.Days.RemoveAll(it => !dates.Contains(it.Day) && IsSettled(it)),
            AddedDay = change.AddedDay is { } added && IsWritten(added.Starts) ? null : change.AddedDay,
        };
        return replanned.FactsAfterRescheduling(rest, needsComingDay, now);

        bool IsSettled(DayMove move) => written.Count == 0 || move.Starts is null || IsWritten(move.Starts);

        bool IsWritten(Moment start) =>
            Oslo.InstantOrRefusalOf(start).Instant is { } at && written.Contains(Oslo.DayOf(at));
    }

    /// <summary>
    /// The times after an edit of the programme alone. They change only if they would still include a day that it
    /// cancels.
    /// </summary>
    public PlannedTime TimesAfterProgrammeEdit(ImmutableArray<ShownSession> sessions, DateTimeOffset now)
    {
        if (!IsActivityPublic || !WouldCancelDays(sessions, now))
        {
            return Times;
        }

        var shortened = TimesAroundSessions(sessions, now);
        var hasSameDays = PlannedDays
            .MeetingDays(Times, sessions)
            .SequenceEqual(PlannedDays.MeetingDays(shortened, sessions));
        return hasSameDays ? Times : shortened;
    }

    /// <summary>
    /// True if a change gives all that is to come another start, so that people are asked if they can.
    /// </summary>
    public bool IsWhollyMovedBy(ScheduleChange change, DateTimeOffset now)
    {
        var retimed = change.Days.RemoveAll(it => it.Starts is null || it.Ends is null);
        return change.Starts is not null || (!retimed.IsEmpty && MeetingDays.Where(it => it.Starts > now).All(Moves));

        bool Moves(ActivityDay day) =>
            retimed.Any(it => it.Day == day.Day && Oslo.InstantOrRefusalOf(it.Starts!).Instant != day.Starts);
    }

    /// <summary>The end after the whole activity has moved, by local time.</summary>
    public DateTimeOffset? EndWhenMovedTo(DateTimeOffset starts) =>
        Times is { Starts: { } from, Ends: { } to } ? Oslo.ShiftByLocalDifference(to, from, starts) : null;

    /// <summary>The same for the programme.</summary>
    public ImmutableArray<ShownSession> ProgrammeWhenMovedTo(DateTimeOffset starts) =>
        Times.Starts is { } from && from != starts ? [.. MoveSessions(Facts.Programme, from, starts)] : Facts.Programme;

    /// <summary>The same for the last day for signing up, which follows until the activity has begun.</summary>
    public DateOnly? SignUpUntilWhenMovedTo(DateTimeOffset? starts, DateTimeOffset now)
    {
        var hasBegun = IsPostponedOrCancelled ? !HeldDays(now).IsEmpty : IsActivityPublic && HasBegun(now);
        if (hasBegun || Facts.SignUpUntil is not { } lastDay || Times.Starts is not { } from || starts is not { } to)
        {
            return Facts.SignUpUntil;
        }

        var today = Oslo.DayOf(now);
        var moved = lastDay.DayNumber + Oslo.DayOf(to).DayNumber - Oslo.DayOf(from).DayNumber;
        if (moved < today.DayNumber)
        {
            // An open sign-up stays open today, and a closed one stays closed.
            return lastDay < today ? lastDay : today;
        }

        return DateOnly.FromDayNumber(Math.Min(moved, DateOnly.MaxValue.DayNumber));
    }

    /// <summary>The plan without one day of a course.</summary>
    public Outcome<ActivityFacts> WithoutDay(DateOnly day, DateTimeOffset now) =>
        WithDaysMoved([new(day, Starts: null)], now);

    /// <summary>True if it meets at a time that an earlier schedule lacks. Dropping a day moves nothing.</summary>
    public bool HasNewTimesComparedTo(Schedule earlier) =>
        Times.Period != earlier.Times.Period || MeetingDays.Except(earlier.MeetingDays).Any();

    public static IEnumerable<ShownSession> MoveSessions(
        IEnumerable<ShownSession> sessions,
        DateTimeOffset from,
        DateTimeOffset to
    ) =>
        sessions.Select(session =>
            session with
            {
                Starts = Oslo.ShiftByLocalDifference(session.Starts, from, to),
                Ends = Oslo.ShiftByLocalDifference(session.Ends, from, to),
            }
        );

    /// <summary>
    /// The days that have begun, of a course under way. Days that passed while it was postponed were not held.
    /// </summary>
    private ImmutableArray<ActivityDay> HeldDays(DateTimeOffset now)
    {
        if (IsPostponedOrCancelled)
        {
            var held = (History?.Held ?? []).Select(it => Oslo.DayOf(it.Starts));
            return [.. MeetingDays.SkipLast(1).IntersectBy(held, it => it.Day)];
        }

        var isUnderWay = IsActivityPublic && MeetingDays.Any(it => it.Starts > now);
        return isUnderWay ? MeetingDays.RemoveAll(it => it.Starts > now) : [];
    }

    private bool WasDayAttended(DateTimeOffset start, DateTimeOffset now) =>
        start <= now && AttendedDays.Contains(PlannedDays.Of(start, Times.Starts!.Value));

    /// <summary>
    /// A course's days come from its programme, so that has to follow a new end.
    /// An end on a later day only makes room for more sessions.
    /// </summary>
    private static Outcome<ActivityFacts> WithLastDayEnding(ActivityFacts facts, DateTimeOffset ends)
    {
        var keptSessions = facts.Programme.RemoveAll(it => it.Starts >= ends);
        if (keptSessions.IsEmpty)
        {
            return ActivityRefusals.EndsBefore;
        }

        var last = keptSessions.Max(it => it.Ends);
        var isCut = keptSessions.Length < facts.Programme.Length;
        var isExtended = !isCut && ends > facts.Times.Ends && Oslo.DayOf(last) == Oslo.DayOf(ends);
        var sessions = keptSessions.Select(it =>
            it.Ends > ends || (isExtended && it.Ends == last) ? it with { Ends = ends } : it
        );
        return WithValidatedEnd(facts with { Programme = [.. sessions] }, isCut && last < ends ? last : ends);
    }

    private static Outcome<ActivityFacts> WithValidatedEnd(ActivityFacts facts, DateTimeOffset? ends)
    {
        var times = facts.Times with { Ends = ends };
        if (times.Starts is null || ends is null)
        {
            return ActivityRefusals.NoTime;
        }

        if (ends <= times.Starts)
        {
            return ActivityRefusals.EndsBefore;
        }

        var refusal = ActivityInputValidation.Check(times, facts.Programme);
        return refusal is null ? facts with { Times = times } : refusal;
    }

    /// <summary>Changes the days as if each were one session, because no session has to fit any longer.</summary>
    private Outcome<ActivityFacts> RescheduleIgnoringSessions(
        ScheduleChange change,
        bool needsComingDay,
        DateTimeOffset now
    )
    {
        var wholeDays = ProgrammeDay.SplitIntoDays(Facts).Select(it => it.AsOneSession());
        var simplified = this with { Facts = Facts with { Programme = [.. wholeDays] } };
        var moved = simplified.FactsAfterRescheduling(change, needsComingDay, now);
        if (!moved.Succeeded)
        {
            return moved;
        }

        var days = PlannedDays.MeetingDays(moved.Value.Times, moved.Value.Programme);
        return PlannedDays.HasGapsBetweenDays(days) ? ActivityRefusals.WrongDays : moved.Value with { Programme = [] };
    }

    /// <summary>Moves all that has not been held.</summary>
    private Outcome<ActivityFacts> MoveRemainingDaysTo(DateTimeOffset starts, DateTimeOffset now)
    {
        var held = HeldDays(now);
        if (held.IsEmpty)
        {
            PlannedTime times = new(starts, EndWhenMovedTo(starts), Period: null);
            var lastDay = SignUpUntilWhenMovedTo(starts, now);
            return Facts with { Times = times, Programme = ProgrammeWhenMovedTo(starts), SignUpUntil = lastDay };
        }

        var remaining = MeetingDays.RemoveRange(held);
        var moves = remaining.Select(day => new DayMove(
            day.Day,
            new Moment(Oslo.ShiftByLocalDifference(day.Starts, remaining[0].Starts, starts), null)
        ));
        return WithDaysMoved([.. moves], now);
    }

    private Outcome<ActivityFacts> WithDaysMoved(
        ImmutableArray<DayMove> moves,
        DateTimeOffset now,
        ProgrammeSession? added = null
    )
    {
        var before = ProgrammeDay.SplitIntoDays(Facts);
        if (before.IsEmpty && IsGettingNewProgramme)
        {
            before = [new(MeetingDays[0].Starts, MeetingDays[0].Ends, Facts.Programme)];
        }

        var days = before.Where(day => !moves.Any(it => day.IsOn(it.Day))).ToList();
        if (before.IsEmpty || days.Count + moves.Length != before.Length)
        {
            return ActivityRefusals.WrongDays;
        }

        foreach (var move in moves)
        {
            var (moved, refusal) = MoveDay(before.First(it => it.IsOn(move.Day)), move, now);
            if (refusal is not null)
            {
                return refusal;
            }

            days.AddRange(moved is null ? [] : [moved]);
        }

        var (sessions, misplanned) = ActivityInputValidation.ParseSessions(added is null ? [] : [added]);
        if (misplanned is not null || sessions.Any(it => it.Starts <= now))
        {
            return misplanned ?? ActivityRefusals.DateToCome;
        }

        days.AddRange(sessions.Select(it => new ProgrammeDay(it.Starts, it.Ends, [it])));
        if (ProgrammeDay.ComposeCourse(Facts, days) is not { } facts)
        {
            return ActivityRefusals.WrongDays;
        }

        if (moves.Count(it => it.Starts is not null) == before.Length)
        {
            facts = facts with { SignUpUntil = SignUpUntilWhenMovedTo(facts.Times.Starts, now) };
        }

        return KeepPaddingAroundProgramme(facts);
    }

    /// <summary>
    /// The day at its new time; null if it is dropped. One that is under way can still get another end.
    /// </summary>
    private (ProgrammeDay? Day, Refusal? Refusal) MoveDay(ProgrammeDay day, DayMove move, DateTimeOffset now)
    {
        var (starts, startRefusal) = move.Starts is { } start ? Oslo.InstantOrRefusalOf(start) : (null, null);
        var (ends, endRefusal) = move.Ends is { } end ? Oslo.InstantOrRefusalOf(end) : (null, null);
        var goesOn = starts == day.Starts && ends > now;
        var refusal = (startRefusal ?? endRefusal) switch
        {
            _ when !goesOn && WasDayAttended(day.Sessions[0].Starts, now) => ActivityRefusals.DayWasHeld,
            { } mistimed => mistimed,
            _ when !goesOn && starts <= now => ActivityRefusals.DateToCome,
            _ when ends <= starts => ActivityRefusals.EndsBefore,
            _ => null,
        };
        if (refusal is not null || starts is null)
        {
            return (null, refusal);
        }

        return day.Reschedule(starts.Value, ends) is { } moved ? (moved, null) : (null, ActivityRefusals.OutsideOfIt);
    }

    /// <summary>
    /// A start or an end that only makes room for more sessions stays until the day next to it changes.
    /// </summary>
    private ActivityFacts KeepPaddingAroundProgramme(ActivityFacts facts)
    {
        var starts = facts.Times.Starts == MeetingDays[0].Starts ? Times.Starts : facts.Times.Starts;
        var ends = facts.Times.Ends == MeetingDays[^1].Ends ? Times.Ends : facts.Times.Ends;
        PlannedTime times = new(starts, ends, Period: null);
        var days = PlannedDays.MeetingDays(facts.Times, facts.Programme);
        return PlannedDays.MeetingDays(times, facts.Programme).SequenceEqual(days)
            ? facts with
            {
                Times = times,
            }
            : facts;
    }

    /// <summary>
    /// True if a new programme cancels days. An empty one, or one for something that is over, cancels none.
    /// </summary>
    private bool WouldCancelDays(ImmutableArray<ShownSession> sessions, DateTimeOffset now)
    {
        if (sessions.IsEmpty || IsPast(now))
        {
            return false;
        }

        var days = sessions.DistinctBy(it => PlannedDays.Of(it.Starts, sessions[0].Starts));
        return days.Count() < MeetingDays.Length;
    }

    /// <summary>
    /// The start and the end of a course with other sessions. They make room, and otherwise move only with a day that
    /// is one session, or when the course loses days.
    /// </summary>
    public PlannedTime TimesAroundSessions(ImmutableArray<ShownSession> sessions, DateTimeOffset now)
    {
        var days = ProgrammeDay.SplitIntoDays(Facts);
        var first = sessions[0].Starts;
        var last = sessions.Max(it => it.Ends);
        var hasBreaks = PlannedDays.HasGapsBetweenDays(MeetingDays);
        var losesDays = WouldCancelDays(sessions, now);
        var movesStart =
            first < Times.Starts
            || (losesDays && first > days[0].Sessions[0].Starts)
            || (hasBreaks && first > days[0].Ends)
            || (days[0].HasSessionFillingDay && first != days[0].Starts);
        var movesEnd =
            last > Times.Ends
            || (losesDays && last < days[^1].Sessions.Max(it => it.Ends))
            || (hasBreaks && last < days[^1].Starts)
            || (days[^1].HasSessionFillingDay && last != days[^1].Ends);
        return new(movesStart ? first : Times.Starts, movesEnd ? last : Times.Ends, Period: null);
    }
}
