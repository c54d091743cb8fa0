using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>What becomes of an activity after a restore.</summary>
internal sealed partial record Activity
{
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

    /// <summary>Repeats that a day was cancelled with its offering's date, so that it returns with that.</summary>
    public Decision<ActivityEvent> RepeatLossWithOffering(DroppedDate date, DateTimeOffset now) =>
        IsPublic && !(ScheduleDoubts.CancelledWithOffering ?? []).Contains(date)
            ? new DayLostWithOffering(date, now)
            : Decision.AlreadySo;

    /// <summary>Stands in for a change of time or place, of which the log has only the activity's id.</summary>
    public Decision<ActivityEvent> MarkScheduleLost(DateTimeOffset now) =>
        IsPublic && Phase < ActivityPhase.Held && !ScheduleDoubts.IsScheduleLost
            ? new ScheduleLost(now)
            : Decision.AlreadySo;

    /// <summary>As <see cref="AnswerDeadlines.RestartAnswerDeadlines"/>. Notes the new deadlines, and asks participants again.</summary>
    public Decision<ActivityEvent> RestartDeadlinesAfterDowntime(
        DateTimeOffset resumed,
        IReadOnlyCollection<(RegistrationId, DateTimeOffset?)> renewed,
        DateTimeOffset now
    )
    {
        var decision = AnswerDeadlines.RestartAnswerDeadlines(resumed, renewed, now);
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
    ) =>
        AnswerDeadlines
            .HoldUnreachedOffers(waitingForCall, now)
            .Then(events => With(events).AnswerDeadlines.RestartUnsentOffers(unsent, now));

    public Decision<ActivityEvent> ConfirmScheduleAfterRestore(bool isEntered, DateTimeOffset now) =>
        ScheduleDoubts.IsScheduleLost && isEntered ? new ScheduleConfirmed(now) : Decision.AlreadySo;

    /// <summary>The same time and place count too, because the lost change may have been taken back.</summary>
    public static bool HasTimeAndPlace(ScheduleChange change)
    {
        var hasTime = change is not { Starts: null, Ends: null } || change.Days.Any(it => it.Starts is not null);
        var hasPlace =
            change is { To: ActivityShape.Digital } or { Place.Length: > 0 } or { Location.Centre: not null };
        return hasTime && hasPlace;
    }

    private ActivityDoubts DoubtsAfter(DayLostWithOffering lost)
    {
        var otherDays = (ScheduleDoubts.CancelledWithOffering ?? []).RemoveAll(it => it.Day == lost.Date.Day);
        return ScheduleDoubts with { CancelledWithOffering = otherDays.Add(lost.Date) };
    }
}
