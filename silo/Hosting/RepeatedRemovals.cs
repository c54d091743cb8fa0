using System.Globalization;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using NetworkBackend.Notifications;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Installations;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Completes a restore before the first request: repeats the steps that are due, and notifies people and programs.
/// </summary>
internal sealed partial class RepeatedRemovals(
    IGrainFactory grains,
    IReadModel readModel,
    IEventStore store,
    RestoreMail mail,
    SkippedRemovals skipped,
    LastRestore restore,
    TimeProvider clock,
    ILogger<RepeatedRemovals> log
)
{
    private const long Page = 100;
    private const int MaxLogged = 100;

    /// <summary>
    /// Does nothing except after a restore, and at the upgrade that follows a rollback. Continues where an earlier
    /// process was interrupted.
    /// </summary>
    public async Task RepeatDueRemovals(CancellationToken cancellation)
    {
        if (restore is { IsUnfinished: true, PeriodLost: { } lost })
        {
            await CompleteRestore(lost, cancellation);
        }

        await skipped.MarkDue(restore.PeriodLost, cancellation);
        await RepeatAllDue(clock.Now(), cancellation);
    }

    private async Task CompleteRestore(LostPeriod lost, CancellationToken cancellation)
    {
        await RepeatAllDue(lost.Until, cancellation);
        await grains.VenueChangeRelay.RelayPendingChanges(cancellation);
        await mail.DropMailsCausedByRestore(lost.Until, cancellation);
        var tasks = Statement.Of(
            $"""
            INSERT INTO restore_task (organisation, type, stream, detail) SELECT id, {RestoreTaskTypes.Check}, '', '' FROM organisation
            WHERE TRUE ON CONFLICT DO NOTHING
            """
        );
        var resync = WebhookResyncNotice.QueueStatement(await grains.Installation.GetEpoch(cancellation), lost.Until);
        await store.Write(
            [tasks, resync, InstallationTimes.ClearStatement(RestoreRecord.Unfinished)],
            lost.Until,
            cancellation
        );
        restore.IsUnfinished = false;

        var repeated = await RemovalRows.ReadRepeatedRemovals(readModel, cancellation);
        var first = repeated.Take(MaxLogged).Select(it => $"{it.Stream} {it.Removal.ErasureLogKey}");
        Restored(lost.From, repeated.Length, string.Join("; ", first));
    }

    private async Task RepeatAllDue(DateTimeOffset at, CancellationToken cancellation)
    {
        while (await ReadDueRemovals(cancellation) is { IsEmpty: false } due)
        {
            foreach (var removal in due)
            {
                await RepeatRemoval(removal, at, cancellation);
            }
        }
    }

    private Task<ImmutableArray<LoggedRemoval>> ReadDueRemovals(CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT number, stream, step, reversed FROM removal WHERE due ORDER BY number LIMIT {Page}",
            LoggedRemoval.Of,
            cancellation
        );

    private async Task RepeatRemoval(LoggedRemoval removal, DateTimeOffset at, CancellationToken cancellation)
    {
        var grain = grains.GetGrain<IReplaysErasures>(GrainId.Parse(removal.Stream, CultureInfo.InvariantCulture));
        var command = RestoreCommands.ForRemoval(removal.Stream, removal.SequenceNumber);
        var isRepeated = await grain.ReplayRemoval(command, removal.RemovalStep, cancellation);
        if (!(await store.ReadOutbox(removal.Stream, cancellation)).IsEmpty)
        {
            // An announcement has to follow before the first request, too.
            await grains.Teller(removal.Stream).DispatchOutbox(cancellation);
        }

        var done = Statement.Of(
            $"""
            UPDATE removal SET due = FALSE, repeated = {isRepeated} WHERE stream = {removal.Stream} AND step = {removal.RemovalStep}
            """
        );
        await store.Write([done], at, cancellation);
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The restore has lost the changes since {From:u}, and each desk has a task. It has repeated {Count} steps, which /drift/gjenoppretting lists in full: [{Steps}]"
    )]
    private partial void Restored(DateTimeOffset from, int count, string steps);
}
