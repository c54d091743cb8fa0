using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>Changes to registrations, the waiting list and attendance.</summary>
internal sealed partial record Activity
{
    private const int MaxChangesPerEvent = 1000;

    /// <summary>The time of the next automatic change; null if none is due.</summary>
    [JsonIgnore]
    public DateTimeOffset? NextDue =>
        new[]
        {
            IsRegistrationOpen ? Seats.NextEnd : null,
            Halt == ActivityHalt.None && Phase < ActivityPhase.Held ? SharesUntil : null,
            ForgetAt,
            IsForgotten ? null : Seats.NextForgotten,
            HasRepeatsToConvert && Phase < ActivityPhase.Held ? Created : null,
        }.Min();

    /// <summary>
    /// The time at which the link between registrations and persons is deleted. For an activity postponed without a date, the period counts from the
    /// postponement if that is later than the end.
    /// </summary>
    [JsonIgnore]
    public DateTimeOffset? ForgetAt =>
        IsForgotten || Seats.All.IsEmpty || Times.Ends is not { } ends
            ? null
            : (Halt == ActivityHalt.Postponed && Changed > ends ? Changed : ends).AddDays(Rules.RetentionDays);

    /// <summary>When the details of one registrant are erased; null if that has happened, or if the activity has no end yet.</summary>
    public DateTimeOffset? ForgetsAt(Registration who)
    {
        if (IsForgotten || who.Cause == SeatCause.Erased)
        {
            return null;
        }

        var forEverybody = ForgetAt;
        return who.ForgetAt is { } own && (forEverybody is null || own <= forEverybody) ? own : forEverybody;
    }

    /// <summary>
    /// Cancels a registration before the last day starts; afterwards it counts as attendance data and stays. For organisers and the registrant; the grain
    /// checks which of them calls.
    /// </summary>
    public Decision<ActivityEvent> Cancel(RegistrationId id, bool isOwn, DateTimeOffset now) =>
        Seats.Find(id) switch
        {
            null => ActivityRefusals.NoRegistration,
            { State: RegistrationState.Cancelled } => Decision.AlreadySo,
            _ when TookPlace(now) => ActivityRefusals.CountsStay,
            { } who => Ended(who, isOwn ? SeatCause.Withdrawal : SeatCause.Removal, now),
        };

    /// <summary>Ends the registrations of erased people, and gives their seats to the waiting list. From the last day on they stay in the counts.</summary>
    public Decision<ActivityEvent> Release(ImmutableArray<RegistrationId> erased, DateTimeOffset now)
    {
        if (TookPlace(now))
        {
            return Decision.AlreadySo;
        }

        var allocation = erased
            .Select(Seats.Find)
            .OfType<Registration>()
            .Where(it => IsExpected(it, now))
            .Aggregate(SeatAllocation.Nothing(Seats), (current, who) => current.Put(Erased(who)));
        return Recorded(
            IsTaking(now) && !allocation.Changed.IsEmpty
                ? AllocatorAt(now).FillFreeSeats(allocation, SeatCause.Withdrawal)
                : allocation
        );
    }

    /// <summary>Accepts the offered seats.</summary>
    public Decision<ActivityEvent> AcceptOffer(RegistrationId id, DateTimeOffset now) =>
        Seats.Find(id) switch
        {
            null => ActivityRefusals.NoRegistration,
            { State: RegistrationState.Registered or RegistrationState.Attended } => Decision.AlreadySo,
            { State: RegistrationState.Cancelled, Cause: SeatCause.OfferExpired } => ActivityRefusals.OfferExpired,
            { State: not RegistrationState.Offered } => ActivityRefusals.NothingOffered,
            { OfferUntil: { } until } when until <= now => ActivityRefusals.OfferExpired,
            // Accepting a seat after a format or schedule change also answers the question about attendance.
            { } who => Recorded(
                SeatAllocation
                    .Nothing(Seats)
                    .Put(who with { State = RegistrationState.Registered, OfferUntil = null, ChooseUntil = null })
            ),
        };

    /// <summary>
    /// Changes the number of people. Whoever has a seat keeps it: a larger group needs free seats. On the waiting list the place stays the same.
    /// </summary>
    public Decision<ActivityEvent> Resize(RegistrationId id, int party, DateTimeOffset now)
    {
        if (Seats.Find(id) is not { } who)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (who.Party == party)
        {
            return Decision.AlreadySo;
        }

        if (!IsExpected(who, now))
        {
            return ActivityRefusals.RegistrationOver;
        }

        if (!IsRegistrationOpen || Seats.Of(who.Mode) is not { } pool)
        {
            return ActivityRefusals.NotOpen;
        }

        var resized = who with { Party = party };
        if (IsPartyTooLarge(pool, resized))
        {
            return ActivityRefusals.PartyTooLarge;
        }

        var needsMoreSeats = who.HasSeats && party > who.Party;
        if (needsMoreSeats && !HasRoomToGrow(pool, who, resized))
        {
            return ActivityRefusals.GroupFull;
        }

        var allocation = SeatAllocation.Nothing(Seats).Put(resized);
        return Recorded(IsTaking(now) ? AllocatorAt(now).FillFreeSeats(allocation, SeatCause.Withdrawal) : allocation);
    }

    /// <summary>A repeat that the pool does not count has no seats to give back. It is told the same as if it had.</summary>
    private bool HasRoomToGrow(Pool pool, Registration who, Registration enlarged) =>
        who.RepeatOf is null
            ? pool.Leave(who).HasRoomFor(enlarged, Rules.MostPasses)
            : pool.HasRoomFor(enlarged with { Party = enlarged.Party - who.Party }, Rules.MostPasses);

    /// <summary>Confirms the mode of attendance after a format or schedule change, or switches to the other mode.</summary>
    public Decision<ActivityEvent> Choose(RegistrationId id, AttendanceMode mode, DateTimeOffset now)
    {
        if (Seats.Find(id) is not { } who)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (!IsExpected(who, now))
        {
            return ActivityRefusals.RegistrationOver;
        }

        if (!IsTaking(now))
        {
            return ActivityRefusals.NotOpen;
        }

        if (Seats.Of(mode) is not { } pool)
        {
            return ActivityRefusals.NoSuchMode;
        }

        if (who.Mode == mode)
        {
            return who.ChooseUntil is null
                ? Decision.AlreadySo
                : Recorded(SeatAllocation.Nothing(Seats).Put(who with { ChooseUntil = null }));
        }

        // A registration that switches modes goes to the end of the order there.
        var switched = who with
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

        var hasRoom = pool.HasRoomFor(switched, Rules.MostPasses);
        if (who.HasSeats && !hasRoom)
        {
            return ActivityRefusals.ModeFull;
        }

        var seated = who.State == RegistrationState.Attended ? who.State : RegistrationState.Registered;
        var state = hasRoom ? seated : RegistrationState.Waitlisted;
        var allocation = SeatAllocation.Nothing(Seats).Put(switched with { State = state });
        return Recorded(AllocatorAt(now).FillFreeSeats(allocation, SeatCause.Switched));
    }

    /// <summary>
    /// Records that a registrant attended, of an activity over several days on the given one or the one that it is. Somebody from the waiting list who came
    /// anyway counts, even if the seats are full.
    /// </summary>
    public Decision<ActivityEvent> Attend(Caller by, RegistrationId id, DateTimeOffset now, DateOnly? day = null) =>
        (ForOrganisers(by), Seats.Find(id)) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => ActivityRefusals.NoRegistration,
            _ when !IsOn(day) => ActivityRefusals.NotADay,
            (_, { State: RegistrationState.Attended } who)
                when DayOf(day, now) is not { } on || DaysOf(who).Contains(on) => Decision.AlreadySo,
            (_, { State: RegistrationState.Cancelled }) => ActivityRefusals.WasCancelled,
            _ when Halt != ActivityHalt.None => ActivityRefusals.IsHalted,
            _ when !Schedule.HasBegun(now + DoorsOpenBefore) || day > Oslo.DayOf(now + DoorsOpenBefore) =>
                ActivityRefusals.NotYetOver,
            (_, { } who) => Recorded(
                SeatAllocation
                    .Nothing(Seats)
                    .Put(
                        who with
                        {
                            State = RegistrationState.Attended,
                            OfferUntil = null,
                            ChooseUntil = null,
                            Cause = who.Waits ? SeatCause.CameAnyway : who.Cause,
                            Days = DayOf(day, now) is { } on ? [.. DaysOf(who).Append(on).Order()] : who.Days,
                        }
                    )
            ),
        };

    /// <summary>
    /// Reverts a recorded attendance, for example after a tick at the wrong name; of several days the given one, or the last. Nobody is notified, because no
    /// seat was given or taken.
    /// </summary>
    public Decision<ActivityEvent> TakeBackAttendance(Caller by, RegistrationId id, DateOnly? day = null) =>
        (ForOrganisers(by), Seats.Find(id)) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => ActivityRefusals.NoRegistration,
            _ when !IsOn(day) => ActivityRefusals.NotADay,
            (_, { State: not RegistrationState.Attended }) => Decision.AlreadySo,
            (_, { } who) when day is { } one && DaysOf(who) is { IsEmpty: false } days && !days.Contains(one) =>
                Decision.AlreadySo,
            _ when Phase == ActivityPhase.Reported => ActivityRefusals.IsOver,
            (_, { } who) when DaysOf(who) is { Length: > 1 } days => Recorded(
                SeatAllocation.Nothing(Seats).Put(who with { Days = days.Remove(day ?? days[^1]) })
            ),
            (_, { } who) => Recorded(
                SeatAllocation
                    .Nothing(Seats)
                    .Put(
                        who with
                        {
                            State =
                                who.Cause == SeatCause.CameAnyway
                                    ? RegistrationState.Waitlisted
                                    : RegistrationState.Registered,
                            Cause = SeatCause.Free,
                            Days = who.Days is null ? null : [],
                        }
                    )
            ),
        };

    /// <summary>Why no certificate can be issued for a registration; null if one can.</summary>
    public Refusal? CannotCertify(RegistrationId id)
    {
        if (Seats.Find(id) is not { } who)
        {
            return ActivityRefusals.NoRegistration;
        }

        if (who.State != RegistrationState.Attended && !who.LeftAfterAttending)
        {
            return ActivityRefusals.NotAttended;
        }

        if (CertificateAfter is not { } needed || DaysOf(who) is not { IsEmpty: false } days)
        {
            return null;
        }

        return days.Length < needed ? ActivityRefusals.TooFewDays(days.Length, Days.Length, needed) : null;
    }

    /// <summary>
    /// Applies all changes that are due: expires offers and choices, releases the shares, and deletes the link between registrations and persons, for those
    /// who signed off a week after that.
    /// </summary>
    public Decision<ActivityEvent> Due(DateTimeOffset now)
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

        if (HasRepeatsToConvert && Phase < ActivityPhase.Held)
        {
            Add([ConvertRepeats(now)]);
        }

        if (SharesUntil <= now && Halt == ActivityHalt.None && Phase < ActivityPhase.Held)
        {
            Add([new SharesReleased()]);
            Add(activity.FillFreeSeats(SeatCause.SharesReleased, now));
        }

        if (IsRegistrationOpen)
        {
            Add(activity.ExpireDue(now));
        }

        if (ForgetAt <= now)
        {
            Add(
                Halt == ActivityHalt.None
                    ? []
                    : Changes(activity.Seats, WithoutRegistrants(SeatAllocation.Nothing(activity.Seats)))
            );
            Add([new RegistrantsForgotten()]);
        }
        else if (!activity.IsForgotten)
        {
            Add(Changes(activity.Seats, Forgetting(SeatAllocation.Nothing(activity.Seats), now)));
        }

        return events.Count == 0 ? Decision.AlreadySo : events.ToImmutableArray();
    }

    /// <summary>Gives free seats to the waiting list.</summary>
    private ImmutableArray<ActivityEvent> FillFreeSeats(SeatCause cause, DateTimeOffset now) =>
        IsTaking(now) ? Changes(Seats, AllocatorAt(now).FillFreeSeats(SeatAllocation.Nothing(Seats), cause)) : [];

    /// <summary>True if the public sees a free seat.</summary>
    private bool HasSeat =>
        Enum.GetValues<AttendanceMode>()
            .Select(Seats.Of)
            .OfType<Pool>()
            .Any(pool =>
                pool.HasRoomFor(
                    new(
                        default,
                        Seats.NextOrder,
                        AttendanceMode.Physical,
                        1,
                        null,
                        RegistrationState.Registered,
                        SeatCause.Free
                    ),
                    Rules.MostPasses
                )
            );

    /// <summary>True from the start of the last day on, unless the activity was postponed or cancelled.</summary>
    private bool TookPlace(DateTimeOffset now) =>
        Phase >= ActivityPhase.Held
        || (Halt == ActivityHalt.None && Schedule.HasBegun(now) && Schedule.NextStart(now) is null);

    /// <summary>Somebody who has attended one day of a course is still expected on the others.</summary>
    private bool IsExpected(Registration who, DateTimeOffset now) =>
        who.IsActive || (who.State == RegistrationState.Attended && !Days.IsEmpty && !TookPlace(now));

    private SeatAllocation WithOffersUntilNextDay(SeatAllocation allocation, DateTimeOffset now)
    {
        var next = Schedule.NextStart(now);
        var late = allocation.Seats.All.Values.Where(it =>
            it.State == RegistrationState.Offered && it.OfferUntil > next
        );
        return late.Aggregate(allocation, (current, who) =>
            current.Put(who with { OfferUntil = next, Cause = SeatCause.Reshaped })
        );
    }

    private bool IsTaking(DateTimeOffset now) => IsRegistrationOpen && Schedule.NextStart(now) is not null;

    /// <summary>How long before the start organisers can record attendance.</summary>
    private static readonly TimeSpan DoorsOpenBefore = TimeSpan.FromHours(3);

    /// <summary>The allocator with the activity's rules. An offer never lasts beyond the start of the next day.</summary>
    private SeatAllocator AllocatorAt(DateTimeOffset now) =>
        new(
            Rules.MostPasses,
            Rules.OfferHours == 0 ? null : Earlier(now.AddHours(Rules.OfferHours), Schedule.NextStart(now))
        );

    private DateTimeOffset ChooseBy(DateTimeOffset now) =>
        Earlier(now.AddDays(Rules.ChoiceDays), Schedule.NextStart(now) ?? Times.Ends);

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset? other) => other < one ? other.Value : one;

    /// <summary>Cancels registrations whose offer expired. Those that did not choose in time are kept or lose their seats, as announced to them.</summary>
    private ImmutableArray<ActivityEvent> ExpireDue(DateTimeOffset now)
    {
        var allocation = SeatAllocation.Nothing(Seats);
        foreach (var who in Seats.EndedBy(now).Select(it => allocation.Seats.Find(it.Id)!).Where(it => it.IsActive))
        {
            allocation = who.State switch
            {
                RegistrationState.Offered => Without(allocation, who, SeatCause.OfferExpired, now),
                _ when Unanswered == Unanswered.Release => Without(allocation, who, SeatCause.NotChosen, now),
                _ => allocation.Put(who with { ChooseUntil = null }),
            };
        }

        var cause = allocation.Changed.Any(it => it.Cause == SeatCause.OfferExpired)
            ? SeatCause.OfferExpired
            : SeatCause.NotChosen;
        return Changes(Seats, IsTaking(now) ? AllocatorAt(now).FillFreeSeats(allocation, cause) : allocation);
    }

    /// <summary>Cancels the registrations whose registrant is no longer known, because they can neither attend nor be notified.</summary>
    private static SeatAllocation WithoutRegistrants(SeatAllocation allocation) =>
        allocation
            .Seats.All.Values.Where(it => it.IsActive)
            .Aggregate(allocation, (current, who) => current.Put(Erased(who)));

    private static Registration Erased(Registration who) =>
        who with
        {
            State = RegistrationState.Cancelled,
            OfferUntil = null,
            ChooseUntil = null,
            Cause = SeatCause.Erased,
        };

    private static SeatAllocation Forgetting(SeatAllocation allocation, DateTimeOffset now) =>
        allocation
            .Seats.ForgottenBy(now)
            .ToArray()
            .Aggregate(allocation, (current, who) => current.Put(who with { Cause = SeatCause.Erased }));

    private Decision<ActivityEvent> Ended(Registration who, SeatCause cause, DateTimeOffset now)
    {
        var withDays = DaysOf(who) is { IsEmpty: false } days ? who with { Days = days } : who;
        var allocation = Without(SeatAllocation.Nothing(Seats), withDays, cause, now);
        return Recorded(IsTaking(now) ? AllocatorAt(now).FillFreeSeats(allocation, cause) : allocation);
    }

    /// <summary>Cancels a registration and its repeats.</summary>
    private static SeatAllocation Without(
        SeatAllocation allocation,
        Registration who,
        SeatCause cause,
        DateTimeOffset now
    ) =>
        allocation
            .Seats.RepeatsOf(who.Id)
            .Where(it => it.IsActive)
            .Prepend(who)
            .ToArray()
            .Aggregate(allocation, (current, registration) =>
                current.Put(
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

    private Decision<ActivityEvent> Recorded(SeatAllocation allocation) => Changes(Seats, allocation);

    private static ImmutableArray<ActivityEvent> Changes(Seats before, SeatAllocation allocation)
    {
        HashSet<long> gone = [];
        return
        [
            .. allocation
                .Changed.Select(registration => new SeatChange(
                    registration.Id,
                    registration.State,
                    registration.Mode,
                    registration.Cause,
                    registration.OfferUntil,
                    registration.ChooseUntil,
                    Goes: before.Find(registration.Id)!.Order != registration.Order && gone.Add(registration.Order),
                    Left: registration.Left,
                    Party: before.Find(registration.Id)!.Party == registration.Party ? null : registration.Party,
                    Days: before.Find(registration.Id)!.Days == registration.Days ? null : registration.Days
                ))
                .Chunk(MaxChangesPerEvent)
                .Select(it => new SeatsChanged([.. it])),
        ];
    }
}
