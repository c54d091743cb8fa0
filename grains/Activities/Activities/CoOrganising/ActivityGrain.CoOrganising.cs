using NetworkBackend.Journals;

namespace NetworkBackend.Activities;

/// <summary>Invitations to organise an activity, and the choice of its date.</summary>
internal sealed partial class ActivityGrain : IActivityCoOrganising
{
    public async Task<Outcome<ActivityView>> AnswerInvitation(
        Command command,
        OrganisationId organisation,
        bool accepts,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await ExecuteAsOrganiser(
            command,
            it => it.AnswerInAllRoles(command.By, organisation, accepts, checks.Venues, Clock.Now()),
            cancellation,
            checks
        );
    }

    public async Task<Outcome<ActivityView>> RemoveOrganiser(
        Command command,
        OrganiserRemoval removal,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await ExecuteAsOrganiser(
            command,
            it => OrganiserRemovals.Remove(it, command.By, removal, checks.Venues, Clock.Now()),
            cancellation,
            checks
        );
    }

    /// <summary>Does not wait for the outbox: an announcement asks the centre, which is waiting for this call.</summary>
    public async Task ApplyCentreClosure(OrganisationId centre, CancellationToken cancellation)
    {
        // The checks of the system's commands know no closed centres, so the owner is told as of any other leaving.
        var checks = await LoadOrganiserCommandChecks(Caller.System, [], cancellation);
        var command = Command.Internal(Caller.System, $"{Id}:closed-down:{centre}@{Journal.LastCommit.Version}");
        var outcome = await Execute(command, Decide, cancellation, CommandOptions.SkipsEmptyCommand);
        if (outcome.Refusal?.Kind == RefusalKind.InProgress)
        {
            // An earlier attempt is still running, and may fail.
            throw StorageException.Contended();
        }

        if (outcome is { Succeeded: true, Value.State.Seats.All.IsEmpty: false })
        {
            WakeMailer();
        }

        Decision<ActivityEvent> Decide(Activity activity)
        {
            var leaving = ClosedOrganisers.Leave(activity, centre, checks.Venues, Clock.Now());
            return checks.EnforceAndAddNotifications(activity, leaving, Clock.Now());
        }
    }

    public async Task<Refusal?> AcknowledgeOwnRemoval(
        Command command,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var outcome = await Execute(
            command,
            it => OrganiserRemovals.Acknowledge(it, command.By, organisation),
            cancellation,
            CommandOptions.SkipsEmptyCommand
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
        var outcome = await ExecuteAsOrganiser(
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
    ) =>
        ExecuteAsOrganiser(
            command,
            it => it.AcknowledgeFormatOrScheduleChange(command.By, centre, revision),
            cancellation
        );

    public Task<Outcome<ActivityView>> AddProposedDate(
        Command command,
        ActivityTime time,
        CancellationToken cancellation
    ) => ExecuteAsOrganiser(command, it => it.AddProposedDate(command.By, time), cancellation);

    public Task<Outcome<ActivityView>> RecordSuitableDates(
        Command command,
        OrganisationId centre,
        ImmutableArray<DateTimeOffset> suiting,
        CancellationToken cancellation
    ) => ExecuteAsOrganiser(command, it => it.RecordSuitableDates(command.By, centre, suiting), cancellation);

    public Task<Outcome<ActivityView>> ChooseProposedDate(
        Command command,
        DateTimeOffset starts,
        CancellationToken cancellation
    ) => ExecuteAsOrganiser(command, it => it.ChooseProposedDate(command.By, starts, Clock.Now()), cancellation);
}
