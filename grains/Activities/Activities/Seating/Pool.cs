using System.Collections.Immutable;

namespace NetworkBackend.Activities.Seating;

/// <summary>
/// The seats of one mode, and its waiting list. Members of a share use its seats first, then the common ones; everybody else uses only the common ones. The
/// number of free seats therefore differs between shares, and the waiting list consists of one queue for each share and party size. The cost of each operation
/// depends on the number of queues, not of people.
/// </summary>
internal sealed record Pool
{
    /// <summary>The key for registrations without a share.</summary>
    private const string Everybody = "";

    private Pool(PoolPlan plan)
    {
        Plan = plan;
        Kept = plan.Shares.ToImmutableSortedDictionary(it => it.Centre.Value, it => it.Seats, StringComparer.Ordinal);
    }

    public PoolPlan Plan { get; }

    /// <summary>The number of seats with a confirmed registration.</summary>
    public int Taken { get; private init; }

    /// <summary>The number of people who attended, also those who left a course afterwards.</summary>
    public int Attended { get; private init; }

    /// <summary>The number of seats reserved by an open offer.</summary>
    public int Offered { get; private init; }

    /// <summary>The number of seats requested on the waiting list.</summary>
    public int Waiting { get; private init; }

    /// <summary>The number of seats that are reserved for centres and not taken yet.</summary>
    public int Reserved => Kept.Sum(it => Math.Max(0, it.Value - Held.GetValueOrDefault(it.Key)));

    private ImmutableSortedDictionary<string, int> Kept { get; }
    private ImmutableSortedDictionary<string, int> Held { get; init; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);
    private ImmutableSortedDictionary<Queue, ImmutableSortedSet<long>> Queues { get; init; } =
        ImmutableSortedDictionary<Queue, ImmutableSortedSet<long>>.Empty;
    private ImmutableSortedSet<long> Line { get; init; } = [];

    /// <summary>By share: the registrations that were seated before an earlier one whose party did not fit. Kept only while the skipped one waits.</summary>
    private ImmutableSortedDictionary<string, ImmutableSortedSet<long>> Passes { get; init; } =
        ImmutableSortedDictionary.Create<string, ImmutableSortedSet<long>>(StringComparer.Ordinal);

    /// <summary>Creates a pool from existing registrations, and from the skips recorded so far.</summary>
    public static Pool Of(PoolPlan plan, IEnumerable<Registration> registrations, IEnumerable<SkippedShare> passes)
    {
        var filled = registrations.Aggregate(new Pool(plan), (pool, it) => pool.Enter(it));
        return (
            filled with
            {
                Passes = passes
                    .GroupBy(it => filled.Kept.ContainsKey(it.Share) ? it.Share : Everybody)
                    .ToImmutableSortedDictionary(
                        it => it.Key,
                        it => it.SelectMany(share => share.Orders).ToImmutableSortedSet(),
                        StringComparer.Ordinal
                    ),
            }
        ).ForgetPasses();
    }

    /// <summary>The recorded skips, by share.</summary>
    public ImmutableArray<SkippedShare> AllPasses => [.. Passes.Select(it => new SkippedShare(it.Key, [.. it.Value]))];

    /// <summary>The position on the waiting list, starting at 1. For a registration that is not in it, the position that it would have.</summary>
    public int PlaceOf(long order) =>
        (Line.IndexOf(order) is >= 0 and var index ? index : Line.Count(it => it < order)) + 1;

    /// <summary>The number of seats available to a registration. Less than zero if the pool is overbooked.</summary>
    public int FreeFor(Registration who) => Free(ShareOf(who));

    /// <summary>True if more seats are held than exist.</summary>
    public bool IsOverfull => Free(Everybody) < 0;

    /// <summary>True if the registration holds common seats, so that taking them back makes room for others.</summary>
    public bool TakesFromAll(Registration who)
    {
        var share = ShareOf(who);
        return Held.GetValueOrDefault(share) > Kept.GetValueOrDefault(share);
    }

    /// <summary>Adds a registration that waits or holds seats. Others do not change the pool.</summary>
    public Pool Enter(Registration who)
    {
        if (who.HoldsSeats)
        {
            return Hold(who, who.Party);
        }

        if (!who.Waits)
        {
            return who.LeftAfterAttending ? this with { Attended = Attended + who.Party } : this;
        }

        var queue = QueueOf(who);
        return this with
        {
            Waiting = Waiting + who.Party,
            Line = Line.Add(who.Order),
            Queues = Queues.SetItem(queue, (Queues.GetValueOrDefault(queue) ?? []).Add(who.Order)),
        };
    }

    /// <summary>Reverts <see cref="Enter"/>.</summary>
    public Pool Leave(Registration who)
    {
        if (who.HoldsSeats)
        {
            return Hold(who, -who.Party);
        }

        if (!who.Waits)
        {
            return who.LeftAfterAttending ? this with { Attended = Attended - who.Party } : this;
        }

        var queue = QueueOf(who);
        var rest = Queues[queue].Remove(who.Order);
        var queues = rest.IsEmpty ? Queues.Remove(queue) : Queues.SetItem(queue, rest);
        return (
            this with
            {
                Waiting = Waiting - who.Party,
                Line = Line.Remove(who.Order),
                Queues = queues,
            }
        ).ForgetPasses();
    }

    /// <summary>Records which waiting registrations were skipped when this one was given seats. <paramref name="before"/> is the pool before that.</summary>
    public Pool Passed(Registration who, Pool before) =>
        this with
        {
            Passes = before
                .ReducedBy(who)
                .Where(share => FirstOf(share) < who.Order)
                .Aggregate(Passes, (passes, share) =>
                    passes.SetItem(share, (passes.GetValueOrDefault(share) ?? []).Add(who.Order))
                ),
        };

    /// <summary>The first registration on the waiting list that fits and may skip the larger parties before it; null if there is none.</summary>
    public long? Next(int mostPasses)
    {
        foreach (
            var order in Queues
                .Where(it => it.Key.Party <= Free(it.Key.Share))
                .OrderBy(it => it.Value[0])
                .Select(it => (it.Key, First: it.Value[0]))
        )
        {
            if (MaySkip(order.Key.Share, order.Key.Party, order.First, mostPasses))
            {
                return order.First;
            }
        }

        return null;
    }

    /// <summary>True if a new registration gets seats immediately.</summary>
    public bool HasRoomFor(Registration who, int mostPasses) =>
        who.Party <= FreeFor(who) && MaySkip(ShareOf(who), who.Party, who.Order, mostPasses);

    /// <summary>True if the pool, when empty, has enough seats for the party.</summary>
    public bool CanEverFit(Registration who) => who.Party <= MostFor(ShareOf(who));

    private bool MaySkip(string share, int party, long order, int mostPasses) =>
        Reduced(share, party)
            .All(it => FirstOf(it) is not { } first || first >= order || PassesOf(it, first) < mostPasses);

    private int PassesOf(string share, long first) => Passes.GetValueOrDefault(share)?.Count(it => it > first) ?? 0;

    /// <summary>The first registration of a share on the waiting list that could ever fit. Those that never can do not block others.</summary>
    private long? FirstOf(string share) =>
        Queues
            .Where(it => it.Key.Share == share && it.Key.Party <= MostFor(share))
            .Select(it => (long?)it.Value[0])
            .Min();

    private IEnumerable<string> ReducedBy(Registration who) => Reduced(ShareOf(who), who.Party);

    /// <summary>The shares that have fewer free seats once this party is seated: its own, or all of them if it uses common seats.</summary>
    private IEnumerable<string> Reduced(string share, int party)
    {
        var held = Held.GetValueOrDefault(share);
        var kept = Kept.GetValueOrDefault(share);
        return Math.Max(0, held + party - kept) > Math.Max(0, held - kept) ? Kept.Keys.Prepend(Everybody) : [share];
    }

    private int Free(string share)
    {
        if (Plan.Capacity is not { } capacity)
        {
            return int.MaxValue;
        }

        var beyond = Held.Sum(it => Math.Max(0, it.Value - Kept.GetValueOrDefault(it.Key)));
        return capacity
            - Kept.Values.Sum()
            - beyond
            + Math.Max(0, Kept.GetValueOrDefault(share) - Held.GetValueOrDefault(share));
    }

    private int MostFor(string share) =>
        Plan.Capacity is { } capacity ? capacity - Kept.Values.Sum() + Kept.GetValueOrDefault(share) : int.MaxValue;

    private Pool Hold(Registration who, int seats) =>
        this with
        {
            Held = Held.SetItem(ShareOf(who), Held.GetValueOrDefault(ShareOf(who)) + seats),
            Taken = who.State == RegistrationState.Offered ? Taken : Taken + seats,
            Offered = who.State == RegistrationState.Offered ? Offered + seats : Offered,
            Attended = who.State == RegistrationState.Attended ? Attended + seats : Attended,
        };

    /// <summary>Drops the skips that no longer matter: those by registrations that arrived before the first one waiting.</summary>
    private Pool ForgetPasses()
    {
        if (Passes.IsEmpty)
        {
            return this;
        }

        var remaining = Passes
            .Select(it => (it.Key, Orders: After(FirstOf(it.Key), it.Value)))
            .Where(it => !it.Orders.IsEmpty)
            .ToImmutableSortedDictionary(it => it.Key, it => it.Orders, StringComparer.Ordinal);
        return this with { Passes = remaining };

        static ImmutableSortedSet<long> After(long? first, ImmutableSortedSet<long> orders) =>
            first is null ? [] : orders.Where(order => order > first).ToImmutableSortedSet();
    }

    private Queue QueueOf(Registration who) => new(ShareOf(who), who.Party);

    /// <summary>A share that does not exist, or no longer does, counts as none.</summary>
    private string ShareOf(Registration who) =>
        who.ShareOf is { } centre && Kept.ContainsKey(centre.Value) ? centre.Value : Everybody;

    private readonly record struct Queue(string Share, int Party) : IComparable<Queue>
    {
        public int CompareTo(Queue other) =>
            string.CompareOrdinal(Share, other.Share) is not 0 and var order ? order : Party.CompareTo(other.Party);
    }
}

/// <summary>The registrations that skipped the waiting one of a share.</summary>
internal sealed record SkippedShare(string Share, ImmutableArray<long> Orders);
