using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>The steps by which an activity follows its sender, see <see cref="ActivityReconciler"/>.</summary>
internal sealed partial record Activity
{
    /// <summary>What each program, list or calendar last said about it.</summary>
    public ImmutableArray<SentProgramme> Sent { get; init; } = [];

    /// <summary>The sender that has cancelled it, and may bring it back; null for none.</summary>
    public ProgrammeSender? CancelledBy { get; init; }

    /// <summary>True while it is unlisted only because its calendar entry has turned private.</summary>
    public bool IsPrivate { get; init; }

    /// <summary>
    /// True if a sender has removed the activity or this day, also while staff had it cancelled. An activity that staff
    /// have resumed since is no longer removed.
    /// </summary>
    public bool IsWithdrawnBySender(DateOnly day)
    {
        var isRemoved = HaltState == ActivityHaltState.Cancelled && Sent.Any(it => it.State == WantedState.Ended);
        return isRemoved || Sent.Any(it => it.WithdrawnDays?.Contains(day) == true);
    }

    /// <summary>A calendar lists again only what it has unlisted itself.</summary>
    public Decision<ActivityEvent> SetPrivate(Caller by, bool isPrivate, DateTimeOffset now)
    {
        if (CheckIsOrganiser(by) is { } refusal)
        {
            return refusal;
        }

        var changes = isPrivate ? !Facts!.IsUnlisted : IsPrivate;
        return changes
            ? new ActivityChanged(Facts! with { IsUnlisted = isPrivate }, SeatRules, now) { TurnsPrivate = isPrivate }
            : Decision.AlreadySo;
    }

    public Decision<ActivityEvent> PublishForSender(Caller by, bool announces, DateTimeOffset now) =>
        IsPublic
            ? Decision.AlreadySo
            : ConfirmAndPublish(by, basedOn: null, now, isQuiet: !announces)
                .Then(events => With(events).AdvancePhase(by, ActivityStep.Publish, now));

    /// <summary>A postponement is staff's, so the sender cannot bring back what it cancels after one.</summary>
    public Decision<ActivityEvent> CancelForSender(
        Caller by,
        ProgrammeSender sender,
        StoredText reason,
        DateTimeOffset now
    )
    {
        var cancelled = DecideScheduleChange(
            by,
            basedOn: null,
            ShapeChangeTo(ActivityShape.Cancelled, reason.Body),
            reason.Hash,
            now
        );
        return HaltState == ActivityHaltState.Postponed ? cancelled : MarkAsCancelledBy(sender, cancelled);
    }

    public static Decision<ActivityEvent> MarkAsCancelledBy(ProgrammeSender sender, Decision<ActivityEvent> cancelled)
    {
        var marked = cancelled.Events.Select(it =>
            it is ActivityReshaped reshaped ? reshaped with { Sender = sender } : it
        );
        return cancelled with { Events = [.. marked] };
    }

    /// <param name="newTime">The time that follows in the same decision. A date that has passed needs it now.</param>
    public Decision<ActivityEvent> ResumeForSender(
        Caller by,
        ActivityTime? newTime,
        StoredText reason,
        DateTimeOffset now
    )
    {
        if (HaltState == ActivityHaltState.None)
        {
            return Decision.AlreadySo;
        }

        var change = ShapeChangeTo(Enum.Parse<ActivityShape>(Format.ToString()), reason.Body);
        if (Schedule.NextDayStart(now) is null)
        {
            change = change with { Starts = newTime?.Starts, Ends = newTime?.Ends };
        }

        return DecideScheduleChange(by, basedOn: null, change, reason.Hash, now);
    }

    /// <summary>An edit that has a reason only if it needs one.</summary>
    public Decision<ActivityEvent> EditForSender(
        ActivityEdit edit,
        StoredText reason,
        ActivityContext context,
        OrganiserCommandChecks checks,
        DateTimeOffset now
    )
    {
        var explained = edit with
        {
            Change = ScheduleEdits.FillOmitted(Schedule, edit.Change, now),
            Reason = reason.Body,
        };
        var moves =
            IsPublic
            && IsFormatOrScheduleChangedBy(explained, ScheduleEdits.Apply(Schedule, explained.Change, now).Value);
        return EditAndReschedule(basedOn: null, moves ? explained : edit, reason.Hash, context, checks, now);
    }

    /// <summary>Closes a registration that nobody needs any more, or opens one that the sender asks for.</summary>
    public Decision<ActivityEvent> FollowWayToJoin(Caller by, bool asksForSignUpHere, DateTimeOffset now) =>
        State == ActivityState.Confirmed && asksForSignUpHere
            ? AdvancePhase(by, ActivityStep.Publish, now)
            : CloseUnneededRegistration(now);
}
