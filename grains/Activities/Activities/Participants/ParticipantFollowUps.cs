namespace NetworkBackend.Activities.Participants;

/// <summary>The participants whom organisers have to contact themselves.</summary>
internal sealed class ParticipantFollowUps(ActivityRecorder activity, ParticipantLookup lookup, FollowUpRows rows)
{
    /// <summary>Those that the caller may see, also if they no longer matter.</summary>
    public async Task<ImmutableArray<ParticipantFollowUp>> ListStored(
        Caller by,
        bool hasMail,
        CancellationToken cancellation
    )
    {
        if (!activity.ParticipantAccessFor(by).CanReadParticipants)
        {
            return [];
        }

        var stored = await rows.Of(activity.Id, hasMail, cancellation);
        var hidden = await lookup.RegistrationsBeforeJoining(by, cancellation);
        return stored.RemoveAll(it => hidden.Contains(it.Id));
    }

    public async Task<Refusal?> Undo(
        Command command,
        RegistrationId id,
        CompletedCall? call,
        CancellationToken cancellation
    )
    {
        var (_, _, refusal) = await lookup.FindForEditingDetails(command.By, id, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var outcome = await activity.Execute(
            command,
            it => it.UndoCall(command.By, call),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        return outcome.Refusal;
    }

    public async Task<Refusal?> MarkAsDone(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    )
    {
        var (_, _, refusal) = await lookup.FindForEditingDetails(command.By, followUp.Id, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var listedAt = followUp.ListedAt ?? activity.Now;
        Statement[] marks = followUp.Kind switch
        {
            FollowUpKind.Undelivered => [ParticipantMail.MarkFollowedUpStatement(followUp.Id, listedAt)],
            FollowUpKind.Needs => [RegistrantRows.MarkNeedsAsReadStatement(followUp.Id, listedAt)],
            _ => [],
        };

        // An undelivered e-mail stays open if the call did not cover the last change. Needs never have an event.
        var options =
            followUp.Kind == FollowUpKind.Undelivered ? CommandOptions.SkipsEmptyCommand : CommandOptions.None;
        var outcome = await activity.Execute(
            command,
            it => it.CompleteFollowUp(command.By, followUp, changesSeen).Writing(marks),
            cancellation,
            options
        );
        return outcome.Refusal;
    }
}
