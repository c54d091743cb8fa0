using NetworkBackend.Persons;
using NetworkBackend.Silo.Demo;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// The steps after the silo has started. The first operator key is issued last. If the first start is interrupted before that, the next one continues
/// loading the demo network; nobody can write without a key. Each step is safe to repeat, and to run on several silos at once.
/// </summary>
internal sealed class FirstStart(
    IGrainFactory grains,
    FirstOperator firstOperator,
    DemoNetwork demo,
    SetUpLock setUpLock,
    Identities identities,
    RepeatedErasures erasures,
    RepeatedRemovals removals,
    ClockService clock,
    DemoLeader demoLeader,
    StartRetry retry,
    SiloSettings settings
)
{
    /// <summary>Delivers the outbox and missed deadlines of an earlier process.</summary>
    /// <returns>True if the demo network has to be loaded.</returns>
    public async Task<bool> Resume(CancellationToken cancellation)
    {
        await Run(
            [
                identities.RehashPlainIdentities,
                erasures.Record,
                removals.Record,
                clock.Begin,
                grains.Courier.Start,
                grains.Alarm.Start,
            ],
            cancellation
        );
        return settings.DemoFile is not null && !await retry.Run(firstOperator.IsIssued, cancellation);
    }

    /// <summary>Loads the demo network if needed, and starts the grains that call other servers.</summary>
    public async Task<SiloStarted> Finish(bool loadDemo, CancellationToken cancellation)
    {
        await (
            await retry.Run(firstOperator.IsIssued, cancellation)
                ? retry.Run(firstOperator.Ensure, cancellation)
                : SetUp(loadDemo, cancellation)
        );

        await retry.Run(grains.HouseWatch.Start, cancellation);

        // Last: a start that may still be refused must not call other servers.
        await Run(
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
            firstOperator.File,
            loadDemo,
            SignInKey: settings.SignInLink ? await retry.Run(firstOperator.Link, cancellation) : null,
            DemoCodes: settings is { SignInLink: true, DemoFile: not null }
                ? await retry.Run(demoLeader.Link, cancellation)
                : null
        );
    }

    /// <summary>The key is issued under the lock: only one silo may have its file, and it tells those that have waited that nothing is left to load.</summary>
    private async Task SetUp(bool loadDemo, CancellationToken cancellation)
    {
        await using var held = await retry.Run(setUpLock.Take, cancellation);
        if (loadDemo && !await retry.Run(firstOperator.IsIssued, cancellation))
        {
            await retry.Run(token => demo.Load(settings.DemoFile!, token), cancellation);
        }

        await retry.Run(firstOperator.Ensure, cancellation);
    }

    private async Task Run(Func<CancellationToken, Task>[] steps, CancellationToken cancellation)
    {
        foreach (var step in steps)
        {
            await retry.Run(step, cancellation);
        }
    }
}
