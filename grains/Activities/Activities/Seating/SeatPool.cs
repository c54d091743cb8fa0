namespace NetworkBackend.Activities.Seating;

/// <summary>
/// The seats of one mode, and its waiting list. Members of a share use its seats first, then the common ones; everybody
/// else uses only the common ones. The number of free seats therefore differs between shares, and the waiting list
/// consists of one queue for each share and party size. The cost of each operation depends on the number of queues, not
/// of people.
/// </summary>
internal sealed record SeatPool
{
    /// <summary>The key for registrations without a share.</summary>
    private const string Everybody = "";

    private SeatPool(PoolPlan plan)
    {
        Plan = plan;
        ReservedSeatsByShare = plan.Shares.ToImmutableSortedDictionary(
            it => it.Centre.Value,
            it => it.Seats,
            StringComparer.Ordinal
        );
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
    public int Reserved =>
        ReservedSeatsByShare.Sum(it => Math.Max(0, it.Value - HeldSeatsByShare.GetValueOrDefault(it.Key)));

    private ImmutableSortedDictionary<string, int> ReservedSeatsByShare { get; }
    private ImmutableSortedDictionary<string, int> HeldSeatsByShare { get; init; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);
    private ImmutableSortedDictionary<
        WaitlistQueueKey,
        ImmutableSortedSet<long>
    > WaitingArrivalNumbersByQueue { get; init; } =
        ImmutableSortedDictionary<WaitlistQueueKey, ImmutableSortedSet<long>>.Empty;
    private ImmutableSortedSet<long> WaitingArrivalNumbers { get; init; } = [];

    /// <summary>
    /// By share: the registrations that were seated before an earlier one whose party did not fit. Kept only while the
    /// skipped one waits.
    /// </summary>
    private ImmutableSortedDictionary<string, ImmutableSortedSet<long>> SkipsByShare { get; init; } =
        ImmutableSortedDictionary.Create<string, ImmutableSortedSet<long>>(StringComparer.Ordinal);

    /// <summary>Creates a pool from existing registrations, and from the skips recorded so far.</summary>
    public static SeatPool Of(
        PoolPlan plan,
        IEnumerable<Registration> registrations,
        IEnumerable<WaitlistSkipsOfShare> passes
    )
    {
        var filled = registrations.Aggregate(new SeatPool(plan), (pool, it) => pool.Add(it));
        return (
            filled with
            {
                SkipsByShare = passes
                    .GroupBy(it => filled.ReservedSeatsByShare.ContainsKey(it.Share) ? it.Share : Everybody)
                    .ToImmutableSortedDictionary(
                        it => it.Key,
                        it => it.SelectMany(share => share.Orders).ToImmutableSortedSet(),
                        StringComparer.Ordinal
                    ),
            }
        ).DropObsoleteSkips();
    }

    /// <summary>The recorded skips, by share.</summary>
    public ImmutableArray<WaitlistSkipsOfShare> AllPasses =>
        [.. SkipsByShare.Select(it => new WaitlistSkipsOfShare(it.Key, [.. it.Value]))];

    /// <summary>
    /// The position on the waiting list, starting at 1. For a registration that is not in it, the position that it
    /// would have.
    /// </summary>
    public int WaitlistPosition(long order) =>
        (
            WaitingArrivalNumbers.IndexOf(order) is >= 0 and var index
                ? index
                : WaitingArrivalNumbers.Count(it => it < order)
        ) + 1;

    /// <summary>The number of seats available to a registration. Less than zero if the pool is overbooked.</summary>
    public int FreeSeatsFor(Registration registration) => FreeSeatsInShare(ShareKeyOf(registration));

    /// <summary>True if more seats are held than exist.</summary>
    public bool IsOverfull => FreeSeatsInShare(Everybody) < 0;

    /// <summary>True if the registration holds common seats, so that taking them back makes room for others.</summary>
    public bool HoldsCommonSeats(Registration registration)
    {
        var share = ShareKeyOf(registration);
        return HeldSeatsByShare.GetValueOrDefault(share) > ReservedSeatsByShare.GetValueOrDefault(share);
    }

    /// <summary>Adds a registration that waits or holds seats. Others do not change the pool.</summary>
    public SeatPool Add(Registration registration)
    {
        if (registration.BlocksSeatsForOthers)
        {
            return AddHeldSeats(registration, registration.Party);
        }

        if (!registration.IsWaiting)
        {
            return registration.LeftAfterAttending ? this with { Attended = Attended + registration.Party } : this;
        }

        var queue = WaitlistQueueOf(registration);
        return this with
        {
            Waiting = Waiting + registration.Party,
            WaitingArrivalNumbers = WaitingArrivalNumbers.Add(registration.Order),
            WaitingArrivalNumbersByQueue = WaitingArrivalNumbersByQueue.SetItem(
                queue,
                (WaitingArrivalNumbersByQueue.GetValueOrDefault(queue) ?? []).Add(registration.Order)
            ),
        };
    }

    /// <summary>Reverts <see cref="Add"/>.</summary>
    public SeatPool Remove(Registration registration)
    {
        if (registration.BlocksSeatsForOthers)
        {
            return AddHeldSeats(registration, -registration.Party);
        }

        if (!registration.IsWaiting)
        {
            return registration.LeftAfterAttending ? this with { Attended = Attended - registration.Party } : this;
        }

        var queue = WaitlistQueueOf(registration);
        var rest = WaitingArrivalNumbersByQueue[queue].Remove(registration.Order);
        var queues = rest.IsEmpty
            ? WaitingArrivalNumbersByQueue.Remove(queue)
            : WaitingArrivalNumbersByQueue.SetItem(queue, rest);
        return (
            this with
            {
                Waiting = Waiting - registration.Party,
                WaitingArrivalNumbers = WaitingArrivalNumbers.Remove(registration.Order),
                WaitingArrivalNumbersByQueue = queues,
            }
        ).DropObsoleteSkips();
    }

    /// <summary>
    /// Records which waiting registrations were skipped when this one was given seats. <paramref name="before"/> is the
    /// pool before that.
    /// </summary>
    public SeatPool RecordSkips(Registration registration, SeatPool before) =>
        this with
        {
            SkipsByShare = before
                .SharesReducedBy(registration)
                .Where(share => FirstWaitingArrivalNumber(share) < registration.Order)
                .Aggregate(SkipsByShare, (passes, share) =>
                    passes.SetItem(share, (passes.GetValueOrDefault(share) ?? []).Add(registration.Order))
                ),
        };

    /// <summary>
    /// The first registration on the waiting list that fits and may skip the larger parties before it; null if there is
    /// none.
    /// </summary>
    public long? NextArrivalNumberToSeat(int mostPasses)
    {
        foreach (
            var order in WaitingArrivalNumbersByQueue
                .Where(it => it.Key.PartySize <= FreeSeatsInShare(it.Key.ShareKey))
                .OrderBy(it => it.Value[0])
                .Select(it => (it.Key, First: it.Value[0]))
        )
        {
            if (MaySkipEarlierWaiters(order.Key.ShareKey, order.Key.PartySize, order.First, mostPasses))
            {
                return order.First;
            }
        }

        return null;
    }

    /// <summary>True if a new registration gets seats immediately.</summary>
    public bool HasRoomFor(Registration registration, int mostPasses) =>
        registration.Party <= FreeSeatsFor(registration)
        && MaySkipEarlierWaiters(ShareKeyOf(registration), registration.Party, registration.Order, mostPasses);

    /// <summary>True if the pool, when empty, has enough seats for the party.</summary>
    public bool CanEverFit(Registration registration) =>
        registration.Party <= MaxSeatsForShare(ShareKeyOf(registration));

    private bool MaySkipEarlierWaiters(string share, int party, long order, int mostPasses) =>
        SharesReducedByParty(share, party)
            .All(it =>
                FirstWaitingArrivalNumber(it) is not { } first || first >= order || TimesSkipped(it, first) < mostPasses
            );

    private int TimesSkipped(string share, long first) =>
        SkipsByShare.GetValueOrDefault(share)?.Count(it => it > first) ?? 0;

    /// <summary>
    /// The first registration of a share on the waiting list that could ever fit. Those that never can do not block
    /// others.
    /// </summary>
    private long? FirstWaitingArrivalNumber(string share) =>
        WaitingArrivalNumbersByQueue
            .Where(it => it.Key.ShareKey == share && it.Key.PartySize <= MaxSeatsForShare(share))
            .Select(it => (long?)it.Value[0])
            .Min();

    private IEnumerable<string> SharesReducedBy(Registration registration) =>
        SharesReducedByParty(ShareKeyOf(registration), registration.Party);

    /// <summary>
    /// The shares that have fewer free seats once this party is seated: its own, or all of them if it uses common
    /// seats.
    /// </summary>
    private IEnumerable<string> SharesReducedByParty(string share, int party)
    {
        var held = HeldSeatsByShare.GetValueOrDefault(share);
        var kept = ReservedSeatsByShare.GetValueOrDefault(share);
        return Math.Max(0, held + party - kept) > Math.Max(0, held - kept)
            ? ReservedSeatsByShare.Keys.Prepend(Everybody)
            : [share];
    }

    private int FreeSeatsInShare(string share)
    {
        if (Plan.Capacity is not { } capacity)
        {
            return int.MaxValue;
        }

        var beyond = HeldSeatsByShare.Sum(it => Math.Max(0, it.Value - ReservedSeatsByShare.GetValueOrDefault(it.Key)));
        return capacity
            - ReservedSeatsByShare.Values.Sum()
            - beyond
            + Math.Max(0, ReservedSeatsByShare.GetValueOrDefault(share) - HeldSeatsByShare.GetValueOrDefault(share));
    }

    private int MaxSeatsForShare(string share) =>
        Plan.Capacity is { } capacity
            ? capacity - ReservedSeatsByShare.Values.Sum() + ReservedSeatsByShare.GetValueOrDefault(share)
            : int.MaxValue;

    private SeatPool AddHeldSeats(Registration registration, int seats) =>
        this with
        {
            HeldSeatsByShare = HeldSeatsByShare.SetItem(
                ShareKeyOf(registration),
                HeldSeatsByShare.GetValueOrDefault(ShareKeyOf(registration)) + seats
            ),
            Taken = registration.State == RegistrationState.Offered ? Taken : Taken + seats,
            Offered = registration.State == RegistrationState.Offered ? Offered + seats : Offered,
            Attended = registration.State == RegistrationState.Attended ? Attended + seats : Attended,
        };

    /// <summary>
    /// Drops the skips that no longer matter: those by registrations that arrived before the first one waiting.
    /// </summary>
    private SeatPool DropObsoleteSkips()
    {
        if (SkipsByShare.IsEmpty)
        {
            return this;
        }

        var remaining = SkipsByShare
            .Select(it => (it.Key, Orders: After(FirstWaitingArrivalNumber(it.Key), it.Value)))
            .Where(it => !it.Orders.IsEmpty)
            .ToImmutableSortedDictionary(it => it.Key, it => it.Orders, StringComparer.Ordinal);
        return this with { SkipsByShare = remaining };

        static ImmutableSortedSet<long> After(long? first, ImmutableSortedSet<long> orders) =>
            first is null ? [] : orders.Where(order => order > first).ToImmutableSortedSet();
    }

    private WaitlistQueueKey WaitlistQueueOf(Registration registration) =>
        new(ShareKeyOf(registration), registration.Party);

    /// <summary>A share that does not exist, or no longer does, counts as none.</summary>
    private string ShareKeyOf(Registration registration) =>
        registration.ShareOf is { } centre && ReservedSeatsByShare.ContainsKey(centre.Value) ? centre.Value : Everybody;

    private readonly record struct WaitlistQueueKey(string ShareKey, int PartySize) : IComparable<WaitlistQueueKey>
    {
        public int CompareTo(WaitlistQueueKey other) =>
            string.CompareOrdinal(ShareKey, other.ShareKey) is not 0 and var order
                ? order
                : PartySize.CompareTo(other.PartySize);
    }
}

/// <summary>The registrations that skipped the waiting one of a share.</summary>
internal sealed record WaitlistSkipsOfShare(string Share, ImmutableArray<long> Orders);
