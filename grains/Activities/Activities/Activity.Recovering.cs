using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>What becomes of an activity after a restore, downtime or delayed e-mail.</summary>
internal sealed partial record Activity
{
    /// <summary>Repeats a cancellation. It was made in time, also if the activity has begun since.</summary>
    public Decision<ActivityEvent> CancelAgain(RegistrationId id, SeatCause cause, DateTimeOffset now) =>
        Seats.Find(id) is { State: not RegistrationState.Cancelled } who ? Ended(who, cause, now) : Decision.AlreadySo;

    /// <summary>Repeats that a centre or a member left, or declined.</summary>
    public Decision<ActivityEvent> LeaveAgain(OrganisationId organiser, DateTimeOffset now) =>
        OrganiserList.AsMember(Leave(Caller.System, organiser), organiser, now);

    /// <summary>Drops a day of a course. Participants were told the first time, so they are asked nothing.</summary>
    public Decision<ActivityEvent> CancelDayAgain(DateOnly day, DateTimeOffset now) =>
        Schedule.Without(day, now).Value is { } facts ? new ActivityChanged(facts, Rules, now) : Decision.AlreadySo;

    /// <summary>Stands in for a change of time or place, of which the log has only the activity's id.</summary>
    public Decision<ActivityEvent> LoseSchedule(DateTimeOffset now) =>
        IsPublic && Phase < ActivityPhase.Held && !Doubts.IsScheduleLost ? new ScheduleLost(now) : Decision.AlreadySo;

    /// <summary>Begins the times to answer again that ran out while the server was down.</summary>
    /// <param name="resumed">The end of the downtime.</param>
    /// <param name="renewed">The ends of the times that began again before. These run out.</param>
    public Decision<ActivityEvent> RenewAnswers(
        DateTimeOffset resumed,
        IReadOnlyCollection<(RegistrationId, DateTimeOffset?)> renewed,
        DateTimeOffset now
    )
    {
        if (!IsTaking(now))
        {
            return Decision.AlreadySo;
        }

        var given = SeatAllocation.Nothing(Seats);
        foreach (
            var who in Seats.EndedBy(resumed).Where(it => !renewed.Contains((it.Id, it.OfferUntil ?? it.ChooseUntil)))
        )
        {
            given = given.Put(
                who with
                {
                    OfferUntil =
                        who.OfferUntil <= resumed ? AllocatorAt(now).OfferUntil ?? ChooseBy(now) : who.OfferUntil,
                    ChooseUntil = who.ChooseUntil <= resumed ? ChooseBy(now) : who.ChooseUntil,
                }
            );
        }

        return Recorded(given);
    }

    /// <summary>Begins the offers again that run out before their e-mail has left.</summary>
    public Decision<ActivityEvent> RenewOffers(IReadOnlyCollection<RegistrationId> unsent, DateTimeOffset now)
    {
        var expiring = Seats.EndedBy(now).Where(it => it.OfferUntil is null || !unsent.Contains(it.Id));
        return RenewAnswers(now, [.. expiring.Select(it => (it.Id, it.OfferUntil ?? it.ChooseUntil))], now);
    }

    /// <summary>When an offer would expire if its time to answer began now, but no sooner than it does. Null without an offer, and after the start.</summary>
    public DateTimeOffset? RestartedOfferDeadline(RegistrationId id, DateTimeOffset now)
    {
        if (!IsTaking(now) || Seats.Find(id) is not { State: RegistrationState.Offered } who)
        {
            return null;
        }

        var restarted = AllocatorAt(now).OfferUntil;
        return restarted > who.OfferUntil ? restarted : who.OfferUntil;
    }

    /// <summary>Gives an offer the deadline that its delayed e-mail has stated.</summary>
    public Decision<ActivityEvent> ExtendOffer(MailedOffer offer, DateTimeOffset now)
    {
        if (!IsTaking(now) || Seats.Find(offer.Registration) is not { State: RegistrationState.Offered } who)
        {
            return Decision.AlreadySo;
        }

        // The activity may have been moved to an earlier time while the e-mail was being sent.
        var until = Earlier(offer.Until, Schedule.NextStart(now));
        if (until <= who.OfferUntil)
        {
            return Decision.AlreadySo;
        }

        SeatChange extended = new(who.Id, who.State, who.Mode, who.Cause, until, who.ChooseUntil);
        return new SeatsChanged([extended]) { IsMailed = true };
    }

    private Decision<ActivityEvent> ConfirmSchedule(bool isEntered, DateTimeOffset now) =>
        Doubts.IsScheduleLost && isEntered ? new ScheduleConfirmed(now) : Decision.AlreadySo;

    /// <summary>The same time and place count too, because the lost change may have been taken back.</summary>
    private static bool HasTimeAndPlace(ShapeChange change)
    {
        var hasTime = change is not { Starts: null, Ends: null } || change.Days.Any(it => it.Starts is not null);
        var hasPlace =
            change is { To: ActivityShape.Digital } or { Place.Length: > 0 } or { Location.Centre: not null };
        return hasTime && hasPlace;
    }
}
