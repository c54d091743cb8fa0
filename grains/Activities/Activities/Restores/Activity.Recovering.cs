using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>What becomes of an activity after a restore, downtime or delayed e-mail.</summary>
internal sealed partial record Activity
{
    /// <summary>Repeats a cancellation. It was made in time, also if the activity has begun since.</summary>
    public Decision<ActivityEvent> RepeatCancellation(RegistrationId id, SeatCause cause, DateTimeOffset now) =>
        Seats.FindRegistration(id) is { State: not RegistrationState.Cancelled } registration
            ? EndRegistration(registration, cause, now)
            : Decision.AlreadySo;

    /// <summary>Repeats that a centre or a member left, or declined.</summary>
    public Decision<ActivityEvent> RepeatOrganiserWithdrawal(OrganisationId organiser, DateTimeOffset now) =>
        OrganiserList.ConvertToMemberAnswerEvent(this.DeclineOrWithdraw(Caller.System, organiser), organiser, now);

    /// <summary>
    /// Drops a day of a course. Participants were notified the first time, so they are asked nothing.
    /// </summary>
    public Decision<ActivityEvent> RepeatDayCancellation(DateOnly day, DateTimeOffset now) =>
        Schedule.WithoutDay(day, now).Value is { } facts
            ? new ActivityChanged(facts, SeatRules, now)
            : Decision.AlreadySo;

    /// <summary>Stands in for a change of time or place, of which the log has only the activity's id.</summary>
    public Decision<ActivityEvent> MarkScheduleLost(DateTimeOffset now) =>
        IsPublic && Phase < ActivityPhase.Held && !ScheduleDoubts.IsScheduleLost
            ? new ScheduleLost(now)
            : Decision.AlreadySo;

    /// <summary>As <see cref="RestartAnswerDeadlines"/>. Notes the new deadlines, and asks participants again.</summary>
    public Decision<ActivityEvent> RestartDeadlinesAfterDowntime(
        DateTimeOffset resumed,
        IReadOnlyCollection<(RegistrationId, DateTimeOffset?)> renewed,
        DateTimeOffset now
    )
    {
        var decision = RestartAnswerDeadlines(resumed, renewed, now);
        var changes = decision.Events.OfType<SeatsChanged>().SelectMany(it => it.Changes).ToArray();
        var marks = changes.Select(change =>
            Statement.Of(
                $"UPDATE registrant SET renewed_until = {change.OfferUntil ?? change.ChooseUntil} WHERE registration = {change.Registration.Value}"
            )
        );

        // Other changes of a seat send their own notice.
        var asked = changes.Where(it => it.State != RegistrationState.Offered || it.Cause == SeatCause.Reshaped);
        var mail = ParticipantMail.QueueForParticipantsStatements(
            asked.Select(it => it.Registration),
            ParticipantMail.Reshaped,
            now
        );
        return decision.Writing(marks).Writing(mail);
    }

    /// <summary>Keeps the offers that run out while they wait for a call, or for their e-mail to leave.</summary>
    public Decision<ActivityEvent> RenewUnreachedOffers(
        IReadOnlyCollection<RegistrationId> waitingForCall,
        IReadOnlyCollection<RegistrationId> unsent,
        DateTimeOffset now
    ) => HoldUnreachedOffers(waitingForCall, now).Then(events => With(events).RestartUnsentOffers(unsent, now));

    /// <summary>Begins the times to answer again that ran out while the server was down.</summary>
    /// <param name="resumed">The end of the downtime.</param>
    /// <param name="renewed">The ends of the times that began again before. These run out.</param>
    public Decision<ActivityEvent> RestartAnswerDeadlines(
        DateTimeOffset resumed,
        IReadOnlyCollection<(RegistrationId, DateTimeOffset?)> renewed,
        DateTimeOffset now
    )
    {
        if (!IsAllocatingSeats(now))
        {
            return Decision.AlreadySo;
        }

        var allocation = SeatAllocation.Unchanged(Seats);
        foreach (
            var registration in Seats
                .OffersAndChoicesExpiredBy(resumed)
                .Where(it => !renewed.Contains((it.Id, it.OfferUntil ?? it.ChooseUntil)))
        )
        {
            allocation = allocation.WithChangedRegistration(
                registration with
                {
                    OfferUntil =
                        registration.OfferUntil <= resumed
                            ? SeatAllocatorAt(now).OfferExpiresAt ?? ChoiceDeadline(now)
                            : registration.OfferUntil,
                    ChooseUntil = registration.ChooseUntil <= resumed ? ChoiceDeadline(now) : registration.ChooseUntil,
                }
            );
        }

        return ToSeatDecision(allocation);
    }

    /// <summary>Begins the offers again that run out before their e-mail has left.</summary>
    public Decision<ActivityEvent> RestartUnsentOffers(IReadOnlyCollection<RegistrationId> unsent, DateTimeOffset now)
    {
        var expiring = Seats
            .OffersAndChoicesExpiredBy(now)
            .Where(it => it.OfferUntil is null || !unsent.Contains(it.Id));
        return RestartAnswerDeadlines(now, [.. expiring.Select(it => (it.Id, it.OfferUntil ?? it.ChooseUntil))], now);
    }

    /// <summary>When an offer expires that waits for a call.</summary>
    public DateTimeOffset? UnreachedOfferDeadline(Registration registration)
    {
        if (registration.OfferUntil is not { } until)
        {
            return null;
        }

        // An offer that already lasts until a day begins must not move on to the day after.
        return Schedule.NextDayStart(until.AddTicks(-1)) ?? until;
    }

    /// <summary>Lets the offers that have run out without reaching anybody wait for a call.</summary>
    public Decision<ActivityEvent> HoldUnreachedOffers(
        IReadOnlyCollection<RegistrationId> waitingForCall,
        DateTimeOffset now
    )
    {
        var changes =
            from registration in Seats.OffersAndChoicesExpiredBy(now)
            let until = UnreachedOfferDeadline(registration)
            where IsGoingAhead && waitingForCall.Contains(registration.Id) && until > now
            select new SeatChange(
                registration.Id,
                registration.State,
                registration.Mode,
                registration.Cause,
                until,
                registration.ChooseUntil
            );
        return changes
            .Chunk(MaxChangesPerEvent)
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
            !IsAllocatingSeats(now)
            || Seats.FindRegistration(id) is not { State: RegistrationState.Offered } registration
        )
        {
            return null;
        }

        var restarted = SeatAllocatorAt(now).OfferExpiresAt;
        return restarted > registration.OfferUntil ? restarted : registration.OfferUntil;
    }

    /// <summary>Gives an offer the deadline that its delayed e-mail has stated.</summary>
    public Decision<ActivityEvent> ExtendSeatOffer(MailedOffer offer, DateTimeOffset now)
    {
        if (
            !IsAllocatingSeats(now)
            || Seats.FindRegistration(offer.Registration) is not { State: RegistrationState.Offered } registration
        )
        {
            return Decision.AlreadySo;
        }

        // The activity may have been moved to an earlier time while the e-mail was being sent.
        var until = Earlier(offer.Until, Schedule.NextDayStart(now));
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

    private Decision<ActivityEvent> ConfirmScheduleAfterRestore(bool isEntered, DateTimeOffset now) =>
        ScheduleDoubts.IsScheduleLost && isEntered ? new ScheduleConfirmed(now) : Decision.AlreadySo;

    /// <summary>The same time and place count too, because the lost change may have been taken back.</summary>
    private static bool HasTimeAndPlace(ScheduleChange change)
    {
        var hasTime = change is not { Starts: null, Ends: null } || change.Days.Any(it => it.Starts is not null);
        var hasPlace =
            change is { To: ActivityShape.Digital } or { Place.Length: > 0 } or { Location.Centre: not null };
        return hasTime && hasPlace;
    }
}
