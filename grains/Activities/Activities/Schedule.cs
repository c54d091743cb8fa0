using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Activities;

/// <summary>The days of an activity: which remain, which were held, and how they move. Pure.</summary>
/// <param name="Facts">Its times, its programme and its last day for signing up.</param>
/// <param name="History">What its plan no longer says.</param>
/// <param name="IsPublic">False for a draft, of which no day is held.</param>
/// <param name="IsHalted">True while it is postponed or cancelled.</param>
/// <param name="Attended">The days with recorded attendance. Enumerated only when a past day changes.</param>
internal sealed record Schedule(
    ActivityFacts Facts, CourseHistory? History, bool IsPublic, bool IsHalted, IEnumerable<DateOnly> Attended)
{
    /// <summary>One for each day of a course, and otherwise one. Empty without exact times.</summary>
    public ImmutableArray<ActivityDay> Meetings => PlannedDays.Meetings(Times, Facts.Programme);

    /// <summary>True if the days are known, and only the hours are missing. People want to keep them free.</summary>
    public bool HasDays => Period.TryParse(Times.Period, out var period) && period.IsOfDays;

    private PlannedTime Times => Facts.Times;

    private ImmutableArray<DateOnly> Days => PlannedDays.Of(Times, Facts.Programme);

    public bool HasBegun(DateTimeOffset now) => Times.Starts is { } starts
        ? starts <= now
        : Period.TryParse(Times.Period, out var period) && period.Begins <= now;

    public bool IsPast(DateTimeOffset now) => Times.Ends is { } ends
        ? ends <= now
        : Period.TryParse(Times.Period, out var period) && period.Ends <= now;

    /// <summary>The start of the next day that has not begun; null if none remains.</summary>
    public DateTimeOffset? NextStart(DateTimeOffset now) =>
        now < Times.Starts ? Times.Starts : PlannedDays.Starts(Facts).FirstOrDefault(it => it > now);

    /// <summary>True on a day without the course, while it goes on later. Nobody stands at the door then.</summary>
    public bool IsBetweenDays(DateTimeOffset now) => NextStart(now) is not null && !Days.IsEmpty && !Days.Contains(Oslo.DayOf(now));

    public Refusal? DropsAttendedDay(ActivityFacts facts, DateTimeOffset now)
    {
        var days = PlannedDays.Meetings(facts.Times, facts.Programme).Select(it => it.Day);
        var dropped = HeldDays(now).ExceptBy(days, it => it.Day);
        return dropped.Any(it => WasAttended(it, now)) ? ActivityRefusals.DayWasHeld : null;
    }

    public CourseHistory? HistoryAfter(
        PlannedTime times, ImmutableArray<ShownSession> programme, ActivityFormat heldAs, DateTimeOffset at)
    {
        if (!IsPublic)
        {
            return null;
        }

        var profile = Facts.Profile;
        var days = PlannedDays.Meetings(times, programme).Select(it => it.Day).ToHashSet();
        var held = HeldDays(at).Where(it => it.Ends <= at)
            .Select(it => new HeldDay(it.Starts, heldAs, profile.Place, profile.Location));

        var droppedFirstDay = History?.DroppedFirstDay;
        if (days.Count > 0 && days.Count < Meetings.Length && Meetings.Skip(1).Any(it => it.Day == days.Min()))
        {
            droppedFirstDay ??= Meetings[0].Day;
        }

        // Of days that move, feeds have shown only the next. The first one has the activity's own id, which moves with it.
        var next = Meetings.Where(it => it.Ends > at).Take(1).Except(droppedFirstDay is null ? Meetings.Take(1) : []);
        var announced = days.Count < Meetings.Length ? Meetings : next;
        var dropped = announced.Select(it => new DroppedDate(it.Day, it.Starts, it.Ends)).Concat(History?.Dropped ?? []);
        CourseHistory history = new(
            [.. (History?.Held ?? []).UnionBy(held, it => it.Starts).Where(it => days.Contains(Oslo.DayOf(it.Starts)))],
            [.. dropped.Where(it => it.Ends > at && !days.Contains(it.Day)).OrderBy(it => it.Starts)],
            droppedFirstDay);
        return history is { Held: [], Dropped: [], DroppedFirstDay: null } ? null : history;
    }

    /// <summary>The times and the programme after a change.</summary>
    public Outcome<ActivityFacts> Rescheduled(ShapeChange change, bool needsComingDay, DateTimeOffset now)
    {
        var isSame = change is { Starts: null, Ends: null, Days.IsEmpty: true };
        if (change.To is ActivityShape.Postponed or ActivityShape.Cancelled)
        {
            return isSame ? Facts : ActivityRefusals.DateOfNothing;
        }

        var (starts, notStarts) = change.Starts is { } start ? Oslo.InstantOf(start) : (null, null);
        var (ends, notEnds) = change.Ends is { } end ? Oslo.InstantOf(end) : (null, null);
        if ((notStarts ?? notEnds) is { } mistimed)
        {
            return mistimed;
        }

        if (starts <= now || (isSame && needsComingDay && NextStart(now) is null))
        {
            return ActivityRefusals.DateToCome;
        }

        var moved = (starts, change.Days.IsEmpty) switch
        {
            (null, true) => Facts,
            (null, false) => WithDaysMoved(change.Days, now),
            ({ } next, true) => WithNextStart(next, now),
            _ => ActivityRefusals.WrongDays,
        };
        if (moved.Succeeded && starts is null && ends is { } newEnd && Meetings.Length > 1)
        {
            return newEnd > now ? WithLastDayEnding(moved.Value, newEnd) : ActivityRefusals.DateToCome;
        }

        return isSame || !moved.Succeeded ? moved : WithEnd(moved.Value, ends ?? moved.Value.Times.Ends);
    }

    /// <summary>The end after the whole activity has moved, by local time.</summary>
    public DateTimeOffset? EndFrom(DateTimeOffset starts) =>
        Times is { Starts: { } from, Ends: { } to } ? Oslo.Moved(to, from, starts) : null;

    /// <summary>The same for the programme.</summary>
    public ImmutableArray<ShownSession> ProgrammeFrom(DateTimeOffset starts) =>
        Times.Starts is { } from && from != starts ? [.. Moved(Facts.Programme, from, starts)] : Facts.Programme;

    /// <summary>The same for the last day for signing up, which follows until the activity has begun.</summary>
    public DateOnly? SignUpUntilFrom(DateTimeOffset? starts, DateTimeOffset now)
    {
        var hasBegun = IsHalted ? !HeldDays(now).IsEmpty : IsPublic && HasBegun(now);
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
    public Outcome<ActivityFacts> Without(DateOnly day, DateTimeOffset now) =>
        WithDaysMoved([new(day, Starts: null)], now);

    /// <summary>True if it meets at a time that an earlier schedule lacks. Dropping a day moves nothing.</summary>
    public bool IsMovedFrom(Schedule earlier) =>
        Times.Period != earlier.Times.Period || Meetings.Except(earlier.Meetings).Any();

    /// <summary>
    /// The days that have begun, of a course under way. Days that passed while it was postponed were not held.
    /// </summary>
    private ImmutableArray<ActivityDay> HeldDays(DateTimeOffset now)
    {
        if (IsHalted)
        {
            return [.. Meetings.SkipLast(1).Where(day => History?.Held.Any(it => it.Starts == day.Starts) == true)];
        }

        var isUnderWay = IsPublic && Meetings.Any(it => it.Starts > now);
        return isUnderWay ? Meetings.RemoveAll(it => it.Starts > now) : [];
    }

    private bool WasAttended(ActivityDay day, DateTimeOffset now) =>
        day.Starts <= now && Attended.Contains(PlannedDays.Of(day.Starts, Times.Starts!.Value));

    private static IEnumerable<ShownSession> Moved(
        IEnumerable<ShownSession> sessions, DateTimeOffset from, DateTimeOffset to) =>
        sessions.Select(
            it => it with { Starts = Oslo.Moved(it.Starts, from, to), Ends = Oslo.Moved(it.Ends, from, to) });

    /// <summary>
    /// A course's days come from its programme, so that has to follow a new end.
    /// An end on a later day only makes room for more sessions.
    /// </summary>
    private static Outcome<ActivityFacts> WithLastDayEnding(ActivityFacts facts, DateTimeOffset ends)
    {
        var kept = facts.Programme.RemoveAll(it => it.Starts >= ends);
        if (kept.IsEmpty)
        {
            return ActivityRefusals.EndsBefore;
        }

        var last = kept.Max(it => it.Ends);
        var isCut = kept.Length < facts.Programme.Length;
        var isExtended = !isCut && ends > facts.Times.Ends && Oslo.DayOf(last) == Oslo.DayOf(ends);
        var sessions = kept.Select(it => it.Ends > ends || (isExtended && it.Ends == last) ? it with { Ends = ends } : it);
        return WithEnd(facts with { Programme = [.. sessions] }, isCut && last < ends ? last : ends);
    }

    private static Outcome<ActivityFacts> WithEnd(ActivityFacts facts, DateTimeOffset? ends)
    {
        var times = facts.Times with { Ends = ends };
        var refusal = times.Starts is null || ends is null ? ActivityRefusals.NoTime
            : ends <= times.Starts ? ActivityRefusals.EndsBefore
            : ActivityDraft.Check(times, facts.Programme);
        return refusal is null ? facts with { Times = times } : refusal;
    }

    /// <summary>Moves all that has not been held.</summary>
    private Outcome<ActivityFacts> WithNextStart(DateTimeOffset starts, DateTimeOffset now)
    {
        var held = HeldDays(now);
        if (held.IsEmpty)
        {
            PlannedTime times = new(starts, EndFrom(starts), Period: null);
            var lastDay = SignUpUntilFrom(starts, now);
            return Facts with { Times = times, Programme = ProgrammeFrom(starts), SignUpUntil = lastDay };
        }

        var remaining = Meetings.RemoveRange(held);
        var moves = remaining.Select(it => new DayMove(it.Day, new(Oslo.Moved(it.Starts, remaining[0].Starts, starts), null)));
        return WithDaysMoved([.. moves], now);
    }

    private Outcome<ActivityFacts> WithDaysMoved(ImmutableArray<DayMove> moves, DateTimeOffset now)
    {
        var meetings = Meetings;
        var named = moves.Select(it => it.Day).ToArray();
        if (meetings.Length < 2 || meetings.Count(it => named.Contains(it.Day)) != moves.Length)
        {
            return ActivityRefusals.WrongDays;
        }

        if (meetings.Any(it => named.Contains(it.Day) && WasAttended(it, now)))
        {
            return ActivityRefusals.DayWasHeld;
        }

        List<ShownSession> sessions = [];
        foreach (var day in meetings)
        {
            var move = moves.FirstOrDefault(it => it.Day == day.Day);
            var (starts, refusal) = move?.Starts is { } moment ? Oslo.InstantOf(moment) : (null, null);
            if (refusal is not null || starts <= now)
            {
                return refusal ?? ActivityRefusals.DateToCome;
            }

            sessions.AddRange(move is { Starts: null } ? [] : SessionsOf(day, starts));
        }

        if (sessions.Count == 0)
        {
            return ActivityRefusals.WrongDays;
        }

        var facts = WithSessions([.. sessions.OrderBy(it => it.Starts)]);
        if (moves.Count(it => it.Starts is not null) == meetings.Length)
        {
            facts = facts with { SignUpUntil = SignUpUntilFrom(facts.Times.Starts, now) };
        }

        var left = meetings.Length - moves.Count(it => it.Starts is null);
        return PlannedDays.Meetings(facts.Times, facts.Programme).Length == left ? facts : ActivityRefusals.WrongDays;
    }

    private IEnumerable<ShownSession> SessionsOf(ActivityDay day, DateTimeOffset? movedTo)
    {
        var first = Times.Starts!.Value;
        var sessions = Facts.Programme.Where(
            it => PlannedDays.Of(it.Starts, first) == PlannedDays.Of(day.Starts, first));
        return movedTo is { } to ? Moved(sessions, day.Starts, to) : sessions;
    }

    /// <summary>The start and the end follow the first and the last session, if those have changed.</summary>
    private ActivityFacts WithSessions(ImmutableArray<ShownSession> sessions)
    {
        var first = sessions[0].Starts;
        var last = sessions.Max(it => it.Ends);
        var starts = first == Meetings[0].Starts ? Times.Starts : first;
        var ends = last == Meetings[^1].Ends ? Times.Ends : last;
        return Facts with { Times = new(starts, ends, Period: null), Programme = sessions };
    }
}
