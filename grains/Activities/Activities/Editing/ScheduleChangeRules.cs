using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>The rules for a change of an activity's format, state or schedule. Pure.</summary>
/// <param name="reasonHash">The hash of the reason's text.</param>
internal sealed class ScheduleChangeRules(Activity activity, Caller by, string reasonHash, DateTimeOffset now)
{
    /// <inheritdoc cref="Activity.DecideScheduleChange"/>
    public Decision<ActivityEvent> Decide(
        long? basedOn,
        ScheduleChange change,
        VenueLookup? venues,
        bool isVenueMissing
    )
    {
        if (CheckRequest(basedOn, change) is { } refusal)
        {
            return refusal;
        }

        change = ResolveKeptFormat(change);
        var profile = activity.Facts!.Profile with
        {
            Place = change.Place is "" ? null : change.Place ?? activity.Facts.Profile.Place,
            Location = change.Location ?? activity.Facts.Profile.Location,
        };
        var hasOtherPlace = profile != activity.Facts.Profile;
        var hasOtherMeeting = change.Meeting is { } meeting && meeting != (activity.Facts.Meeting ?? "");
        var edit = ActivityChange.None with { Profile = profile, Meeting = change.Meeting };
        var context = ActivityContext.Empty with { Venues = venues ?? VenueLookup.None };
        var edited =
            hasOtherPlace || hasOtherMeeting
                ? activity.ChangeFactsSeatsAndRules(by, basedOn, edit, context, now)
                : Decision.AlreadySo;
        var reshaped =
            !hasOtherPlace && ChangesOnlyReason(change) && reasonHash != activity.ReasonHash
                ? edited.Then(_ => activity.CorrectScheduleChangeReason(reasonHash, now))
                : edited.Then(events => After(events).ChangeWithReason(change, hasOtherPlace));
        return reshaped
            .Then(_ => activity.ConfirmScheduleAfterRestore(Activity.HasTimeAndPlace(change), now))
            .WithFallbackRefusal(Activity.CheckVenueExists(isVenueMissing));
    }

    /// <inheritdoc cref="Activity.EditWithScheduleChange"/>
    public Decision<ActivityEvent> DecideWithEdit(
        long? basedOn,
        ActivityChange change,
        ScheduleChange shape,
        ActivityContext context
    )
    {
        if (CheckRequest(basedOn, shape) is { } refusal)
        {
            return refusal;
        }

        shape = ResolveKeptFormat(shape);
        if (shape.Location is not null)
        {
            // Staff have said which centre is the venue, so that is not inferred from the address.
            context = context with { Venues = VenueLookup.None };
        }

        var seats = change.Pools is { } pools
            ? ActivityInputValidation.ParseSeats(pools, activity.CurrentSeatPlan, change.KeptShares).Seats
            : null;

        // The new seats are tried out below, before they are checked, and a pool has one share per centre.
        if (
            ActivityInputValidation.HasDuplicateShare(seats?.Physical)
            || ActivityInputValidation.HasDuplicateShare(seats?.Digital)
        )
        {
            return ActivityRefusals.InvalidShares;
        }

        var needsComingDay = activity.Phase == ActivityPhase.Open && shape.To != activity.CurrentShape;
        var schedule = ScheduleAfterChange(shape, change.Time is null ? change.Programme : null, needsComingDay);
        if (!IsFormatOrScheduleChangedBy(change, shape, schedule.Value, seats))
        {
            var edited = activity.ChangeFactsSeatsAndRules(by, basedOn, change, context, now).Then(FollowAccess);
            var keepsReason = shape.Reason.Length == 0 && !change.RemovesReason;
            return keepsReason ? edited : edited.Then(_ => activity.CorrectScheduleChangeReason(reasonHash, now));
        }

        shape = shape with { Physical = change.Pools?.Physical, Digital = change.Pools?.Digital };
        var withoutSeats = change with { Pools = null };
        return DecideEvents(shape, schedule, activity.IsPlaceChangedBy(change), seats?.SharesUntil)
            .Then(events => activity.With(events).ApplyRemainingEdit(by, withoutSeats, context, now))
            .Then(events => activity.With(events).ConfirmScheduleAfterRestore(Activity.HasTimeAndPlace(shape), now))
            .Then(events =>
                change.RemovesReason
                    ? activity.With(events).CorrectScheduleChangeReason(reasonHash, now)
                    : Decision.AlreadySo
            )
            .Then(FollowAccess);

        Decision<ActivityEvent> FollowAccess(ImmutableArray<ActivityEvent> events)
        {
            var stored = activity.Facts!.Profile;
            var profile = change.ProfileFrom(stored) ?? stored;
            var isNewAnswer = profile.Access != stored.Access && change.Then != ActivityStep.Open;
            return isNewAnswer ? activity.With(events).CloseUnneededRegistration(now) : Decision.AlreadySo;
        }
    }

    /// <summary>The events for a schedule that has been worked out, and for the seats that follow from it.</summary>
    public Decision<ActivityEvent> DecideEvents(
        ScheduleChange change,
        Outcome<ActivityFacts> schedule,
        bool hasOtherPlace,
        DateTimeOffset? newSharesUntil = null
    )
    {
        if (activity.Phase >= ActivityPhase.Held)
        {
            return ActivityRefusals.IsOver;
        }

        if (!schedule.Succeeded)
        {
            return schedule.Refusal;
        }

        var halts = change.To is ActivityShape.Postponed or ActivityShape.Cancelled;
        var times = schedule.Value.Times;
        var seats = new SeatPlanAfterScheduleChange(activity).Plan(
            change,
            FormatAfter(change),
            halts,
            times,
            newSharesUntil,
            now
        );
        if (!seats.Succeeded)
        {
            return seats.Refusal;
        }

        var takenBack = halts ? [] : activity.TakeBackAttendanceOfMovedDay(by, times, now);
        return takenBack.IsEmpty
            ? ToEvents(change, schedule.Value, seats.Value, hasOtherPlace)
            : Decision
                .Of(takenBack)
                .Then(events => After(events).DecideEvents(change, schedule, hasOtherPlace, newSharesUntil));
    }

    private Decision<ActivityEvent> ToEvents(
        ScheduleChange change,
        ActivityFacts facts,
        PlannedSeats seats,
        bool hasOtherPlace
    )
    {
        var format = FormatAfter(change);
        ActivityReshaped reshaped = new(
            change.To,
            format,
            facts.Times,
            facts.Programme,
            change.Unanswered,
            reasonHash,
            now
        )
        {
            HasOtherPlace = hasOtherPlace,
            SignUpUntil = facts.SignUpUntil,
            CertificateAfter = activity.Certification.DaysRequiredAfterChangeTo(facts.Times, facts.Programme),
        };
        var isRescheduled = !facts.Equals(activity.Facts);
        var keepsState = activity.HaltState == activity.With(reshaped).HaltState;
        var isSameShape = keepsState && format == activity.Format && !isRescheduled && !hasOtherPlace;
        if (isSameShape && seats == activity.CurrentSeatPlan)
        {
            return change.Reason.Length == 0
                ? Decision.AlreadySo
                : activity.CorrectScheduleChangeReason(reasonHash, now);
        }

        reshaped = reshaped with { Told = isSameShape ? null : OrganisersOtherThanCaller(), By = by.Organisation };
        var moved = isRescheduled && activity.Schedule.IsWhollyMovedBy(change, now);
        var seatEvents = new RegistrationsAfterScheduleChange(activity, now).ListEvents(
            activity.With(reshaped),
            seats,
            moved
        );
        return seatEvents.Prepend(reshaped).ToImmutableArray();
    }

    private Refusal? CheckRequest(long? basedOn, ScheduleChange change) =>
        activity.CheckIsOrganiser(by) ?? activity.CheckRevision(basedOn) ?? activity.CheckShapeInput(change);

    /// <summary>False if an ordinary edit can make the whole change.</summary>
    /// <param name="after">The facts with the new schedule; null if that is invalid.</param>
    private bool IsFormatOrScheduleChangedBy(
        ActivityChange change,
        ScheduleChange shape,
        ActivityFacts? after,
        PlannedSeats? seats
    )
    {
        var hasOtherDays =
            after is not null
            && !PlannedDays.MeetingDays(after.Times, after.Programme).SequenceEqual(activity.Schedule.MeetingDays);
        var isGoingAhead = activity.Phase < ActivityPhase.Held && activity.HaltState == ActivityHaltState.None;
        var isMoved = activity.IsPlaceChangedBy(change) || hasOtherDays;
        var isExplainedMove = shape.Reason.Length > 0 && isGoingAhead && isMoved;
        var setsTimes = shape is not { Starts: null, Ends: null, Days.IsEmpty: true, AddedDay: null };
        var programmeMovesTimes = change.Programme is not null && after?.Times != activity.Times;
        if (shape.To != activity.CurrentShape || setsTimes || programmeMovesTimes || isExplainedMove)
        {
            return true;
        }

        return activity.IsPublic && seats is not null && activity.WouldTakeSeatsAway(seats);
    }

    private ActivityFormat FormatAfter(ScheduleChange change) =>
        change.To switch
        {
            ActivityShape.Physical => ActivityFormat.Physical,
            ActivityShape.Digital => ActivityFormat.Digital,
            ActivityShape.Hybrid => ActivityFormat.Hybrid,
            _ => activity.Format,
        };

    private ScheduleChange ResolveKeptFormat(ScheduleChange change) =>
        change.KeepsFormat ? change with { To = activity.CurrentShape } : change;

    /// <summary>A new programme has to fit the new times, and the old one need not.</summary>
    private Outcome<ActivityFacts> ScheduleAfterChange(
        ScheduleChange shape,
        ImmutableArray<ProgrammeSession>? programme,
        bool needsComingDay
    )
    {
        if (programme is null)
        {
            return activity.Schedule.FactsAfterRescheduling(shape, needsComingDay, now);
        }

        if (activity.Schedule.MeetingDays.Length > 1 && shape is { Starts: null, Ends: null })
        {
            var course = activity.Schedule.FactsWithNewProgramme(programme.Value, shape, needsComingDay, now);
            return course.Refusal
                ?? activity.Schedule.CheckKeepsAttendedDays(course.Value!, now)
                ?? activity.CheckTextLimits(course.Value!)
                ?? course;
        }

        var withoutProgramme = activity.Schedule with { Facts = activity.Facts! with { Programme = [] } };
        var moved = withoutProgramme.FactsAfterRescheduling(shape, needsComingDay, now);
        if (!moved.Succeeded)
        {
            return moved;
        }

        var (planned, refusal) = ActivityInputValidation.ParseFacts(
            activity.Facts.Profile,
            time: null,
            moved.Value.Times,
            programme,
            []
        );
        var facts = moved.Value with { Programme = planned?.Programme ?? [] };
        refusal ??= activity.Schedule.CheckKeepsAttendedDays(facts, now) ?? activity.CheckTextLimits(facts);
        return refusal is null ? facts : refusal;
    }

    private Decision<ActivityEvent> ChangeWithReason(ScheduleChange change, bool hasOtherPlace)
    {
        if (activity.Phase < ActivityPhase.Held && string.IsNullOrWhiteSpace(change.Reason))
        {
            return ActivityRefusals.NoReason;
        }

        var schedule = activity.Schedule.FactsAfterRescheduling(
            change,
            needsComingDay: activity.Phase == ActivityPhase.Open,
            now
        );
        return DecideEvents(change, schedule, hasOtherPlace);
    }

    private ImmutableArray<OrganisationId>? OrganisersOtherThanCaller() =>
        activity.PubliclyShownOrganisers.Where(it => it != by.Organisation).ToImmutableArray()
            is { IsEmpty: false } others
            ? others
            : null;

    /// <summary>True if a change says how things are, with a reason that may be new.</summary>
    private bool ChangesOnlyReason(ScheduleChange change) =>
        activity.ReasonHash is not null
        && change.To == activity.CurrentShape
        && change is { Physical: null, Digital: null, Starts: null, Ends: null, Days.IsEmpty: true }
        && !string.IsNullOrWhiteSpace(change.Reason);

    private ScheduleChangeRules After(ImmutableArray<ActivityEvent> events) =>
        new(activity.With(events), by, reasonHash, now);
}
