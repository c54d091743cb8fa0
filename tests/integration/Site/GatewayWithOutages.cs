using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Api;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// A gateway whose read model refuses or hangs when the test says so. The test also moves its clock, and says when a
/// probe is late.
/// </summary>
internal sealed class GatewayWithOutages(FreshDatabase database) : RunningGateway
{
    /// <summary>Never reached by itself, and the mark of a probe's timer.</summary>
    private static readonly TimeSpan forProbe = TimeSpan.FromMinutes(77);

    private readonly Clock _clock = new();
    private volatile TaskCompletionSource _back = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Fault _fault;
    private int _probes;

    public enum Fault
    {
        None,
        Refuses,
        Hangs,
        HangsButForProbes,
    }

    /// <summary>The number of statements so far that ask for the last change of centres.</summary>
    public int Probes => Volatile.Read(ref _probes);

    internal override GatewayOptions Options =>
        base.Options with
        {
            OutageFallbackTimeouts = new()
            {
                BeforeProbe = TimeSpan.FromMilliseconds(10),
                ForProbe = forProbe,
                Pause = TimeSpan.FromMilliseconds(10),
            },
        };

    public static async Task Run(DatabaseKind kind, Func<GatewayWithOutages, Task> story)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        GatewayWithOutages gateway = new(database);
        await gateway.InitializeAsync();
        try
        {
            await story(gateway);
        }
        finally
        {
            gateway.Set(Fault.None);
            await gateway.DisposeAsync();
        }
    }

    /// <summary>
    /// Also lets a second pass, after which the gateway no longer trusts its last look at the database.
    /// </summary>
    public void Set(Fault next)
    {
        if (next == Fault.None)
        {
            _back.TrySetResult();
        }
        else
        {
            _back = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        _fault = next;
        Step(TimeSpan.FromSeconds(1));
    }

    public void Step(TimeSpan by) => _clock.Time.Step(by);

    /// <summary>Makes the probe that waits late.</summary>
    public void LetProbeRunOut() => _clock.ProbeTimer?.Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan);

    /// <summary>
    /// What the gateway does every few seconds. The first time can join a probe from before the last <see cref="Set"/>.
    /// </summary>
    public async Task Refresh()
    {
        await Services.GetRequiredService<OutageProbe>().ProbeOrJoinRunningProbe();
        await Services.GetRequiredService<OpeningHoursCopyKeeper>().RefreshOpeningHoursCopy(CancellationToken.None);
    }

    protected override SiloSettings Settings(SiloSettings usual) =>
        usual with
        {
            PostgresConnectionString = database.Options.PostgresConnectionString,
        };

    protected override void Add(IServiceCollection services)
    {
        var usual = services.Single(it => it.ServiceType == typeof(IReadModel)).ImplementationType!;
        services.Replace(
            ServiceDescriptor.Singleton<IReadModel>(provider => new Failing(
                (IReadModel)ActivatorUtilities.CreateInstance(provider, usual),
                this
            ))
        );
        services.Replace(ServiceDescriptor.Singleton<TimeProvider>(_clock));
    }

    private Task Before(string sql)
    {
        var isProbe = sql.Contains("SELECT MAX(seq) AS seq FROM change WHERE type", StringComparison.Ordinal);
        Interlocked.Add(ref _probes, isProbe ? 1 : 0);
        return _fault switch
        {
            Fault.Refuses => Task.FromException(new StorageException("storage.unavailable", "The database is away.")),
            Fault.Hangs => _back.Task,
            Fault.HangsButForProbes when !isProbe => _back.Task,
            _ => Task.CompletedTask,
        };
    }

    private sealed class Failing(IReadModel behind, GatewayWithOutages gateway) : IReadModel
    {
        public Task<ImmutableArray<T>> Query<T>(
            FormattableString sql,
            Func<IRow, T> view,
            CancellationToken cancellation
        ) => Query(Statement.Of(sql), view, cancellation);

        public async Task<ImmutableArray<T>> Query<T>(
            Statement statement,
            Func<IRow, T> view,
            CancellationToken cancellation
        )
        {
            await gateway.Before(statement.Sql).WaitAsync(cancellation);
            return await behind.Query(statement, view, cancellation);
        }
    }

    /// <summary>Begins on a Tuesday at 9 in Norway.</summary>
    private sealed class Clock : TimeProvider
    {
        private volatile ITimer? _probeTimer;

        public SteppingClock Time { get; } = new(TestClock.OrdinaryDay);

        public ITimer? ProbeTimer => _probeTimer;

        public override long TimestampFrequency => Time.TimestampFrequency;

        public override DateTimeOffset GetUtcNow() => Time.GetUtcNow();

        public override long GetTimestamp() => Time.GetTimestamp();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            return dueTime == forProbe ? _probeTimer = timer : timer;
        }
    }
}
