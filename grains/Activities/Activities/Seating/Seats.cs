using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace NetworkBackend.Activities.Seating;

/// <summary>All registrations of an activity, in the order of arrival, and the seat pools derived from them.</summary>
[JsonConverter(typeof(SeatsJson))]
internal sealed record Seats
{
    private Seats() { }

    public static Seats None { get; } = new();

    public Pool? Physical { get; private init; }

    public Pool? Digital { get; private init; }

    /// <summary>All registrations, by their position in the order of arrival.</summary>
    public ImmutableSortedDictionary<long, Registration> All { get; private init; } =
        ImmutableSortedDictionary<long, Registration>.Empty;

    /// <summary>The position of the next registration.</summary>
    public long NextOrder { get; private init; } = 1;

    private ImmutableDictionary<RegistrationId, long> Orders { get; init; } =
        ImmutableDictionary<RegistrationId, long>.Empty;

    /// <summary>The offers and choices that expire.</summary>
    private ImmutableSortedSet<(DateTimeOffset At, long Order)> Ending { get; init; } = [];

    /// <summary>The cancelled registrations whose registrants are not erased yet.</summary>
    private ImmutableSortedSet<(DateTimeOffset At, long Order)> Forgetting { get; init; } = [];

    /// <summary>The registrations of people who signed up again.</summary>
    private ImmutableSortedSet<long> Repeats { get; init; } = [];

    /// <summary>When the next offer or choice expires; null if there is none.</summary>
    public DateTimeOffset? NextEnd => Ending.IsEmpty ? null : Ending.Min.At;

    /// <summary>When the next registrant who signed off is erased; null if there is none.</summary>
    public DateTimeOffset? NextForgotten => Forgetting.IsEmpty ? null : Forgetting.Min.At;

    public Registration? Find(RegistrationId id) => Orders.TryGetValue(id, out var order) ? All[order] : null;

    /// <summary>The registrations after a position in the order of arrival. The cost of a page depends on its size, because few positions are unused.</summary>
    public IEnumerable<Registration> After(long order)
    {
        while (++order < NextOrder)
        {
            if (All.TryGetValue(order, out var found))
            {
                yield return found;
            }
        }
    }

    public Pool? Of(AttendanceMode mode) => mode == AttendanceMode.Physical ? Physical : Digital;

    /// <summary>The position on the waiting list, starting at 1; null if the registration does not wait.</summary>
    public int? PlaceOf(Registration who) =>
        who.State == RegistrationState.Waitlisted ? Of(who.Mode)?.PlaceOf(who.Order) : null;

    /// <summary>The later sign-ups that are the same person's or seem to be, with or without seats.</summary>
    public IEnumerable<Registration> LaterSignUps(RegistrationId first) =>
        Repeats.Select(it => All[it]).Where(it => (it.RepeatOf ?? it.DuplicateOf) == first);

    /// <summary>The later registrations of the same person.</summary>
    public IEnumerable<Registration> RepeatsOf(RegistrationId first) =>
        Repeats.Select(it => All[it]).Where(it => it.RepeatOf == first);

    /// <summary>All registrations of the person who has this one, the first one first.</summary>
    public IEnumerable<Registration> OfSamePerson(RegistrationId id) =>
        First(id) is { } first ? RepeatsOf(first.Id).Prepend(first) : [];

    /// <summary>The registration of a person who has several: the first one, with the seat.</summary>
    public Registration? First(RegistrationId id) => Find(id) is { RepeatOf: { } first } ? Find(first) : Find(id);

    /// <summary>The registrations whose offer or choice expired by the given time, earliest first.</summary>
    public IEnumerable<Registration> EndedBy(DateTimeOffset time) =>
        Ending.TakeWhile(it => it.At <= time).Select(it => All[it.Order]);

    /// <summary>The cancelled registrations whose registrants are to be erased by the given time, earliest first.</summary>
    public IEnumerable<Registration> ForgottenBy(DateTimeOffset time) =>
        Forgetting.TakeWhile(it => it.At <= time).Select(it => All[it.Order]);

    /// <summary>Replaces the pools and keeps the registrations. A registration in a mode that no longer exists keeps its mode and has no seat.</summary>
    public Seats Planned(PoolPlan? physical, PoolPlan? digital) =>
        this with
        {
            Physical = Filled(physical, AttendanceMode.Physical),
            Digital = Filled(digital, AttendanceMode.Digital),
        };

    /// <summary>Adds or replaces a registration.</summary>
    public Seats Put(Registration updated)
    {
        var before = Find(updated.Id);
        var without = before is null ? this : this with { Ending = Without(before), Forgetting = Remembered(before) };
        return (IsWhereItWas(before, updated) ? without : without.Seated(before, updated)) with
        {
            All = (before is null || before.Order == updated.Order ? All : All.Remove(before.Order)).SetItem(
                updated.Order,
                updated
            ),
            Orders = Orders.SetItem(updated.Id, updated.Order),
            NextOrder = Math.Max(NextOrder, updated.Order + 1),
            Repeats =
                updated.RepeatOf is null && updated.DuplicateOf is null
                    ? Repeats
                    : (before is null ? Repeats : Repeats.Remove(before.Order)).Add(updated.Order),
            Ending = EndOf(updated) is { } at ? without.Ending.Add((at, updated.Order)) : without.Ending,
            Forgetting = updated.ForgetAt is { } last
                ? without.Forgetting.Add((last, updated.Order))
                : without.Forgetting,
        };
    }

    /// <summary>Restores the state from a snapshot.</summary>
    public static Seats Of(SeatPlanSnapshot plan, IEnumerable<Registration> registrations)
    {
        var all = registrations.ToImmutableSortedDictionary(it => it.Order, it => it);
        var seats = None with
        {
            All = all,
            Orders = all.Values.ToImmutableDictionary(it => it.Id, it => it.Order),
            NextOrder = all.IsEmpty ? 1 : all.Keys.Last() + 1,
            Repeats =
            [
                .. all.Values.Where(it => it.RepeatOf is not null || it.DuplicateOf is not null).Select(it => it.Order),
            ],
            Ending = [.. all.Values.Where(it => EndOf(it) is not null).Select(it => (EndOf(it)!.Value, it.Order))],
            Forgetting =
            [
                .. all.Values.Where(it => it.ForgetAt is not null).Select(it => (it.ForgetAt!.Value, it.Order)),
            ],
        };
        return seats with
        {
            Physical = plan.Physical is { } physical
                ? Pool.Of(physical.Plan, seats.In(AttendanceMode.Physical), physical.Passes)
                : null,
            Digital = plan.Digital is { } digital
                ? Pool.Of(digital.Plan, seats.In(AttendanceMode.Digital), digital.Passes)
                : null,
        };
    }

    /// <summary>True if no pool changes. Such a registration keeps its position on the waiting list, and the number of times that it was skipped.</summary>
    private static bool IsWhereItWas(Registration? before, Registration updated) =>
        before is not null
        && (before.Mode, before.Order, before.State, before.Party, before.ShareOf, before.RepeatOf)
            == (updated.Mode, updated.Order, updated.State, updated.Party, updated.ShareOf, updated.RepeatOf);

    /// <summary>Moves a registration between the pools, or within one.</summary>
    private Seats Seated(Registration? before, Registration updated)
    {
        var without = before is null ? this : In(before.Mode, pool => pool.Leave(before));
        var there = without.Of(updated.Mode);
        return without.In(updated.Mode, pool =>
            Takes(before, updated) ? pool.Enter(updated).Passed(updated, there!) : pool.Enter(updated)
        );
    }

    /// <summary>True if the registration had no seat in this mode before.</summary>
    private static bool Takes(Registration? before, Registration updated) =>
        updated.HoldsSeats && !(before is { HoldsSeats: true } && before.Mode == updated.Mode);

    private static DateTimeOffset? EndOf(Registration registration) =>
        registration switch
        {
            { State: RegistrationState.Offered } => registration.OfferUntil,
            { IsActive: true } => registration.ChooseUntil,
            _ => null,
        };

    private ImmutableSortedSet<(DateTimeOffset At, long Order)> Without(Registration registration) =>
        EndOf(registration) is { } at ? Ending.Remove((at, registration.Order)) : Ending;

    private ImmutableSortedSet<(DateTimeOffset At, long Order)> Remembered(Registration registration) =>
        registration.ForgetAt is { } at ? Forgetting.Remove((at, registration.Order)) : Forgetting;

    private Seats In(AttendanceMode mode, Func<Pool, Pool> change)
    {
        if (mode == AttendanceMode.Physical)
        {
            return Physical is null ? this : this with { Physical = change(Physical) };
        }

        return Digital is null ? this : this with { Digital = change(Digital) };
    }

    private IEnumerable<Registration> In(AttendanceMode mode) => All.Values.Where(it => it.Mode == mode);

    private Pool? Filled(PoolPlan? plan, AttendanceMode mode) =>
        plan is null ? null : Pool.Of(plan, In(mode), Of(mode)?.AllPasses ?? []);
}

/// <summary>The pools as stored in a snapshot. Everything else is derived from the registrations.</summary>
internal sealed record SeatPlanSnapshot(PoolSnapshot? Physical, PoolSnapshot? Digital);

/// <summary>One pool as stored in a snapshot.</summary>
internal sealed record PoolSnapshot(PoolPlan Plan, ImmutableArray<SkippedShare> Passes);
