using NetworkBackend.Journals;

namespace NetworkBackend.Activities;

/// <summary>Invitations to organise an activity, and the choice of its date.</summary>
internal sealed partial class ActivityGrain : IActivityCoOrganising
{
    public Task<Outcome<ActivityView>> AcceptInvitation(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordAcceptanceOrDecline(command, centre, agrees: true, cancellation);

    public Task<Outcome<ActivityView>> DeclineOrLeave(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordAcceptanceOrDecline(command, centre, agrees: false, cancellation);

    public async Task<Outcome<ActivityView>> RemoveOrganiser(
        Command command,
        OrganiserRemoval removal,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await RecordOrganiserCommand(
            command,
            checks,
            it => OrganiserRemovals.Remove(it, command.By, removal, checks.Venues, Clock.Now()),
            cancellation
        );
    }

    public async Task ApplyCentreClosure(OrganisationId centre, CancellationToken cancellation)
    {
        // The checks of the system's commands know no closed centres, so the owner is told as of any other leaving.
        var checks = await LoadOrganiserCommandChecks(Caller.System, [], cancellation);
        Command command = new(Caller.System, $"{Id}:closed-down:{centre}@{Journal.LastCommit.Version}", "");
        var outcome = await RecordWithCommandChecks(
            command,
            checks,
            it => ClosedOrganisers.Leave(it, centre, checks.Venues, Clock.Now()),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        if (outcome.Refusal?.Kind == RefusalKind.InProgress)
        {
            // An earlier attempt is still running, and may fail.
            throw StorageException.Contended();
        }

        // Not awaited: an announcement asks the centre for its name, and the centre is waiting for this call.
        DispatchOutboxWithBriefWait(outcome, CancellationToken.None).Ignore();
    }

    public async Task<Refusal?> AcknowledgeOwnRemoval(
        Command command,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(
            command,
            it => OrganiserRemovals.Acknowledge(it, command.By, organisation),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
        return outcome.Refusal;
    }

    public async Task<Refusal?> AnswerAsPartnerOrHost(
        Command command,
        OrganisationId organisation,
        bool agrees,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordOrganiserCommand(
            command,
            it => it.AnswerAsPartnerOrHost(command.By, organisation, agrees, Clock.Now()),
            cancellation
        );
        return outcome.Refusal;
    }

    public Task<Outcome<ActivityView>> AcknowledgeFormatOrScheduleChange(
        Command command,
        OrganisationId centre,
        long revision,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.AcknowledgeReshape(command.By, centre, revision), cancellation);

    public Task<Outcome<ActivityView>> AddProposedDate(
        Command command,
        ActivityTime time,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.AddProposedDate(command.By, time), cancellation);

    public Task<Outcome<ActivityView>> RecordSuitableDates(
        Command command,
        OrganisationId centre,
        ImmutableArray<DateTimeOffset> suiting,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.RecordSuitableDates(command.By, centre, suiting), cancellation);

    public Task<Outcome<ActivityView>> ChooseProposedDate(
        Command command,
        DateTimeOffset starts,
        CancellationToken cancellation
    ) => RecordOrganiserCommand(command, it => it.ChooseProposedDate(command.By, starts, Clock.Now()), cancellation);

    private async Task<Outcome<ActivityView>> RecordAcceptanceOrDecline(
        Command command,
        OrganisationId organisation,
        bool agrees,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await RecordOrganiserCommand(
            command,
            checks,
            it => it.AnswerInAllRoles(command.By, organisation, agrees, checks.Venues, Clock.Now()),
            cancellation
        );
    }
}
