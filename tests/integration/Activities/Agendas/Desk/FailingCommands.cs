using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Tests.Silo;
using NetworkBackend.VisitCounts;

namespace NetworkBackend.Tests.Agendas.Desk;

/// <summary>
/// A gateway with a clock that tests set. One step of a closing or a reopening can fail, and a count can be overtaken.
/// </summary>
public sealed class FailingCommands : RunningGateway, IIncomingGrainCallFilter, IOutgoingGrainCallFilter
{
    private static readonly string[] commands =
    [
        nameof(IActivityDays.CancelOrRestoreDays),
        nameof(IActivityDays.ExemptFromClosing),
        nameof(IActivityDays.OverruleVenueClosing),
        nameof(IOfferingGrain.CancelTimes),
        nameof(IHoursGrain.AddException),
        nameof(IHoursGrain.ReopenDays),
    ];

    private static readonly string[] countCommands =
    [
        nameof(IOfferingGrain.RecordHeadCounts),
        nameof(IVisitCountsGrain.RecordCounts),
        nameof(IActivityReporting.MarkAsHeld),
        nameof(IActivityReporting.SaveReport),
    ];

    private int _commandsUntilFailure;
    private bool _failsAfterCommit;
    private Func<Task>? _beforeCount;

    internal SetClock Clock { get; } = new(TestClock.Now);

    /// <summary>Lets a coming command fail, counted from 1. With 0, none does.</summary>
    internal void FailCommand(int number, bool afterCommit)
    {
        _commandsUntilFailure = number;
        _failsAfterCommit = afterCommit;
    }

    /// <summary>Does for a centre what the outbox's sweeper does within a minute.</summary>
    internal async Task FinishClosingsOf(string centre)
    {
        var grains = Services.GetRequiredService<IGrainFactory>();
        Assert.True(await grains.Teller($"closings/o:{centre}").DispatchOutbox(default));
        await grains.Mailer.SendQueuedMail(default);
    }

    /// <summary>Lets somebody else act after a page has read an item, and before its count reaches the grain.</summary>
    internal void RunBeforeNextCount(Func<Task> action) => _beforeCount = action;

    async Task IOutgoingGrainCallFilter.Invoke(IOutgoingGrainCallContext context)
    {
        if (countCommands.Contains(context.InterfaceMethod.Name))
        {
            var action = Interlocked.Exchange(ref _beforeCount, null);
            await (action?.Invoke() ?? Task.CompletedTask);
        }

        await context.Invoke();
    }

    async Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context)
    {
        var isStep = context.Grain is not IClosingsGrain && commands.Contains(context.InterfaceMethod.Name);
        var fails = isStep && Interlocked.Decrement(ref _commandsUntilFailure) == 0;
        if (!fails || _failsAfterCommit)
        {
            await context.Invoke();
        }

        if (fails)
        {
            throw new TimeoutException("The silo has died.");
        }
    }

    protected override void Add(IServiceCollection services)
    {
        Clock.Set(services);
        services.AddSingleton<IIncomingGrainCallFilter>(this);
        services.AddSingleton<IOutgoingGrainCallFilter>(this);
    }
}

[CollectionDefinition("staged days")]
public class StagedDaysCollection : ICollectionFixture<FailingCommands>;
