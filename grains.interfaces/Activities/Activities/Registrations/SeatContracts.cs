using NetworkBackend.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>Seats reserved for a centre's participants until a date.</summary>
/// <param name="Seats">The number of seats, from 1.</param>
[GenerateSerializer, Immutable, Alias("seat-share")]
public sealed partial record SeatShare(OrganisationId Centre, int Seats);

/// <summary>The seats of one attendance mode.</summary>
/// <param name="Capacity">The number of seats; null for unlimited.</param>
/// <param name="Shares">Reserved seats; their sum is at most the capacity.</param>
[GenerateSerializer, Immutable, Alias("pool-plan")]
public sealed partial record PoolPlan(int? Capacity, ImmutableArray<SeatShare> Shares)
{
    /// <summary>Unlimited seats, none reserved.</summary>
    public static PoolPlan Unlimited { get; } = new(Capacity: null, Shares: []);
}

/// <summary>The seats of an activity: one pool for each attendance mode that it has.</summary>
/// <param name="Physical">Seats on site; null if it has none.</param>
/// <param name="Digital">Seats online; null if it has none.</param>
/// <param name="SharesUntil">When reserved seats are released to everybody; null for never.</param>
[GenerateSerializer, Immutable, Alias("seat-plan")]
public sealed partial record SeatPlan(PoolPlan? Physical, PoolPlan? Digital, Moment? SharesUntil);

/// <summary>How seats are assigned.</summary>
/// <param name="LargestParty">The maximum number of people in one registration, from 1.</param>
/// <param name="OfferHours">
/// For how many hours a freed seat is held for the next on the waiting list; 0 assigns it immediately.
/// </param>
/// <param name="MostPasses">How often smaller parties may skip a party that is too large for the free seats.</param>
/// <param name="ChoiceDays">
/// For how many days participants can choose after a format change took their mode or seat.
/// </param>
/// <param name="RetentionDays">For how many days after the activity the participants' identities are kept.</param>
[GenerateSerializer, Immutable, Alias("seat-rules")]
public sealed partial record SeatRules(
    int LargestParty,
    int OfferHours,
    int MostPasses,
    int ChoiceDays,
    int RetentionDays
)
{
    /// <summary>
    /// The defaults: parties of up to 10, offers held for 48 hours, 3 skips, 7 days to choose, 90 days until identities
    /// are erased.
    /// </summary>
    public static SeatRules Usual { get; } = new(10, 48, 3, 7, 90);
}

/// <summary>The occupancy of one attendance mode.</summary>
/// <param name="Capacity">The number of seats; null for unlimited.</param>
/// <param name="Taken">The number of seats taken.</param>
/// <param name="Offered">The number of seats held by open offers.</param>
/// <param name="Waiting">The number of seats requested on the waiting list.</param>
/// <param name="Shares">Reserved seats, until they are released.</param>
/// <param name="Attended">How many participants were recorded as attending.</param>
/// <param name="Held">How many reserved seats nobody has taken yet.</param>
[GenerateSerializer, Immutable, Alias("pool-view")]
public sealed partial record PoolView(
    AttendanceMode Mode,
    int? Capacity,
    int Taken,
    int Offered,
    int Waiting,
    ImmutableArray<SeatShare> Shares,
    int Attended = 0,
    int Held = 0
);

/// <summary>A cursor in the log of seat assignments.</summary>
/// <param name="Version">As <see cref="SeatEntry.Version"/>.</param>
/// <param name="Index">As <see cref="SeatEntry.Index"/>.</param>
[GenerateSerializer, Immutable, Alias("seat-cursor")]
public sealed partial record SeatCursor(long Version, int Index);
