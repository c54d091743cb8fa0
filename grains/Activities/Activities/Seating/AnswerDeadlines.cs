namespace NetworkBackend.Activities.Seating;

/// <summary>More time to answer after downtime, or if an e-mail is late or reaches nobody. Pure.</summary>
internal sealed class AnswerDeadlines(Seats seats, Waitlist waitlist, ActivityTimeline timeline)
{
    /// <summary>Begins the times to answer again that ran out while the server was down.</summary>
    /// <param name="resumed">The end of the downtime.</param>
    /// <param name="renewed">The ends of the times that began again before. These run out.</param>
    public Decision<ActivityEvent> RestartAnswerDeadlines(
        DateTimeOffset resumed,
        IReadOnlyCollection<(RegistrationId, DateTimeOffset?)> renewed,
        DateTimeOffset now
    )
    {
        if (!timeline.IsAllocatingSeats(now))
        {
            return Decision.AlreadySo;
        }

        var allocation = SeatAllocation.Unchanged(seats);
        foreach (
            var registration in seats
                .OffersAndChoicesExpiredBy(resumed)
                .Where(it => !renewed.Contains((it.Id, it.OfferUntil ?? it.ChooseUntil)))
        )
        {
            allocation = allocation.WithChangedRegistration(
                registration with
                {
                    OfferUntil =
                        registration.OfferUntil <= resumed
                            ? waitlist.AllocatorAt(now).OfferExpiresAt ?? waitlist.ChoiceDeadline(now)
                            : registration.OfferUntil,
                    ChooseUntil =
                        registration.ChooseUntil <= resumed ? waitlist.ChoiceDeadline(now) : registration.ChooseUntil,
                }
            );
        }

        return seats.EventsFor(allocation);
    }

    /// <summary>Begins the offers again that run out before their e-mail has left.</summary>
    public Decision<ActivityEvent> RestartUnsentOffers(IReadOnlyCollection<RegistrationId> unsent, DateTimeOffset now)
    {
        var expiring = seats
            .OffersAndChoicesExpiredBy(now)
            .Where(it => it.OfferUntil is null || !unsent.Contains(it.Id));
        return RestartAnswerDeadlines(now, [.. expiring.Select(it => (it.Id, it.OfferUntil ?? it.ChooseUntil))], now);
    }

    /// <summary>Lets the offers that have run out without reaching anybody wait for a call.</summary>
    public Decision<ActivityEvent> HoldUnreachedOffers(
        IReadOnlyCollection<RegistrationId> waitingForCall,
        DateTimeOffset now
    )
    {
        var changes =
            from registration in seats.OffersAndChoicesExpiredBy(now)
            let until = waitlist.UnreachedOfferDeadline(registration)
            where timeline.IsGoingAhead && waitingForCall.Contains(registration.Id) && until > now
            select new SeatChange(
                registration.Id,
                registration.State,
                registration.Mode,
                registration.Cause,
                until,
                registration.ChooseUntil
            );
        return changes
            .Chunk(SeatEvents.MaxChangesPerEvent)
            .Select(it => new SeatsChanged([.. it]) { IsMailed = true })
            .ToImmutableArray<ActivityEvent>();
    }

    /// <summary>
    /// When an offer would expire if its time to answer began now, but no sooner than it does. Null without an offer,
    /// and after the start.
    /// </summary>
    public DateTimeOffset? RestartedOfferDeadline(RegistrationId id, DateTimeOffset now)
    {
        if (
            !timeline.IsAllocatingSeats(now)
            || seats.FindRegistration(id) is not { State: RegistrationState.Offered } registration
        )
        {
            return null;
        }

        var restarted = waitlist.AllocatorAt(now).OfferExpiresAt;
        return restarted > registration.OfferUntil ? restarted : registration.OfferUntil;
    }

    /// <summary>Gives an offer the deadline that its delayed e-mail has stated.</summary>
    public Decision<ActivityEvent> ExtendSeatOffer(MailedOffer offer, DateTimeOffset now)
    {
        if (
            !timeline.IsAllocatingSeats(now)
            || seats.FindRegistration(offer.Registration) is not { State: RegistrationState.Offered } registration
        )
        {
            return Decision.AlreadySo;
        }

        // The activity may have been moved to an earlier time while the e-mail was being sent.
        var until = waitlist.CapAtNextDayStart(offer.Until, now);
        if (until <= registration.OfferUntil)
        {
            return Decision.AlreadySo;
        }

        SeatChange extended = new(
            registration.Id,
            registration.State,
            registration.Mode,
            registration.Cause,
            until,
            registration.ChooseUntil
        );
        return new SeatsChanged([extended]) { IsMailed = true };
    }
}
