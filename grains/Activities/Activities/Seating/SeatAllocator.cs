namespace NetworkBackend.Activities.Seating;

/// <summary>The result of changes to seats: the new state, and the registrations that changed.</summary>
/// <param name="ChangedRegistrations">The changed registrations, in the order of their changes.</param>
internal sealed record SeatAllocation(Seats ResultingSeats, ImmutableArray<Registration> ChangedRegistrations)
{
    public static SeatAllocation Unchanged(Seats seats) => new(seats, []);

    public SeatAllocation WithChangedRegistration(Registration updated) =>
        new(ResultingSeats.WithRegistration(updated), ChangedRegistrations.Add(updated));

    public SeatAllocation WithChangedRegistrations(IEnumerable<Registration> updated) =>
        updated.Aggregate(this, (allocation, registration) => allocation.WithChangedRegistration(registration));

    public SeatAllocation CancelWithRepeats(Registration target, SeatCause cause, DateTimeOffset now)
    {
        var repeats = ResultingSeats.RepeatedSignUpsOf(target.Id).Where(it => it.IsNeitherCancelledNorAttended);
        var cancelled = repeats.Prepend(target).Select(it => it.SettledAs(RegistrationState.Cancelled));
        return WithChangedRegistrations(cancelled.Select(it => it with { Cause = cause, Left = now }));
    }

    /// <summary>Cancels registrations whose registrant is no longer known, and can neither attend nor be notified.</summary>
    public SeatAllocation CancelAsErased(IEnumerable<Registration> registrations)
    {
        var cancelled = registrations.Select(it => it.SettledAs(RegistrationState.Cancelled));
        return WithChangedRegistrations(cancelled.Select(it => it with { Cause = SeatCause.Erased }));
    }

    public SeatAllocation CancelRemainingAsErased() =>
        CancelAsErased(ResultingSeats.All.Values.Where(it => it.IsNeitherCancelledNorAttended));
}

/// <summary>
/// Gives free seats to the waiting list, by the same rule whatever freed them: to the first party that fits. A party
/// that is too large keeps its position and can be skipped a limited number of times; after that, free seats are
/// reserved for it. A party that could never fit blocks nobody.
/// </summary>
/// <param name="MaxSkips">How often a registration may be skipped.</param>
/// <param name="OfferExpiresAt">When an offer of seats expires; null if seats are given without an offer.</param>
internal sealed record SeatAllocator(int MaxSkips, DateTimeOffset? OfferExpiresAt)
{
    /// <summary>Gives free seats in both modes.</summary>
    public SeatAllocation FillFreeSeats(SeatAllocation allocation, SeatCause cause) =>
        FillFreeSeats(FillFreeSeats(allocation, AttendanceMode.Physical, cause), AttendanceMode.Digital, cause);

    /// <summary>
    /// Moves a registration in from the other mode at its position in the order of arrival: earlier ones that wait here
    /// are seated first.
    /// </summary>
    public SeatAllocation MoveInFromOtherMode(SeatAllocation allocation, Registration registration)
    {
        allocation = FillFreeSeats(allocation, registration.Mode, registration.Cause, registration.Order);
        return allocation.WithChangedRegistration(
            registration with
            {
                State = allocation.ResultingSeats.Of(registration.Mode)!.HasRoomFor(registration, MaxSkips)
                    ? RegistrationState.Registered
                    : RegistrationState.Waitlisted,
            }
        );
    }

    /// <summary>
    /// Takes back seats while the pool is overbooked, from the last to arrive. They keep their position on the waiting
    /// list.
    /// </summary>
    public static SeatAllocation TakeBackOverbookedSeats(
        SeatAllocation allocation,
        AttendanceMode mode,
        SeatCause cause
    )
    {
        if (allocation.ResultingSeats.Of(mode) is not { IsOverfull: true })
        {
            return allocation;
        }

        foreach (
            var registration in allocation
                .ResultingSeats.All.Values.Reverse()
                .Where(it =>
                    it.Mode == mode && it is { BlocksSeatsForOthers: true, IsNeitherCancelledNorAttended: true }
                )
        )
        {
            var pool = allocation.ResultingSeats.Of(mode)!;
            if (!pool.IsOverfull)
            {
                break;
            }

            if (pool.HoldsCommonSeats(registration))
            {
                allocation = allocation.WithChangedRegistration(
                    registration with
                    {
                        State = RegistrationState.Waitlisted,
                        OfferUntil = null,
                        Cause = cause,
                    }
                );
            }
        }

        return allocation;
    }

    private SeatAllocation FillFreeSeats(
        SeatAllocation allocation,
        AttendanceMode mode,
        SeatCause cause,
        long before = long.MaxValue
    )
    {
        while (allocation.ResultingSeats.Of(mode)?.NextArrivalNumberToSeat(MaxSkips) is { } order && order < before)
        {
            var state = OfferExpiresAt is null ? RegistrationState.Registered : RegistrationState.Offered;
            allocation = allocation.WithChangedRegistration(
                allocation.ResultingSeats.All[order] with
                {
                    State = state,
                    OfferUntil = OfferExpiresAt,
                    Cause = cause,
                }
            );
        }

        return allocation;
    }
}
