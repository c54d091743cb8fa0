using NetworkBackend.Persons;
using NetworkBackend.Silo.Demo;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// The steps after the silo has started. The first operator key is issued last. If the first start is interrupted
/// before that, the next one continues loading the demo network; nobody can write without a key. Each step is safe to
/// repeat, and to run on several silos at once.
/// </summary>
internal sealed class FirstStart(
    IGrainFactory grains,
    FirstOperatorKey firstOperator,
    DemoNetwork demo,
    SetUpLock setUpLock,
    Identities identities,
    RepeatedErasures erasures,
    RepeatedRemovals removals,
    ClockCheckService clock,
    DemoLeader demoLeader,
    StartRetry retry,
    SiloSettings settings
)
{
    /// <summary>Delivers the outbox and missed deadlines of an earlier process.</summary>
    /// <returns>True if the demo network has to be loaded.</returns>
    public async Task<bool> ResumePendingWork(CancellationToken cancellation)
    {
        await RunStepsWithRetry(
            [
                identities.RehashPlainIdentities,
                erasures.RecordInJournal,
                removals.RepeatDueRemovals,
                clock.CheckAndCorrectAtStart,
                grains.Courier.Start,
                grains.Alarm.Start,
            ],
            cancellation
        );
        return settings.DemoFile is not null && !await retry.RunWithRetry(firstOperator.HasBeenIssued, cancellation);
    }

    /// <summary>Loads the demo network if needed, and starts the grains that call other servers.</summary>
    public async Task<SiloStartSummary> FinishStart(bool loadDemo, CancellationToken cancellation)
    {
        await (
            await retry.RunWithRetry(firstOperator.HasBeenIssued, cancellation)
                ? retry.RunWithRetry(firstOperator.EnsureIssued, cancellation)
                : SetUpInstallation(loadDemo, cancellation)
        );

        await retry.RunWithRetry(grains.VenueChangeRelay.Start, cancellation);

        // Last: a start that may still be refused must not call other servers.
        await RunStepsWithRetry(
            [
                grains.Poller.Start,
                grains.Mailer.Start,
                grains.HearingWatch.Start,
                grains.Hub.Start,
                grains.Dispatcher.Start,
            ],
            cancellation
        );
        return new(
            firstOperator.KeyFilePath,
            loadDemo,
            OperatorSignInSecret: settings.CreatesSignInLink
                ? await retry.RunWithRetry(firstOperator.IssueSignInLink, cancellation)
                : null,
            DemoLinkSecret: settings is { CreatesSignInLink: true, DemoFile: not null }
                ? await retry.RunWithRetry(demoLeader.IssueSignInLink, cancellation)
                : null,
            BeganAsDemo: await retry.RunWithRetry(demo.WasLoaded, cancellation)
        );
    }

    /// <summary>
    /// The key is issued under the lock: only one silo may have its file, and it tells those that have waited that
    /// nothing is left to load.
    /// </summary>
    private async Task SetUpInstallation(bool loadDemo, CancellationToken cancellation)
    {
        await using var held = await retry.RunWithRetry(setUpLock.Acquire, cancellation);
        if (loadDemo && !await retry.RunWithRetry(firstOperator.HasBeenIssued, cancellation))
        {
            await retry.RunWithRetry(token => demo.Load(settings.DemoFile!, token), cancellation);
        }

        await retry.RunWithRetry(firstOperator.EnsureIssued, cancellation);
    }

    private async Task RunStepsWithRetry(Func<CancellationToken, Task>[] steps, CancellationToken cancellation)
    {
        foreach (var step in steps)
        {
            await retry.RunWithRetry(step, cancellation);
        }
    }
}
