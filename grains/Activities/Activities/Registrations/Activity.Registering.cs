using System.Text.Json.Serialization;
using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>Changes to registrations, the waiting list and attendance.</summary>
internal sealed partial record Activity
{
    private const int MaxChangesPerEvent = 1000;

    /// <summary>The time of the next automatic change; null if none is due.</summary>
    [JsonIgnore]
    public DateTimeOffset? NextAutomaticChangeAt =>
        new[]
        {
            IsGoingAhead ? Seats.NextEnd : null,
            HaltState == ActivityHaltState.None && Phase < ActivityPhase.Held ? SeatsReservedUntil : null,
            RegistrantsErasureDueAt,
            AreRegistrantsForgotten ? null : Seats.NextForgotten,
            HasRepeatedSignUpsToConvert && Phase < ActivityPhase.Held ? Created : null,
        }.Min();

    /// <summary>
    /// The time at which the link between registrations and persons is deleted. For an activity postponed without a
    /// date, the period counts from the postponement if that is later than the end.
    /// </summary>
    [JsonIgnore]
    public DateTimeOffset? RegistrantsErasureDueAt =>
        AreRegistrantsForgotten || Seats.All.IsEmpty || Times.Ends is not { } ends
            ? null
            : (HaltState == ActivityHaltState.Postponed && Changed > ends ? Changed : ends).AddDays(
                SeatRules.RetentionDays
            );

    /// <summary>
    /// When the details of one registrant are erased; null if that has happened, or if the activity has no end yet.
    /// </summary>
    public DateTimeOffset? ErasureTimeOf(Registration registration)
    {
        if (AreRegistrantsForgotten || registration.Cause == SeatCause.Erased)
        {
            return null;
        }

        var forEverybody = RegistrantsErasureDueAt;
        return registration.ErasureDueAt is { } own && (forEverybody is null || own <= forEverybody)
            ? own
            : forEverybody;
    }

    /// <summary>
    /// Cancels a registration before the last day starts; afterwards it counts as attendance data and stays. For
    /// organisers and the registrant; the grain checks which of them calls.
    /// </summary>
    public Decision<ActivityEvent> CancelRegistration(RegistrationId id, bool isOwn, DateTimeOffset now) =>
        Seats.FindRegistration(id) switch
        {
            null => ActivityRefusals.NoRegistration,
            { State: RegistrationState.Cancelled } => Decision.AlreadySo,
            _ when HasTakenPlace(now) => ActivityRefusals.CountsStay,
            { } registration => EndRegistration(registration, isOwn ? SeatCause.Withdrawal : SeatCause.Removal, now),
        };

    /// <summary>
    /// Cancels a registration. Organisers can also undo one that they added late, which then leaves the counts.
    /// </summary>
    public Decision<ActivityEvent> CancelOrUndoRegistration(RegistrationId id, bool isOwn, DateTimeOffset now)
    {
        var registration = Seats.FindRegistration(id);
        return !isOwn && registration is { IsAddedLate: true, State: not RegistrationState.Cancelled }
            ? EndRegistration(registration, SeatCause.Removal, now)
            : CancelRegistration(id, isOwn, now);
    }

    /// <summary>A cancelled registration needs no note about health any more.</summary>
    public Decision<ActivityEvent> CancelAndEraseNotes(RegistrationCancellation request, bool isOwn, DateTimeOffset now)
    {
        var cancellation = request.ShownState is { } state
            ? CancelIfUnchanged(new ShownRegistration(request.Id, state), isOwn, now)
            : CancelOrUndoRegistration(request.Id, isOwn, now);
        return cancellation.Writing(RegistrantErasureStatements.EraseNotes([request.Id]));
    }

    public Decision<ActivityEvent> CancelIfUnchanged(ShownRegistration shown, bool isOwn, DateTimeOffset now)
    {
        var state = Seats.FindRegistration(shown.Id)?.State;
        var hasChanged = state is not (null or RegistrationState.Cancelled) && state != shown.State;
        return hasChanged ? ActivityRefusals.RegistrationChanged : CancelOrUndoRegistration(shown.Id, isOwn, now);
    }

    /// <summary>
    /// Ends the registrations of erased people, and gives their seats to the waiting list. From the last day on they
    /// stay in the counts.
    /// </summary>
    public Decision<ActivityEvent> ReleaseSeatsOfErased(ImmutableArray<RegistrationId> erased, DateTimeOffset now)
    {
        if (HasTakenPlace(now))
        {
            return Decision.AlreadySo;
        }

        var allocation = erased
            .Select(Seats.FindRegistration)
            .OfType<Registration>()
            .Where(it => IsExpectedToAttend(it, now))
            .Aggregate(SeatAllocation.Unchanged(Seats), (current, registration) =>
                current.WithChangedRegistration(CancelAsErased(registration))
            );
        return ToSeatDecision(
            IsAllocatingSeats(now) && !allocation.ChangedRegistrations.IsEmpty
                ? SeatAllocatorAt(now).FillFreeSeats(allocation, SeatCause.Withdrawal)
                : allocation
        );
    }

    /// <summary>Accepts the offered seats.</summary>
    /// <param name="waitsForCall">True if no e-mail tells of the offer, and staff have a number to call.</param>
    public Decision<ActivityEvent> AcceptSeatOffer(RegistrationId id, DateTimeOffset now, bool waitsForCall = false) =>
        Seats.FindRegistration(id) switch
        {
            null => ActivityRefusals.NoRegistration,
            { State: RegistrationState.Registered or RegistrationState.Attended } => Decision.AlreadySo,
            { State: RegistrationState.Cancelled, Cause: SeatCause.OfferExpired } => ActivityRefusals.OfferExpired,
            { State: not RegistrationState.Offered } => ActivityRefusals.NothingOffered,
            { } registration
                when (waitsForCall ? UnreachedOfferDeadline(registration) : registration.OfferUntil) <= now =>
                ActivityRefusals.OfferExpired,
            // Accepting a seat after a format or schedule change also answers the question about attendance.
            { } registration => ToSeatDecision(
                SeatAllocation
                    .Unchanged(Seats)
                    .WithChangedRegistration(
                        registration with
                        {
                            State = RegistrationState.Registered,
                            OfferUntil = null,
                            ChooseUntil = null,
                        }
                    )
            ),
        };

    /// <summary>A larger party adds people, which a key that only writes cannot do while the form is closed.</summary>
    public Decision<ActivityEvent> ResizePartyFor(Caller by, RegistrationId id, int party, DateTimeOffset now)
    {
        var addsPeople = party > Seats.FindRegistration(id)?.Party;
        return addsPeople && IsClosedForWriteOnlyKey(by, now) ? ActivityRefusals.NotOpen : ResizeParty(id, party, now);
    }

    /// <summary>
    /// Changes the number of people. Whoever has a seat keeps it: a larger group needs free seats. On the waiting list
    /// the place stays the same.
    /// </summary>
    public Decision<ActivityEvent> ResizeParty(RegistrationId id, int party, DateTimeOffset now)
    {
        if (Seats.FindRegistration(id) is not { } registration)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (registration.Party == party)
        {
            return Decision.AlreadySo;
        }

        if (!IsExpectedToAttend(registration, now))
        {
            return ActivityRefusals.RegistrationOver;
        }

        if (!IsGoingAhead || Seats.Of(registration.Mode) is not { } pool)
        {
            return ActivityRefusals.NotOpen;
        }

        var resized = registration with { Party = party };
        if (IsPartyTooLarge(pool, resized))
        {
            return ActivityRefusals.PartyTooLarge;
        }

        var needsMoreSeats = registration.IsShownAsSeated && party > registration.Party;
        if (needsMoreSeats && !HasRoomToGrow(pool, registration, resized))
        {
            return ActivityRefusals.GroupFull;
        }

        var allocation = SeatAllocation.Unchanged(Seats).WithChangedRegistration(resized);
        return ToSeatDecision(
            IsAllocatingSeats(now) ? SeatAllocatorAt(now).FillFreeSeats(allocation, SeatCause.Withdrawal) : allocation
        );
    }

    /// <summary>
    /// A repeat that the pool does not count has no seats to give back. It gets the same answer as if it had.
    /// </summary>
    private bool HasRoomToGrow(SeatPool pool, Registration registration, Registration enlarged) =>
        registration.RepeatOf is null
            ? pool.Remove(registration).HasRoomFor(enlarged, SeatRules.MostPasses)
            : pool.HasRoomFor(enlarged with { Party = enlarged.Party - registration.Party }, SeatRules.MostPasses);

    /// <summary>
    /// Confirms the mode of attendance after a format or schedule change, or switches to the other mode.
    /// </summary>
    public Decision<ActivityEvent> ChooseAttendanceMode(RegistrationId id, AttendanceMode mode, DateTimeOffset now)
    {
        if (Seats.FindRegistration(id) is not { } registration)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (!IsExpectedToAttend(registration, now))
        {
            return ActivityRefusals.RegistrationOver;
        }

        if (!IsAllocatingSeats(now))
        {
            return ActivityRefusals.NotOpen;
        }

        if (Seats.Of(mode) is not { } pool)
        {
            return ActivityRefusals.NoSuchMode;
        }

        if (registration.Mode == mode)
        {
            return registration.ChooseUntil is null
                ? Decision.AlreadySo
                : ToSeatDecision(
                    SeatAllocation.Unchanged(Seats).WithChangedRegistration(registration with { ChooseUntil = null })
                );
        }

        // A registration that switches modes goes to the end of the order there.
        var switched = registration with
        {
            Order = Seats.NextOrder,
            Mode = mode,
            OfferUntil = null,
            ChooseUntil = null,
            Cause = SeatCause.Switched,
        };
        if (!pool.CanEverFit(switched))
        {
            return ActivityRefusals.PartyTooLarge;
        }

        var hasRoom = pool.HasRoomFor(switched, SeatRules.MostPasses);
        if (registration.IsShownAsSeated && !hasRoom)
        {
            return ActivityRefusals.ModeFull;
        }

        var seated =
            registration.State == RegistrationState.Attended ? registration.State : RegistrationState.Registered;
        var state = hasRoom ? seated : RegistrationState.Waitlisted;
        var allocation = SeatAllocation.Unchanged(Seats).WithChangedRegistration(switched with { State = state });
        return ToSeatDecision(SeatAllocatorAt(now).FillFreeSeats(allocation, SeatCause.Switched));
    }

    /// <summary>
    /// Records that a registrant attended, of an activity over several days on the given one or the one that it is.
    /// Somebody from the waiting list who came anyway counts, even if the seats are full.
    /// </summary>
    public Decision<ActivityEvent> RecordAttendance(
        Caller by,
        RegistrationId id,
        DateTimeOffset now,
        DateOnly? day = null
    ) =>
        (CheckIsOrganiser(by), Seats.FindRegistration(id)) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => ActivityRefusals.NoRegistration,
            _ when !TakesPlaceOn(day) => ActivityRefusals.NotADay,
            (_, { State: RegistrationState.Attended } registration)
                when DayToRecordAttendance(day, now) is not { } on || DaysAttendedBy(registration).Contains(on) =>
                Decision.AlreadySo,
            (_, { State: RegistrationState.Cancelled }) => ActivityRefusals.WasCancelled,
            _ when CheckTakesAttendance(day, now) is { } closed => closed,
            (_, { } registration) => ToSeatDecision(
                SeatAllocation
                    .Unchanged(Seats)
                    .WithChangedRegistration(
                        registration with
                        {
                            State = RegistrationState.Attended,
                            OfferUntil = null,
                            ChooseUntil = null,
                            Cause = registration.IsWaiting ? SeatCause.CameAnyway : registration.Cause,
                            Days = DayToRecordAttendance(day, now) is { } on
                                ? [.. DaysAttendedBy(registration).Append(on).Order()]
                                : registration.Days,
                        }
                    )
            ),
        };

    /// <summary>
    /// Reverts a recorded attendance, for example after a tick at the wrong name; of several days the given one, or the
    /// last. Nobody is notified, because no seat was given or taken.
    /// </summary>
    public Decision<ActivityEvent> TakeBackAttendance(Caller by, RegistrationId id, DateOnly? day = null) =>
        (CheckIsOrganiser(by), Seats.FindRegistration(id)) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => ActivityRefusals.NoRegistration,
            _ when !TakesPlaceOn(day) => ActivityRefusals.NotADay,
            (_, { State: not RegistrationState.Attended }) => Decision.AlreadySo,
            (_, { } registration)
                when day is { } one && DaysAttendedBy(registration) is { IsEmpty: false } days && !days.Contains(one) =>
                Decision.AlreadySo,
            _ when IsAttendanceFinal => ActivityRefusals.IsOver,
            (_, { } registration) when DaysAttendedBy(registration) is { Length: > 1 } days => ToSeatDecision(
                SeatAllocation
                    .Unchanged(Seats)
                    .WithChangedRegistration(registration with { Days = days.Remove(day ?? days[^1]) })
            ),
            (_, { } registration) => ToSeatDecision(
                SeatAllocation
                    .Unchanged(Seats)
                    .WithChangedRegistration(
                        registration with
                        {
                            State =
                                registration.Cause == SeatCause.CameAnyway
                                    ? RegistrationState.Waitlisted
                                    : RegistrationState.Registered,
                            Cause = SeatCause.Free,
                            Days = registration.Days is null ? null : [],
                        }
                    )
            ),
        };

    /// <summary>Why no certificate can be issued for a registration; null if one can.</summary>
    public Refusal? CheckCanCertify(RegistrationId id)
    {
        if (Seats.FindRegistration(id) is not { } registration)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (registration.State != RegistrationState.Attended && !registration.LeftAfterAttending)
        {
            return ActivityRefusals.NotAttended;
        }

        if (DaysRequiredForCertificate is not { } needed || DaysAttendedBy(registration) is not { IsEmpty: false } days)
        {
            return null;
        }

        return days.Length < needed
            ? ActivityRefusals.TooFewDaysAttended(days.Length, DaysIfMultiDay.Length, needed)
            : null;
    }

    /// <summary>
    /// Applies all changes that are due: expires offers and choices, releases the shares, and deletes the link between
    /// registrations and persons, for those who signed off a week after that.
    /// </summary>
    public Decision<ActivityEvent> ApplyDueChanges(DateTimeOffset now)
    {
        List<ActivityEvent> events = [];
        var activity = this;
        void Add(IEnumerable<ActivityEvent> changes)
        {
            foreach (var change in changes)
            {
                events.Add(change);
                activity = activity.With(change);
            }
        }

        if (HasRepeatedSignUpsToConvert && Phase < ActivityPhase.Held)
        {
            Add([ConvertRepeatsToRealRegistrations(now)]);
        }

        if (SeatsReservedUntil <= now && HaltState == ActivityHaltState.None && Phase < ActivityPhase.Held)
        {
            Add([new SharesReleased()]);
            Add(activity.FillFreeSeats(SeatCause.SharesReleased, now));
        }

        if (IsGoingAhead)
        {
            Add(activity.ExpireOffersAndChoices(now));
        }

        if (RegistrantsErasureDueAt <= now)
        {
            Add(
                HaltState == ActivityHaltState.None
                    ? []
                    : ToChangeEvents(activity.Seats, CancelRemainingAsErased(SeatAllocation.Unchanged(activity.Seats)))
            );
            Add([new RegistrantsForgotten()]);
        }
        else if (!activity.AreRegistrantsForgotten)
        {
            Add(
                ToChangeEvents(activity.Seats, MarkDueRegistrantsErased(SeatAllocation.Unchanged(activity.Seats), now))
            );
        }

        return events.Count == 0 ? Decision.AlreadySo : events.ToImmutableArray();
    }

    /// <summary>Gives free seats to the waiting list.</summary>
    private ImmutableArray<ActivityEvent> FillFreeSeats(SeatCause cause, DateTimeOffset now) =>
        IsAllocatingSeats(now)
            ? ToChangeEvents(Seats, SeatAllocatorAt(now).FillFreeSeats(SeatAllocation.Unchanged(Seats), cause))
            : [];

    /// <summary>True if the public sees a free seat.</summary>
    private bool HasFreeSeat =>
        Enum.GetValues<AttendanceMode>()
            .Select(Seats.Of)
            .OfType<SeatPool>()
            .Any(pool =>
                pool.HasRoomFor(
                    new Registration(
                        default,
                        Seats.NextOrder,
                        AttendanceMode.Physical,
                        1,
                        null,
                        RegistrationState.Registered,
                        SeatCause.Free
                    ),
                    SeatRules.MostPasses
                )
            );

    /// <summary>True from the start of the last day on, unless the activity was postponed or cancelled.</summary>
    private bool HasTakenPlace(DateTimeOffset now) =>
        Phase >= ActivityPhase.Held
        || (HaltState == ActivityHaltState.None && Schedule.HasBegun(now) && Schedule.NextDayStart(now) is null);

    /// <summary>Somebody who has attended one day of a course is still expected on the others.</summary>
    private bool IsExpectedToAttend(Registration registration, DateTimeOffset now) =>
        registration.IsNeitherCancelledNorAttended
        || (registration.State == RegistrationState.Attended && !DaysIfMultiDay.IsEmpty && !HasTakenPlace(now));

    private SeatAllocation CapOffersAtNextDayStart(SeatAllocation allocation, DateTimeOffset now)
    {
        var next = Schedule.NextDayStart(now);
        var late = allocation.ResultingSeats.All.Values.Where(it =>
            it.State == RegistrationState.Offered && it.OfferUntil > next
        );
        return late.Aggregate(allocation, (current, registration) =>
            current.WithChangedRegistration(registration with { OfferUntil = next, Cause = SeatCause.Reshaped })
        );
    }

    private bool IsAllocatingSeats(DateTimeOffset now) => IsGoingAhead && Schedule.NextDayStart(now) is not null;

    /// <summary>How long before the start organisers can record attendance.</summary>
    private static readonly TimeSpan doorsOpenBefore = TimeSpan.FromHours(3);

    /// <summary>
    /// The allocator with the activity's rules. An offer never lasts beyond the start of the next day.
    /// </summary>
    private SeatAllocator SeatAllocatorAt(DateTimeOffset now) =>
        new(
            SeatRules.MostPasses,
            SeatRules.OfferHours == 0 ? null : Earlier(now.AddHours(SeatRules.OfferHours), Schedule.NextDayStart(now))
        );

    private DateTimeOffset ChoiceDeadline(DateTimeOffset now) =>
        Earlier(now.AddDays(SeatRules.ChoiceDays), Schedule.NextDayStart(now) ?? Times.Ends);

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset? other) => other < one ? other.Value : one;

    /// <summary>
    /// Cancels registrations whose offer expired. Those that did not choose in time are kept or lose their seats, as
    /// announced to them.
    /// </summary>
    private ImmutableArray<ActivityEvent> ExpireOffersAndChoices(DateTimeOffset now)
    {
        var allocation = SeatAllocation.Unchanged(Seats);
        foreach (
            var registration in Seats
                .OffersAndChoicesExpiredBy(now)
                .Select(it => allocation.ResultingSeats.FindRegistration(it.Id)!)
                .Where(it => it.IsNeitherCancelledNorAttended)
        )
        {
            allocation = registration.State switch
            {
                RegistrationState.Offered => CancelWithRepeats(allocation, registration, SeatCause.OfferExpired, now),
                _ when UnansweredChoiceRule == Unanswered.Release => CancelWithRepeats(
                    allocation,
                    registration,
                    SeatCause.NotChosen,
                    now
                ),
                _ => allocation.WithChangedRegistration(registration with { ChooseUntil = null }),
            };
        }

        var cause = allocation.ChangedRegistrations.Any(it => it.Cause == SeatCause.OfferExpired)
            ? SeatCause.OfferExpired
            : SeatCause.NotChosen;
        return ToChangeEvents(
            Seats,
            IsAllocatingSeats(now) ? SeatAllocatorAt(now).FillFreeSeats(allocation, cause) : allocation
        );
    }

    /// <summary>
    /// Cancels the registrations whose registrant is no longer known, because they can neither attend nor be notified.
    /// </summary>
    private static SeatAllocation CancelRemainingAsErased(SeatAllocation allocation) =>
        allocation
            .ResultingSeats.All.Values.Where(it => it.IsNeitherCancelledNorAttended)
            .Aggregate(allocation, (current, registration) =>
                current.WithChangedRegistration(CancelAsErased(registration))
            );

    private static Registration CancelAsErased(Registration registration) =>
        registration with
        {
            State = RegistrationState.Cancelled,
            OfferUntil = null,
            ChooseUntil = null,
            Cause = SeatCause.Erased,
        };

    private static SeatAllocation MarkDueRegistrantsErased(SeatAllocation allocation, DateTimeOffset now) =>
        allocation
            .ResultingSeats.DueForErasureBy(now)
            .ToArray()
            .Aggregate(allocation, (current, registration) =>
                current.WithChangedRegistration(registration with { Cause = SeatCause.Erased })
            );

    private Decision<ActivityEvent> EndRegistration(Registration registration, SeatCause cause, DateTimeOffset now)
    {
        // Somebody who leaves a course keeps the days that they attended. An entry that is undone had none.
        var isUndone = registration.IsAddedLate && cause == SeatCause.Removal && HasTakenPlace(now);
        var days = DaysAttendedBy(registration);
        var withDays = days.IsEmpty ? registration : registration with { Days = isUndone ? [] : days };
        var allocation = CancelWithRepeats(SeatAllocation.Unchanged(Seats), withDays, cause, now);
        return ToSeatDecision(
            IsAllocatingSeats(now) ? SeatAllocatorAt(now).FillFreeSeats(allocation, cause) : allocation
        );
    }

    /// <summary>Cancels a registration and its repeats.</summary>
    private static SeatAllocation CancelWithRepeats(
        SeatAllocation allocation,
        Registration target,
        SeatCause cause,
        DateTimeOffset now
    ) =>
        allocation
            .ResultingSeats.RepeatedSignUpsOf(target.Id)
            .Where(it => it.IsNeitherCancelledNorAttended)
            .Prepend(target)
            .ToArray()
            .Aggregate(allocation, (current, registration) =>
                current.WithChangedRegistration(
                    registration with
                    {
                        State = RegistrationState.Cancelled,
                        OfferUntil = null,
                        ChooseUntil = null,
                        Cause = cause,
                        Left = now,
                    }
                )
            );

    private Decision<ActivityEvent> ToSeatDecision(SeatAllocation allocation) => ToChangeEvents(Seats, allocation);

    private static ImmutableArray<ActivityEvent> ToChangeEvents(Seats before, SeatAllocation allocation)
    {
        HashSet<long> gone = [];
        return
        [
            .. allocation
                .ChangedRegistrations.Select(registration => new SeatChange(
                    registration.Id,
                    registration.State,
                    registration.Mode,
                    registration.Cause,
                    registration.OfferUntil,
                    registration.ChooseUntil,
                    Goes: before.FindRegistration(registration.Id)!.Order != registration.Order
                        && gone.Add(registration.Order),
                    Left: registration.Left,
                    Party: before.FindRegistration(registration.Id)!.Party == registration.Party
                        ? null
                        : registration.Party,
                    Days: before.FindRegistration(registration.Id)!.Days == registration.Days ? null : registration.Days
                ))
                .Chunk(MaxChangesPerEvent)
                .Select(it => new SeatsChanged([.. it])),
        ];
    }
}
