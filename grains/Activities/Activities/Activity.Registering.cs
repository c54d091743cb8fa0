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
    private const int MostInOneEvent = 1000;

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
    public DateTimeOffset? ForgetsAt(Registration who) =>
        IsForgotten || who.Cause == SeatCause.Erased ? null
        : who.ForgetAt is { } own && !(ForgetAt < own) ? own
        : ForgetAt;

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

        var given = erased
            .Select(Seats.Find)
            .OfType<Registration>()
            .Where(it => IsExpected(it, now))
            .Aggregate(SeatAllocation.Nothing(Seats), (so, who) => so.Put(Erased(who)));
        return Recorded(
            IsTaking(now) && !given.Changed.IsEmpty ? Giving(now).FillFreeSeats(given, SeatCause.Withdrawal) : given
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
        return Recorded(IsTaking(now) ? Giving(now).FillFreeSeats(allocation, SeatCause.Withdrawal) : allocation);
    }

    /// <summary>A repeat that the pool does not count has no seats to give back. It is told the same as if it had.</summary>
    private bool HasRoomToGrow(Pool pool, Registration who, Registration then) =>
        who.RepeatOf is null
            ? pool.Leave(who).HasRoomFor(then, Rules.MostPasses)
            : pool.HasRoomFor(then with { Party = then.Party - who.Party }, Rules.MostPasses);

    /// <summary>Confirms the mode of attendance after a format or schedule change, or switches to the other mode.</summary>
    public Decision<ActivityEvent> Choose(RegistrationId id, AttendanceMode mode, DateTimeOffset now)
    {
        if (Seats.Find(id) is not { } who)
        {
            return ActivityRefusals.NoRegistration;
        }

        var refusal =
            !IsExpected(who, now) ? ActivityRefusals.RegistrationOver
            : !IsTaking(now) ? ActivityRefusals.NotOpen
            : Seats.Of(mode) is null ? ActivityRefusals.NoSuchMode
            : null;
        if (refusal is not null)
        {
            return refusal;
        }

        if (who.Mode == mode)
        {
            return who.ChooseUntil is null
                ? Decision.AlreadySo
                : Recorded(SeatAllocation.Nothing(Seats).Put(who with { ChooseUntil = null }));
        }

        // A registration that switches modes goes to the end of the order there.
        var there = who with
        {
            Order = Seats.NextOrder,
            Mode = mode,
            OfferUntil = null,
            ChooseUntil = null,
            Cause = SeatCause.Switched,
        };
        var hasRoom = Seats.Of(mode)!.HasRoomFor(there, Rules.MostPasses);
        var seated = who.State == RegistrationState.Attended ? who.State : RegistrationState.Registered;
        return !Seats.Of(mode)!.CanEverFit(there) ? ActivityRefusals.PartyTooLarge
            : who.HasSeats && !hasRoom ? ActivityRefusals.ModeFull
            : Recorded(
                Giving(now)
                    .FillFreeSeats(
                        SeatAllocation
                            .Nothing(Seats)
                            .Put(there with { State = hasRoom ? seated : RegistrationState.Waitlisted }),
                        SeatCause.Switched
                    )
            );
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
    public Refusal? CannotCertify(RegistrationId id) =>
        Seats.Find(id) switch
        {
            null => ActivityRefusals.NoRegistration,
            ({ State: RegistrationState.Attended } or { LeftAfterAttending: true }) and var who => CertificateAfter
                is { } needed
            && DaysOf(who) is { IsEmpty: false } days
            && days.Length < needed
                ? ActivityRefusals.TooFewDays(days.Length, Days.Length, needed)
                : null,
            _ => ActivityRefusals.NotAttended,
        };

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
        IsTaking(now) ? Changes(Seats, Giving(now).FillFreeSeats(SeatAllocation.Nothing(Seats), cause)) : [];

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

    private SeatAllocation WithOffersUntilNextDay(SeatAllocation given, DateTimeOffset now)
    {
        var next = Schedule.NextStart(now);
        var late = given.Seats.All.Values.Where(it => it.State == RegistrationState.Offered && it.OfferUntil > next);
        return late.Aggregate(given, (so, who) => so.Put(who with { OfferUntil = next, Cause = SeatCause.Reshaped }));
    }

    private bool IsTaking(DateTimeOffset now) => IsRegistrationOpen && Schedule.NextStart(now) is not null;

    /// <summary>How long before the start organisers can record attendance.</summary>
    private static readonly TimeSpan DoorsOpenBefore = TimeSpan.FromHours(3);

    /// <summary>The allocator with the activity's rules. An offer never lasts beyond the start of the next day.</summary>
    private SeatAllocator Giving(DateTimeOffset now) =>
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
        var given = SeatAllocation.Nothing(Seats);
        foreach (var who in Seats.EndedBy(now).Select(it => given.Seats.Find(it.Id)!).Where(it => it.IsActive))
        {
            given =
                who.State == RegistrationState.Offered || Unanswered == Unanswered.Release
                    ? Without(
                        given,
                        who,
                        who.State == RegistrationState.Offered ? SeatCause.OfferExpired : SeatCause.NotChosen,
                        now
                    )
                    : given.Put(who with { ChooseUntil = null });
        }

        var cause = given.Changed.Any(it => it.Cause == SeatCause.OfferExpired)
            ? SeatCause.OfferExpired
            : SeatCause.NotChosen;
        return Changes(Seats, IsTaking(now) ? Giving(now).FillFreeSeats(given, cause) : given);
    }

    /// <summary>Cancels the registrations whose registrant is no longer known, because they can neither attend nor be notified.</summary>
    private static SeatAllocation WithoutRegistrants(SeatAllocation given) =>
        given.Seats.All.Values.Where(it => it.IsActive).Aggregate(given, (so, who) => so.Put(Erased(who)));

    private static Registration Erased(Registration who) =>
        who with
        {
            State = RegistrationState.Cancelled,
            OfferUntil = null,
            ChooseUntil = null,
            Cause = SeatCause.Erased,
        };

    private static SeatAllocation Forgetting(SeatAllocation given, DateTimeOffset now) =>
        given
            .Seats.ForgottenBy(now)
            .ToArray()
            .Aggregate(given, (so, who) => so.Put(who with { Cause = SeatCause.Erased }));

    private Decision<ActivityEvent> Ended(Registration who, SeatCause cause, DateTimeOffset now)
    {
        var withDays = DaysOf(who) is { IsEmpty: false } days ? who with { Days = days } : who;
        var given = Without(SeatAllocation.Nothing(Seats), withDays, cause, now);
        return Recorded(IsTaking(now) ? Giving(now).FillFreeSeats(given, cause) : given);
    }

    /// <summary>Cancels a registration and its repeats.</summary>
    private static SeatAllocation Without(
        SeatAllocation given,
        Registration who,
        SeatCause cause,
        DateTimeOffset now
    ) =>
        given
            .Seats.RepeatsOf(who.Id)
            .Where(it => it.IsActive)
            .Prepend(who)
            .ToArray()
            .Aggregate(given, (so, registration) =>
                so.Put(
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

    private Decision<ActivityEvent> Recorded(SeatAllocation given) => Changes(Seats, given);

    private static ImmutableArray<ActivityEvent> Changes(Seats before, SeatAllocation given)
    {
        HashSet<long> gone = [];
        return
        [
            .. given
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
                .Chunk(MostInOneEvent)
                .Select(it => new SeatsChanged([.. it])),
        ];
    }
}
