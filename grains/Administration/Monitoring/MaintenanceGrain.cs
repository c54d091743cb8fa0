using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Installations;
using NetworkBackend.StaffTasks;
using Orleans.Concurrency;

namespace NetworkBackend.Monitoring;

/// <summary>Takes operators' confirmations, and records who watches the server and how long a trouble lasts.</summary>
[GrainType("maintenance"), StatelessWorker, Reentrant]
internal sealed class MaintenanceGrain(
    ClockWatch clockWatch,
    IReadModel readModel,
    IEventStore store,
    TimeProvider clock
) : Grain, IMaintenanceGrain
{
    /// <summary>The row of <c>installation</c> with the time of the declaration.</summary>
    public const string BackupsElsewhere = "backups-elsewhere";

    /// <summary>The row of <c>installation</c> with the time of the last copy to another machine.</summary>
    public const string LastBackupCopy = "backup-copy";

    public async Task<Outcome<bool>> ConfirmClock(Caller by, DateTimeOffset seen, CancellationToken cancellation) =>
        by.IsOperator ? await clockWatch.AcceptOperatorConfirmedTime(seen, cancellation) : StatusRefusals.NotAnOperator;

    public async Task<Refusal?> DeclareExternalBackups(Caller by, bool areElsewhere, CancellationToken cancellation)
    {
        if (!by.IsOperator)
        {
            return StatusRefusals.NotAnOperator;
        }

        var now = clock.Now();
        ImmutableArray<Statement> declaration = areElsewhere
            ?
            [
                InstallationTimes.SetStatement(BackupsElsewhere, now),
                InstallationTimes.ClearStatement(LastBackupCopy),
                DutyRows.SetTrialOutcomeStatement(TrialOutcome.None),
            ]
            : [InstallationTimes.ClearStatement(BackupsElsewhere)];
        await store.Write(declaration, now, cancellation);
        return null;
    }

    public async Task<Refusal?> ConfirmSecretsStored(Caller by, CancellationToken cancellation)
    {
        if (!by.IsOperator)
        {
            return StatusRefusals.NotAnOperator;
        }

        await store.Write([DutyRows.ConfirmSecretsStatement], clock.Now(), cancellation);
        return null;
    }

    public async Task<Refusal?> DeclareManualMonitoring(Caller by, CancellationToken cancellation)
    {
        if (!by.IsOperator)
        {
            return StatusRefusals.NotAnOperator;
        }

        await RecordHealthPoll(cancellation);
        return null;
    }

    public async Task RecordHealthPoll(CancellationToken cancellation)
    {
        var now = clock.Now();
        await store.Write([InstallationTimes.SetStatement(DutyRows.Watched, now)], now, cancellation);
    }

    public async Task RecordUrgentTrouble(CancellationToken cancellation)
    {
        Caller asOperator = new(Person: null, Organisation: null, Role.Operator, Scopes: [], Key: null);
        var status = await GrainFactory.StatusQueries.GetStatus(asOperator, cancellation);
        var recorded = await InstallationTimes.Read(readModel, ServerTroubleTasks.UrgentSince, cancellation);
        var now = clock.Now();
        var since = TroubleRules.FindUrgentSince(status.Value!, recorded, now);
        if (since == recorded)
        {
            return;
        }

        var change = since is { } time
            ? InstallationTimes.SetStatement(ServerTroubleTasks.UrgentSince, time)
            : InstallationTimes.ClearStatement(ServerTroubleTasks.UrgentSince);
        await store.Write([change], now, cancellation);
    }
}
