using System.Text.Json.Serialization;

namespace NetworkBackend.Activities.Seating;

/// <summary>All registrations of an activity, in the order of arrival, and the seat pools derived from them.</summary>
[JsonConverter(typeof(SeatsJson))]
internal sealed record Seats
{
    private Seats() { }

    public static Seats None { get; } = new();

    public SeatPool? Physical { get; private init; }

    public SeatPool? Digital { get; private init; }

    /// <summary>All registrations, by their position in the order of arrival.</summary>
    public ImmutableSortedDictionary<long, Registration> All { get; private init; } =
        ImmutableSortedDictionary<long, Registration>.Empty;

    /// <summary>The position of the next registration.</summary>
    public long NextOrder { get; private init; } = 1;

    private ImmutableDictionary<RegistrationId, long> ArrivalNumberById { get; init; } =
        ImmutableDictionary<RegistrationId, long>.Empty;

    /// <summary>The offers and choices that expire.</summary>
    private ImmutableSortedSet<(DateTimeOffset At, long Order)> OfferAndChoiceExpiries { get; init; } = [];

    /// <summary>The cancelled registrations whose registrants are not erased yet.</summary>
    private ImmutableSortedSet<(DateTimeOffset At, long Order)> PendingErasures { get; init; } = [];

    /// <summary>The registrations of people who signed up again.</summary>
    private ImmutableSortedSet<long> RepeatedSignUpArrivalNumbers { get; init; } = [];

    /// <summary>When the next offer or choice expires; null if there is none.</summary>
    public DateTimeOffset? NextEnd => OfferAndChoiceExpiries.IsEmpty ? null : OfferAndChoiceExpiries.Min.At;

    /// <summary>When the next registrant who signed off is erased; null if there is none.</summary>
    public DateTimeOffset? NextForgotten => PendingErasures.IsEmpty ? null : PendingErasures.Min.At;

    public Registration? FindRegistration(RegistrationId id) =>
        ArrivalNumberById.TryGetValue(id, out var order) ? All[order] : null;

    /// <summary>
    /// The registrations after a position in the order of arrival. The cost of a page depends on its size, because few
    /// positions are unused.
    /// </summary>
    public IEnumerable<Registration> RegistrationsAfter(long order)
    {
        while (++order < NextOrder)
        {
            if (All.TryGetValue(order, out var registration))
            {
                yield return registration;
            }
        }
    }

    public SeatPool? Of(AttendanceMode mode) => mode == AttendanceMode.Physical ? Physical : Digital;

    /// <summary>The position on the waiting list, starting at 1; null if the registration does not wait.</summary>
    public int? WaitlistPosition(Registration registration) =>
        registration.State == RegistrationState.Waitlisted
            ? Of(registration.Mode)?.WaitlistPosition(registration.Order)
            : null;

    /// <summary>The later sign-ups that are the same person's or seem to be, with or without seats.</summary>
    public IEnumerable<Registration> LaterSignUps(RegistrationId first) =>
        RepeatedSignUpArrivalNumbers.Select(it => All[it]).Where(it => (it.RepeatOf ?? it.DuplicateOf) == first);

    /// <summary>The later registrations of the same person.</summary>
    public IEnumerable<Registration> RepeatedSignUpsOf(RegistrationId first) =>
        RepeatedSignUpArrivalNumbers.Select(it => All[it]).Where(it => it.RepeatOf == first);

    /// <summary>All registrations of the person who has this one, the first one first.</summary>
    public IEnumerable<Registration> RegistrationsOfSamePerson(RegistrationId id) =>
        FindFirstOfPerson(id) is { } first ? RepeatedSignUpsOf(first.Id).Prepend(first) : [];

    /// <summary>The registration of a person who has several: the first one, with the seat.</summary>
    public Registration? FindFirstOfPerson(RegistrationId id) =>
        FindRegistration(id) is { RepeatOf: { } first } ? FindRegistration(first) : FindRegistration(id);

    /// <summary>The registrations whose offer or choice expired by the given time, earliest first.</summary>
    public IEnumerable<Registration> OffersAndChoicesExpiredBy(DateTimeOffset time) =>
        OfferAndChoiceExpiries.TakeWhile(it => it.At <= time).Select(it => All[it.Order]);

    /// <summary>
    /// The cancelled registrations whose registrants are to be erased by the given time, earliest first.
    /// </summary>
    public IEnumerable<Registration> DueForErasureBy(DateTimeOffset time) =>
        PendingErasures.TakeWhile(it => it.At <= time).Select(it => All[it.Order]);

    /// <summary>
    /// Replaces the pools and keeps the registrations. A registration in a mode that no longer exists keeps its mode
    /// and has no seat.
    /// </summary>
    public Seats WithPoolPlans(PoolPlan? physical, PoolPlan? digital) =>
        this with
        {
            Physical = BuildPool(physical, AttendanceMode.Physical),
            Digital = BuildPool(digital, AttendanceMode.Digital),
        };

    /// <summary>Adds or replaces a registration.</summary>
    public Seats WithRegistration(Registration updated)
    {
        var before = FindRegistration(updated.Id);
        var without = before is null
            ? this
            : this with
            {
                OfferAndChoiceExpiries = ExpiriesWithout(before),
                PendingErasures = PendingErasuresWithout(before),
            };
        return (LeavesPoolsUnchanged(before, updated) ? without : without.UpdatePools(before, updated)) with
        {
            All = (before is null || before.Order == updated.Order ? All : All.Remove(before.Order)).SetItem(
                updated.Order,
                updated
            ),
            ArrivalNumberById = ArrivalNumberById.SetItem(updated.Id, updated.Order),
            NextOrder = Math.Max(NextOrder, updated.Order + 1),
            RepeatedSignUpArrivalNumbers =
                updated.RepeatOf is null && updated.DuplicateOf is null
                    ? RepeatedSignUpArrivalNumbers
                    : (
                        before is null
                            ? RepeatedSignUpArrivalNumbers
                            : RepeatedSignUpArrivalNumbers.Remove(before.Order)
                    ).Add(updated.Order),
            OfferAndChoiceExpiries = ExpiryOf(updated) is { } at
                ? without.OfferAndChoiceExpiries.Add((at, updated.Order))
                : without.OfferAndChoiceExpiries,
            PendingErasures = updated.ErasureDueAt is { } last
                ? without.PendingErasures.Add((last, updated.Order))
                : without.PendingErasures,
        };
    }

    /// <summary>Restores the state from a snapshot.</summary>
    public static Seats Of(SeatPlanSnapshot plan, IEnumerable<Registration> registrations)
    {
        var all = registrations.ToImmutableSortedDictionary(it => it.Order, it => it);
        var seats = None with
        {
            All = all,
            ArrivalNumberById = all.Values.ToImmutableDictionary(it => it.Id, it => it.Order),
            NextOrder = all.IsEmpty ? 1 : all.Keys.Last() + 1,
            RepeatedSignUpArrivalNumbers =
            [
                .. all.Values.Where(it => it.RepeatOf is not null || it.DuplicateOf is not null).Select(it => it.Order),
            ],
            OfferAndChoiceExpiries =
            [
                .. all.Values.Where(it => ExpiryOf(it) is not null).Select(it => (ExpiryOf(it)!.Value, it.Order)),
            ],
            PendingErasures =
            [
                .. all.Values.Where(it => it.ErasureDueAt is not null).Select(it => (it.ErasureDueAt!.Value, it.Order)),
            ],
        };
        return seats with
        {
            Physical = plan.Physical is { } physical
                ? SeatPool.Of(physical.Plan, seats.InMode(AttendanceMode.Physical), physical.Passes)
                : null,
            Digital = plan.Digital is { } digital
                ? SeatPool.Of(digital.Plan, seats.InMode(AttendanceMode.Digital), digital.Passes)
                : null,
        };
    }

    /// <summary>
    /// True if no pool changes. Such a registration keeps its position on the waiting list, and the number of times
    /// that it was skipped.
    /// </summary>
    private static bool LeavesPoolsUnchanged(Registration? before, Registration updated) =>
        before is not null
        && (before.Mode, before.Order, before.State, before.Party, before.ShareOf, before.RepeatOf)
            == (updated.Mode, updated.Order, updated.State, updated.Party, updated.ShareOf, updated.RepeatOf);

    /// <summary>Moves a registration between the pools, or within one.</summary>
    private Seats UpdatePools(Registration? before, Registration updated)
    {
        var without = before is null ? this : InMode(before.Mode, pool => pool.Remove(before));
        var existingPool = without.Of(updated.Mode);
        return without.InMode(updated.Mode, pool =>
            TakesNewSeat(before, updated) ? pool.Add(updated).RecordSkips(updated, existingPool!) : pool.Add(updated)
        );
    }

    /// <summary>True if the registration had no seat in this mode before.</summary>
    private static bool TakesNewSeat(Registration? before, Registration updated) =>
        updated.BlocksSeatsForOthers && !(before is { BlocksSeatsForOthers: true } && before.Mode == updated.Mode);

    private static DateTimeOffset? ExpiryOf(Registration registration) =>
        registration switch
        {
            { State: RegistrationState.Offered } => registration.OfferUntil,
            { IsNeitherCancelledNorAttended: true } => registration.ChooseUntil,
            _ => null,
        };

    private ImmutableSortedSet<(DateTimeOffset At, long Order)> ExpiriesWithout(Registration registration) =>
        ExpiryOf(registration) is { } at
            ? OfferAndChoiceExpiries.Remove((at, registration.Order))
            : OfferAndChoiceExpiries;

    private ImmutableSortedSet<(DateTimeOffset At, long Order)> PendingErasuresWithout(Registration registration) =>
        registration.ErasureDueAt is { } at ? PendingErasures.Remove((at, registration.Order)) : PendingErasures;

    private Seats InMode(AttendanceMode mode, Func<SeatPool, SeatPool> change)
    {
        if (mode == AttendanceMode.Physical)
        {
            return Physical is null ? this : this with { Physical = change(Physical) };
        }

        return Digital is null ? this : this with { Digital = change(Digital) };
    }

    private IEnumerable<Registration> InMode(AttendanceMode mode) => All.Values.Where(it => it.Mode == mode);

    private SeatPool? BuildPool(PoolPlan? plan, AttendanceMode mode) =>
        plan is null ? null : SeatPool.Of(plan, InMode(mode), Of(mode)?.AllPasses ?? []);
}

/// <summary>The pools as stored in a snapshot. Everything else is derived from the registrations.</summary>
internal sealed record SeatPlanSnapshot(PoolSnapshot? Physical, PoolSnapshot? Digital);

/// <summary>One pool as stored in a snapshot.</summary>
internal sealed record PoolSnapshot(PoolPlan Plan, ImmutableArray<WaitlistSkipsOfShare> Passes);
