namespace NetworkBackend.Activities.Seating;

/// <summary>
/// What becomes of a registration once it is made: cancelling, accepting an offer, and changing its size or mode. For
/// organisers and the registrant; the grain checks which of them calls. Pure.
/// </summary>
internal sealed class Bookings(Seats seats, SeatRules rules, ActivityTimeline timeline)
{
    private Waitlist Waitlist => new(seats, rules, timeline);

    /// <summary>Cancels a registration before the last day starts; afterwards it counts as attendance data and stays.</summary>
    public Decision<ActivityEvent> CancelRegistration(RegistrationId id, bool isOwn, DateTimeOffset now) =>
        seats.FindRegistration(id) switch
        {
            null => ActivityRefusals.NoRegistration,
            { State: RegistrationState.Cancelled } => Decision.AlreadySo,
            _ when timeline.HasTakenPlace(now) => ActivityRefusals.CountsStay,
            { } registration => EndRegistration(registration, isOwn ? SeatCause.Withdrawal : SeatCause.Removal, now),
        };

    /// <summary>
    /// Cancels a registration. Organisers can also undo one that they added late, which then leaves the counts.
    /// </summary>
    public Decision<ActivityEvent> CancelOrUndoRegistration(RegistrationId id, bool isOwn, DateTimeOffset now)
    {
        var registration = seats.FindRegistration(id);
        return !isOwn && registration is { IsAddedLate: true, State: not RegistrationState.Cancelled }
            ? EndRegistration(registration, SeatCause.Removal, now)
            : CancelRegistration(id, isOwn, now);
    }

    public Decision<ActivityEvent> CancelIfUnchanged(ShownRegistration shown, bool isOwn, DateTimeOffset now)
    {
        var state = seats.FindRegistration(shown.Id)?.State;
        var hasChanged = state is not (null or RegistrationState.Cancelled) && state != shown.State;
        return hasChanged ? ActivityRefusals.RegistrationChanged : CancelOrUndoRegistration(shown.Id, isOwn, now);
    }

    /// <summary>A cancelled registration needs no note about health any more.</summary>
    public Decision<ActivityEvent> CancelAndEraseNotes(RegistrationCancellation request, bool isOwn, DateTimeOffset now)
    {
        var cancellation = request.ShownState is { } state
            ? CancelIfUnchanged(new ShownRegistration(request.Id, state), isOwn, now)
            : CancelOrUndoRegistration(request.Id, isOwn, now);
        return cancellation.Writing(RegistrantErasureStatements.EraseNotes([request.Id]));
    }

    /// <summary>Repeats a cancellation after a restore. It was made in time, also if the activity has begun since.</summary>
    public Decision<ActivityEvent> RepeatCancellation(RegistrationId id, SeatCause cause, DateTimeOffset now) =>
        seats.FindRegistration(id) is { State: not RegistrationState.Cancelled } registration
            ? EndRegistration(registration, cause, now)
            : Decision.AlreadySo;

    /// <summary>
    /// Ends the registrations of erased people, and gives their seats to the waiting list. From the last day on they
    /// stay in the counts.
    /// </summary>
    public Decision<ActivityEvent> ReleaseSeatsOfErased(ImmutableArray<RegistrationId> erased, DateTimeOffset now)
    {
        if (timeline.HasTakenPlace(now))
        {
            return Decision.AlreadySo;
        }

        var registrations = erased.Select(seats.FindRegistration).OfType<Registration>();
        var expected = registrations.Where(it => timeline.IsExpectedToAttend(it, now));
        var allocation = SeatAllocation.Unchanged(seats).CancelAsErased(expected);
        return allocation.ChangedRegistrations.IsEmpty
            ? Decision.AlreadySo
            : Waitlist.ChangeAndFillFreeSeats(allocation, SeatCause.Withdrawal, now);
    }

    /// <summary>Accepts the offered seats. After a format or schedule change, that also confirms the attendance.</summary>
    /// <param name="waitsForCall">True if no e-mail tells of the offer, and staff have a number to call.</param>
    public Decision<ActivityEvent> AcceptSeatOffer(RegistrationId id, DateTimeOffset now, bool waitsForCall = false) =>
        seats.FindRegistration(id) switch
        {
            null => ActivityRefusals.NoRegistration,
            { State: RegistrationState.Registered or RegistrationState.Attended } => Decision.AlreadySo,
            { State: RegistrationState.Cancelled, Cause: SeatCause.OfferExpired } => ActivityRefusals.OfferExpired,
            { State: not RegistrationState.Offered } => ActivityRefusals.NothingOffered,
            { } offer when OfferDeadline(offer, waitsForCall) <= now => ActivityRefusals.OfferExpired,
            { } offer => seats.EventsFor(offer.SettledAs(RegistrationState.Registered)),
        };

    /// <summary>
    /// Changes the number of people. Whoever has a seat keeps it: a larger group needs free seats. On the waiting list
    /// the place stays the same.
    /// </summary>
    public Decision<ActivityEvent> ResizeParty(RegistrationId id, int party, DateTimeOffset now)
    {
        if (seats.FindRegistration(id) is not { } registration)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (registration.Party == party)
        {
            return Decision.AlreadySo;
        }

        var resized = registration with { Party = party };
        if ((CheckIsExpected(registration, now) ?? CheckCanResize(registration, resized)) is { } refusal)
        {
            return refusal;
        }

        var allocation = SeatAllocation.Unchanged(seats).WithChangedRegistration(resized);
        return Waitlist.ChangeAndFillFreeSeats(allocation, SeatCause.Withdrawal, now);
    }

    /// <summary>
    /// Confirms the mode of attendance after a format or schedule change, or switches to the other mode.
    /// </summary>
    public Decision<ActivityEvent> ChooseAttendanceMode(RegistrationId id, AttendanceMode mode, DateTimeOffset now)
    {
        if (seats.FindRegistration(id) is not { } registration)
        {
            return ActivityRefusals.NoRegistration;
        }

        if ((CheckIsExpected(registration, now) ?? CheckModeIsOpen(mode, now)) is { } refusal)
        {
            return refusal;
        }

        if (registration.Mode != mode)
        {
            return SwitchMode(registration, mode, now);
        }

        return registration.ChooseUntil is null
            ? Decision.AlreadySo
            : seats.EventsFor(registration with { ChooseUntil = null });
    }

    public bool IsPartyTooLarge(SeatPool pool, Registration registration) =>
        registration.Party > rules.LargestParty || !pool.CanEverFit(registration);

    private Decision<ActivityEvent> EndRegistration(Registration registration, SeatCause cause, DateTimeOffset now)
    {
        // Somebody who leaves a course keeps the days that they attended. An entry that is undone had none.
        var isUndone = registration.IsAddedLate && cause == SeatCause.Removal && timeline.HasTakenPlace(now);
        var days = timeline.DaysAttendedBy(registration);
        var withDays = days.IsEmpty ? registration : registration with { Days = isUndone ? [] : days };
        var allocation = SeatAllocation.Unchanged(seats).CancelWithRepeats(withDays, cause, now);
        return Waitlist.ChangeAndFillFreeSeats(allocation, cause, now);
    }

    /// <summary>A registration that switches modes goes to the end of the order there.</summary>
    private Decision<ActivityEvent> SwitchMode(Registration registration, AttendanceMode mode, DateTimeOffset now)
    {
        var pool = seats.Of(mode)!;
        var switched = registration with { Order = seats.NextOrder, Mode = mode, Cause = SeatCause.Switched };
        switched = switched.SettledAs(registration.State);
        if (!pool.CanEverFit(switched))
        {
            return ActivityRefusals.PartyTooLarge;
        }

        var hasRoom = pool.HasRoomFor(switched, rules.MostPasses);
        if (registration.IsShownAsSeated && !hasRoom)
        {
            return ActivityRefusals.ModeFull;
        }

        var seated =
            registration.State == RegistrationState.Attended ? registration.State : RegistrationState.Registered;
        var state = hasRoom ? seated : RegistrationState.Waitlisted;
        var allocation = SeatAllocation.Unchanged(seats).WithChangedRegistration(switched with { State = state });
        return Waitlist.ChangeAndFillFreeSeats(allocation, SeatCause.Switched, now);
    }

    private DateTimeOffset? OfferDeadline(Registration offer, bool waitsForCall) =>
        waitsForCall ? Waitlist.UnreachedOfferDeadline(offer) : offer.OfferUntil;

    private Refusal? CheckIsExpected(Registration registration, DateTimeOffset now) =>
        timeline.IsExpectedToAttend(registration, now) ? null : ActivityRefusals.RegistrationOver;

    private Refusal? CheckModeIsOpen(AttendanceMode mode, DateTimeOffset now)
    {
        if (!timeline.IsAllocatingSeats(now))
        {
            return ActivityRefusals.NotOpen;
        }

        return seats.Of(mode) is null ? ActivityRefusals.NoSuchMode : null;
    }

    private Refusal? CheckCanResize(Registration registration, Registration resized)
    {
        if (!timeline.IsGoingAhead || seats.Of(registration.Mode) is not { } pool)
        {
            return ActivityRefusals.NotOpen;
        }

        if (IsPartyTooLarge(pool, resized))
        {
            return ActivityRefusals.PartyTooLarge;
        }

        var needsMoreSeats = registration.IsShownAsSeated && resized.Party > registration.Party;
        return needsMoreSeats && !HasRoomToGrow(pool, registration, resized) ? ActivityRefusals.GroupFull : null;
    }

    /// <summary>
    /// A repeat that the pool does not count has no seats to give back. It gets the same answer as if it had.
    /// </summary>
    private bool HasRoomToGrow(SeatPool pool, Registration registration, Registration enlarged) =>
        registration.RepeatOf is null
            ? pool.Remove(registration).HasRoomFor(enlarged, rules.MostPasses)
            : pool.HasRoomFor(enlarged with { Party = enlarged.Party - registration.Party }, rules.MostPasses);
}
