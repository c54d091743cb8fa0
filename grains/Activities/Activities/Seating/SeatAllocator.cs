using System.Collections.Immutable;

namespace NetworkBackend.Activities.Seating;

/// <summary>The result of changes to seats: the new state, and the registrations that changed.</summary>
/// <param name="Seats">The resulting seats.</param>
/// <param name="Changed">The changed registrations, in the order of their changes.</param>
internal sealed record SeatAllocation(Seats Seats, ImmutableArray<Registration> Changed)
{
    public static SeatAllocation Nothing(Seats seats) => new(seats, []);

    public SeatAllocation Put(Registration updated) => new(Seats.Put(updated), Changed.Add(updated));
}

/// <summary>
/// Gives free seats to the waiting list, by the same rule whatever freed them: to the first party that fits. A party that is too large keeps its position and
/// can be skipped a limited number of times; after that, free seats are reserved for it. A party that could never fit blocks nobody.
/// </summary>
/// <param name="MostPasses">How often a registration may be skipped.</param>
/// <param name="OfferUntil">When an offer of seats expires; null if seats are given without an offer.</param>
internal sealed record SeatAllocator(int MostPasses, DateTimeOffset? OfferUntil)
{
    /// <summary>Gives free seats in both modes.</summary>
    public SeatAllocation FillFreeSeats(SeatAllocation given, SeatCause cause) =>
        FillFreeSeats(FillFreeSeats(given, AttendanceMode.Physical, cause), AttendanceMode.Digital, cause);

    /// <summary>Moves a registration in from the other mode at its position in the order of arrival: earlier ones that wait here are seated first.</summary>
    public SeatAllocation Come(SeatAllocation given, Registration who)
    {
        given = FillFreeSeats(given, who.Mode, who.Cause, who.Order);
        return given.Put(
            who with
            {
                State = given.Seats.Of(who.Mode)!.HasRoomFor(who, MostPasses)
                    ? RegistrationState.Registered
                    : RegistrationState.Waitlisted,
            }
        );
    }

    /// <summary>Takes back seats while the pool is overbooked, from the last to arrive. They keep their position on the waiting list.</summary>
    public static SeatAllocation TakeBack(SeatAllocation given, AttendanceMode mode, SeatCause cause)
    {
        if (given.Seats.Of(mode) is not { IsOverfull: true })
        {
            return given;
        }

        foreach (
            var who in given
                .Seats.All.Values.Reverse()
                .Where(it => it.Mode == mode && it is { HoldsSeats: true, IsActive: true })
        )
        {
            var pool = given.Seats.Of(mode)!;
            if (!pool.IsOverfull)
            {
                break;
            }

            if (pool.TakesFromAll(who))
            {
                given = given.Put(who with { State = RegistrationState.Waitlisted, OfferUntil = null, Cause = cause });
            }
        }

        return given;
    }

    private SeatAllocation FillFreeSeats(
        SeatAllocation given,
        AttendanceMode mode,
        SeatCause cause,
        long before = long.MaxValue
    )
    {
        while (given.Seats.Of(mode)?.Next(MostPasses) is { } order && order < before)
        {
            var state = OfferUntil is null ? RegistrationState.Registered : RegistrationState.Offered;
            given = given.Put(given.Seats.All[order] with { State = state, OfferUntil = OfferUntil, Cause = cause });
        }

        return given;
    }
}
