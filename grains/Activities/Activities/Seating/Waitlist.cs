namespace NetworkBackend.Activities.Seating;

/// <summary>When free seats go to those who wait, and how long they have to answer. Pure.</summary>
internal sealed class Waitlist(Seats seats, SeatRules rules, ActivityTimeline timeline)
{
    /// <summary>True if the public sees a free seat.</summary>
    public bool HasFreeSeat
    {
        get
        {
            Registration onePerson = new(
                Id: default,
                seats.NextOrder,
                AttendanceMode.Physical,
                Party: 1,
                ShareOf: null,
                RegistrationState.Registered,
                SeatCause.Free
            );
            var pools = Enum.GetValues<AttendanceMode>().Select(seats.Of).OfType<SeatPool>();
            return pools.Any(it => it.HasRoomFor(onePerson, rules.MostPasses));
        }
    }

    /// <summary>After the last start, no free seat is offered, but those who wait still come first.</summary>
    public bool MustWait(Registration requested, DateTimeOffset now)
    {
        var pool = seats.Of(requested.Mode)!;
        var isSeatOwed = !timeline.IsAllocatingSeats(now) && pool.NextArrivalNumberToSeat(rules.MostPasses) is not null;
        return isSeatOwed || !pool.HasRoomFor(requested, rules.MostPasses);
    }

    /// <summary>Gives free seats to those who wait.</summary>
    public ImmutableArray<ActivityEvent> FillFreeSeats(SeatCause cause, DateTimeOffset now) =>
        ChangeAndFillFreeSeats(SeatAllocation.Unchanged(seats), cause, now);

    /// <summary>The events of a change, after which free seats go to those who wait.</summary>
    public ImmutableArray<ActivityEvent> ChangeAndFillFreeSeats(
        SeatAllocation change,
        SeatCause cause,
        DateTimeOffset now
    )
    {
        var filled = timeline.IsAllocatingSeats(now) ? AllocatorAt(now).FillFreeSeats(change, cause) : change;
        return seats.EventsFor(filled);
    }

    /// <summary>
    /// Cancels registrations whose offer expired. Those that did not choose in time are kept or lose their seats, as
    /// announced to them.
    /// </summary>
    public ImmutableArray<ActivityEvent> ExpireOffersAndChoices(Unanswered unansweredChoice, DateTimeOffset now)
    {
        var allocation = SeatAllocation.Unchanged(seats);
        foreach (var expired in seats.OffersAndChoicesExpiredBy(now))
        {
            // A repeat has ended with its first registration.
            var registration = allocation.ResultingSeats.FindRegistration(expired.Id)!;
            allocation = registration switch
            {
                { IsNeitherCancelledNorAttended: false } => allocation,
                { State: RegistrationState.Offered } => allocation.CancelWithRepeats(
                    registration,
                    SeatCause.OfferExpired,
                    now
                ),
                _ when unansweredChoice == Unanswered.Release => allocation.CancelWithRepeats(
                    registration,
                    SeatCause.NotChosen,
                    now
                ),
                _ => allocation.WithChangedRegistration(registration with { ChooseUntil = null }),
            };
        }

        var hasExpiredOffer = allocation.ChangedRegistrations.Any(it => it.Cause == SeatCause.OfferExpired);
        return ChangeAndFillFreeSeats(allocation, hasExpiredOffer ? SeatCause.OfferExpired : SeatCause.NotChosen, now);
    }

    public SeatAllocation CapOffersAtNextDayStart(SeatAllocation allocation, DateTimeOffset now)
    {
        var next = timeline.Schedule.NextDayStart(now);
        var late = allocation.ResultingSeats.All.Values.Where(it =>
            it.State == RegistrationState.Offered && it.OfferUntil > next
        );
        return allocation.WithChangedRegistrations(
            late.Select(it => it with { OfferUntil = next, Cause = SeatCause.Reshaped })
        );
    }

    /// <summary>
    /// Before release 0.6.0, a repeated sign-up was promised a seat that it did not hold. It gets one where there is
    /// room. The others wait, in the order of sign-up. Nobody else loses a seat.
    /// </summary>
    public RepeatsConverted ConvertRepeats(bool areRegistrantsForgotten, DateTimeOffset now)
    {
        if (
            areRegistrantsForgotten
            || (timeline.Schedule.IsPast(now) && timeline.HaltState != ActivityHaltState.Postponed)
        )
        {
            return new([], now);
        }

        var converted = seats;
        List<ConvertedRepeat> repeats = [];
        var concealed = seats.All.Values.Where(it => it is { IsConcealed: true, IsNeitherCancelledNorAttended: true });
        foreach (var registration in concealed)
        {
            var hasRoom = converted.Of(registration.Mode)?.HasRoomFor(registration, rules.MostPasses) == true;
            repeats.Add(new(registration.Id, hasRoom ? RegistrationState.Registered : RegistrationState.Waitlisted));
            converted = converted.WithConvertedRepeat(repeats[^1], now);
        }

        return new([.. repeats], now);
    }

    /// <summary>The allocator with the activity's rules. An offer never lasts beyond the start of the next day.</summary>
    public SeatAllocator AllocatorAt(DateTimeOffset now) =>
        new(rules.MostPasses, rules.OfferHours == 0 ? null : CapAtNextDayStart(now.AddHours(rules.OfferHours), now));

    public DateTimeOffset ChoiceDeadline(DateTimeOffset now) =>
        Earlier(now.AddDays(rules.ChoiceDays), timeline.Schedule.NextDayStart(now) ?? timeline.Times.Ends);

    /// <summary>When an offer expires that waits for a call.</summary>
    public DateTimeOffset? UnreachedOfferDeadline(Registration registration)
    {
        if (registration.OfferUntil is not { } until)
        {
            return null;
        }

        // An offer that already lasts until a day begins must not move on to the day after.
        return timeline.Schedule.NextDayStart(until.AddTicks(-1)) ?? until;
    }

    public DateTimeOffset CapAtNextDayStart(DateTimeOffset deadline, DateTimeOffset now) =>
        Earlier(deadline, timeline.Schedule.NextDayStart(now));

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset? other) => other < one ? other.Value : one;
}
