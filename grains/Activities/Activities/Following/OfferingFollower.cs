using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Activities;

/// <summary>Moves, cancels and restores an activity's coming days with the dates and place of its offering. Pure.</summary>
/// <param name="reason">What participants read about it.</param>
/// <param name="droppedDays">The days of a course that were cancelled with the offering, as they would return.</param>
internal sealed class OfferingFollower(
    WatchedChange change,
    StoredText reason,
    ImmutableArray<RestorableDay> droppedDays,
    DateTimeOffset now
)
{
    private readonly OfferingDateChanges _dates = new(
        change.Before?.Times ?? WeeklyTimes.None,
        change.After?.Times ?? WeeklyTimes.None,
        now
    );

    /// <summary>
    /// True while a restore is completed. It has repeated the activity's own cancellations, and its e-mails are dropped.
    /// Staff may have kept what is left, so that is only put in doubt.
    /// </summary>
    public bool IsDuringRestore { get; init; }

    public VenueLookup Venues { get; init; } = VenueLookup.None;

    public ImmutableArray<ActivityEvent> Decide(Activity activity)
    {
        if (!activity.GivesSeatsTo(change) || !activity.IsPublic)
        {
            return [];
        }

        var events = MoveCancelledDate(activity);
        events = events.AddRange(FollowDates(activity.With(events)));
        var moves = FollowPlace(activity.With(events));
        if (!moves.IsEmpty)
        {
            events = [.. events.Concat(moves).Select(MarkOtherPlace)];
        }

        return IsDuringRestore && !events.IsEmpty ? activity.MarkScheduleLost(now).Events : events;
    }

    private static ImmutableArray<ActivityEvent> EventsUnlessRefused(Decision<ActivityEvent> decision) =>
        decision.Refusal is null ? decision.Events : [];

    private static Moment ToMoment(DateTimeOffset instant) => new(instant, Local: null);

    private static ActivityEvent MarkOtherPlace(ActivityEvent followed) =>
        followed is ActivityReshaped reshaped ? reshaped with { HasOtherPlace = true } : followed;

    /// <summary>A single date that was cancelled with the offering moves too, so that it can return on the new day.</summary>
    private ImmutableArray<ActivityEvent> MoveCancelledDate(Activity activity)
    {
        if (
            activity.HaltState != ActivityHaltState.Cancelled
            || activity.Schedule.MeetingDays is not [var day]
            || activity.ScheduleDoubts.CancelledWithOffering is not [var dropped]
            || activity.IsWithdrawnBySender(day.Day)
        )
        {
            return [];
        }

        ActivityDay lost = new(dropped.Day, dropped.Starts, dropped.Ends);
        if (_dates.FindMoveOfCancelled(lost) is not { } move)
        {
            return [];
        }

        FollowedDay followed = new(day, move.From, move.To);
        var newDay = followed.NewTimes(now);
        var newDate = (followed with { Day = lost }).NewTimes(now);
        if (newDay is not { } times || newDate is not { } date)
        {
            return [];
        }

        return AttributeToOffering(RescheduleCancelled(activity, times), [new(date.Day, date.Starts, date.Ends)]);
    }

    /// <summary>No command does this, because new times resume an activity. Sessions that do not fit keep the length.</summary>
    private ImmutableArray<ActivityEvent> RescheduleCancelled(Activity activity, ActivityDay times)
    {
        var change = ChangeWithReason(activity.UnansweredChoiceRule);
        var move = change with { To = ActivityShape.Physical, Starts = ToMoment(times.Starts) };
        var withNewEnd = move with { Ends = ToMoment(times.Ends) };
        var schedule = activity.Schedule.FactsAfterRescheduling(withNewEnd, needsComingDay: true, now);
        if (!schedule.Succeeded)
        {
            schedule = activity.Schedule.FactsAfterRescheduling(move, needsComingDay: true, now);
        }

        ScheduleChangeRules rules = new(activity, Caller.System, reason.Hash, now);
        var cancellation = change with { To = ActivityShape.Cancelled };
        return EventsUnlessRefused(rules.DecideEvents(cancellation, schedule, hasOtherPlace: false));
    }

    private ImmutableArray<ActivityEvent> FollowDates(Activity activity)
    {
        var lostEarlier = (activity.ScheduleDoubts.CancelledWithOffering ?? [])
            .Select(it => new ActivityDay(it.Day, it.Starts, it.Ends))
            .ToDictionary(it => it.Day);
        var restorations = RestoreReturnedDays(activity, lostEarlier);
        var restored = activity.With(restorations);
        if (restored.HaltState != ActivityHaltState.None)
        {
            return [];
        }

        FollowedDay[] days = [.. FollowComingDays(restored, lostEarlier)];
        FollowedDay[] lost = [.. days.Where(it => IsLost(restored, it))];
        var cancellations = CancelDays(restored, lost);
        var withoutLostDays = restored.With(cancellations);

        FollowedDay[] moved = [.. days.Where(HasOtherTimes)];
        var moves = MoveOrCancelDays(withoutLostDays, moved);
        var followed = withoutLostDays.With(moves);

        var dates = days.Select(it => it.From).UnionBy(lostEarlier.Values, it => it.Day);
        var stillCancelled = StillCancelled(followed, dates, moved);
        return AttributeToOffering([.. restorations, .. cancellations, .. moves], stillCancelled);
    }

    /// <summary>A cancelled or postponed activity follows too, because it may return.</summary>
    private ImmutableArray<ActivityEvent> FollowPlace(Activity activity)
    {
        if (!activity.HasDayToCome(now) || FollowedPlace.Of(activity, Venues, change) is not { } place)
        {
            return [];
        }

        ImmutableArray<ActivityEvent> moves =
        [
            .. from move in activity.MoveTo(place.Location, place.Line, now)
            select move with
            {
                HidesHeldPlaces = place.IsWithheld,
            },
        ];
        if (place.Format == activity.Format)
        {
            return moves;
        }

        // Where the format cannot follow, people are asked to ring first until staff have entered the place.
        var reshapes = ChangeFormat(activity.With(moves), place.Format);
        return reshapes.IsEmpty
            ? activity.MarkScheduleLost(now).Events
            : AttributeToOffering([.. moves, .. reshapes], activity.ScheduleDoubts.CancelledWithOffering ?? []);
    }

    /// <summary>The number of seats stays. Nothing changes for a halted activity, which a new format would resume.</summary>
    private ImmutableArray<ActivityEvent> ChangeFormat(Activity activity, ActivityFormat format)
    {
        if (activity.HaltState != ActivityHaltState.None)
        {
            return [];
        }

        var seats = activity.CurrentSeatPlan;
        var shape = ChangeWithReason(Unanswered.Keep);
        shape =
            format == ActivityFormat.Digital
                ? shape with
                {
                    To = ActivityShape.Digital,
                    Digital = seats.Digital ?? seats.Physical,
                }
                : shape with
                {
                    To = ActivityShape.Physical,
                    Physical = seats.Digital,
                };
        return EventsUnlessRefused(
            activity.DecideScheduleChange(Caller.System, basedOn: null, shape, reason.Hash, now)
        );
    }

    /// <summary>What staff have cancelled themselves, or a sender has removed, stays cancelled.</summary>
    private ImmutableArray<ActivityEvent> RestoreReturnedDays(
        Activity activity,
        Dictionary<DateOnly, ActivityDay> lostEarlier
    )
    {
        var returned = lostEarlier
            .Values.Where(it => _dates.FindReturned(it) is not null && !activity.IsWithdrawnBySender(it.Day))
            .Select(it => it.Day)
            .ToHashSet();
        var isHalted = activity.HaltState != ActivityHaltState.None;
        var isCancelledWithOffering =
            activity.HaltState == ActivityHaltState.Cancelled
            && activity.Schedule.MeetingDays.All(it => lostEarlier.ContainsKey(it.Day));
        if (returned.Count == 0 || (isHalted && !isCancelledWithOffering))
        {
            return [];
        }

        var events = isHalted ? ResumeWithoutMissedDays(activity) : [];
        var dropped = droppedDays.RemoveAll(it => it.Day.Starts <= now || !returned.Any(it.Day.IsOn));
        var droppedDates = returned.Where(day => dropped.Any(it => it.Day.IsOn(day)));
        return events.AddRange(RestoreDays(activity.With(events), droppedDates, dropped));
    }

    /// <summary>The days that began while it was cancelled were never held. Removed days stay away too.</summary>
    private ImmutableArray<ActivityEvent> ResumeWithoutMissedDays(Activity activity)
    {
        var missed = activity.Schedule.MeetingDays.Where(it =>
            it.Starts <= now || activity.IsWithdrawnBySender(it.Day)
        );
        var shape = ChangeWithReason(activity.UnansweredChoiceRule) with
        {
            To = Enum.Parse<ActivityShape>(activity.Format.ToString()),
            Days = [.. missed.Select(it => new DayMove(it.Day, Starts: null))],
        };
        return EventsUnlessRefused(
            activity.DecideScheduleChange(Caller.System, basedOn: null, shape, reason.Hash, now)
        );
    }

    private ImmutableArray<ActivityEvent> RestoreDays(
        Activity activity,
        IEnumerable<DateOnly> days,
        ImmutableArray<RestorableDay> dropped
    ) => EventsUnlessRefused(activity.RestoreDays(Caller.System, [.. days], reason, dropped, now));

    private IEnumerable<FollowedDay> FollowComingDays(Activity activity, Dictionary<DateOnly, ActivityDay> lostEarlier)
    {
        foreach (var day in activity.Schedule.MeetingDays.Where(it => it.Starts > now))
        {
            if (lostEarlier.TryGetValue(day.Day, out var lost))
            {
                yield return new(day, lost, _dates.FindReturned(lost));
            }
            else if (_dates.FindDateBefore(day) is { } date)
            {
                yield return new(day, date, _dates.FindSuccessor(date));
            }
        }
    }

    /// <summary>A day for which people have arrived cannot be cancelled.</summary>
    private bool IsLost(Activity activity, FollowedDay day) =>
        day.NewTimes(now) is null && !CancelDays(activity, [day]).IsEmpty;

    private bool HasOtherTimes(FollowedDay day) => day.NewTimes(now) is { } times && times != day.Day;

    private ImmutableArray<ActivityEvent> CancelDays(Activity activity, FollowedDay[] days)
    {
        ImmutableArray<DateOnly> dates = [.. days.Select(it => it.Day.Day)];
        return EventsUnlessRefused(activity.CancelDays(Caller.System, dates, reason, now));
    }

    /// <summary>
    /// Days keep their length if their sessions do not fit the new one. Days that cannot move at all are cancelled,
    /// because their times no longer hold.
    /// </summary>
    private ImmutableArray<ActivityEvent> MoveOrCancelDays(Activity activity, FollowedDay[] days)
    {
        var withNewEnds = MoveDays(activity, days, keepsLength: false);
        if (withNewEnds.Refusal is null)
        {
            return withNewEnds.Events;
        }

        FollowedDay[] withNewStarts = [.. days.Where(it => it.NewTimes(now)?.Starts != it.Day.Starts)];
        var withSameLength = MoveDays(activity, withNewStarts, keepsLength: true);
        return withSameLength.Refusal is null ? withSameLength.Events : CancelDays(activity, withNewStarts);
    }

    private Decision<ActivityEvent> MoveDays(Activity activity, FollowedDay[] days, bool keepsLength)
    {
        if (days.Length == 0)
        {
            return Decision.AlreadySo;
        }

        ImmutableArray<DayMove> moves = [.. days.Select(it => ToDayMove(it, keepsLength))];
        var shape = ChangeWithReason(Unanswered.Keep) with { KeepsFormat = true };
        if (activity.Schedule.MeetingDays.Length > 1)
        {
            shape = shape with { Days = moves };
        }
        else
        {
            // People are asked whether they can still come only if it has another start.
            var keepsStart = moves[0].Starts!.Instant == days[0].Day.Starts;
            shape = shape with { Starts = keepsStart ? null : moves[0].Starts, Ends = moves[0].Ends };
        }

        return activity.DecideScheduleChange(Caller.System, basedOn: null, shape, reason.Hash, now);
    }

    private DayMove ToDayMove(FollowedDay day, bool keepsLength)
    {
        var times = day.NewTimes(now)!.Value;
        return new(day.Day.Day, ToMoment(times.Starts)) { Ends = keepsLength ? null : ToMoment(times.Ends) };
    }

    private ScheduleChange ChangeWithReason(Unanswered unanswered) =>
        new(To: default, Physical: null, Digital: null, Starts: null, Ends: null, unanswered, reason.Body);

    /// <summary>The coming dates for which the activity has no day afterwards, but for those that have moved.</summary>
    private ImmutableArray<DroppedDate> StillCancelled(
        Activity after,
        IEnumerable<ActivityDay> dates,
        FollowedDay[] moved
    )
    {
        var takingPlace = after.HaltState == ActivityHaltState.None ? after.Schedule.MeetingDays : [];
        var keptDays = takingPlace.Select(it => it.Day).Concat(moved.Select(it => it.Day.Day)).ToHashSet();
        return
        [
            .. from date in dates
            where date.Ends > now && !keptDays.Contains(date.Day)
            select new DroppedDate(date.Day, date.Starts, date.Ends),
        ];
    }

    /// <summary>The offering's centre has made the change, so only the other organisers get a task about it.</summary>
    private ImmutableArray<ActivityEvent> AttributeToOffering(
        ImmutableArray<ActivityEvent> events,
        ImmutableArray<DroppedDate> cancelled
    )
    {
        return [.. events.Select(it => it is ActivityReshaped reshaped ? Attribute(reshaped) : it)];

        ActivityReshaped Attribute(ActivityReshaped reshaped) =>
            reshaped with
            {
                Told = reshaped.Told?.Remove(change.Centre) is [_, ..] others ? others : null,
                By = change.Centre,
                IsCompared = true,
                CancelledWithOffering = cancelled,
            };
    }
}
