using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Bench;

/// <summary>Runs a silo in this process, without a gateway.</summary>
internal sealed class RunningSilo(IHost host) : IDisposable
{
    public IGrainFactory Grains => host.Services.GetRequiredService<IGrainFactory>();

    public T Get<T>()
        where T : notnull => host.Services.GetRequiredService<T>();

    public IEventStore Store => host.Services.GetRequiredService<IEventStore>();

    /// <param name="folder">The data folder.</param>
    /// <param name="allowLoopback">True to allow sources on this machine.</param>
    /// <param name="database"><c>sqlite</c>, or a PostgreSQL connection string.</param>
    /// <param name="configure">Replaces services.</param>
    public static async Task<RunningSilo> Start(
        string folder,
        string database,
        bool allowLoopback = false,
        Action<IServiceCollection>? configure = null
    )
    {
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Logging.SetMinimumLevel(LogLevel.None);
        builder.AddNetworkSilo(
            new SiloSettings
            {
                SourcesAllowLoopback = allowLoopback,
                DataFolder = folder,
                PostgresConnectionString = database is "sqlite" ? null : database,
            }
        );
        configure?.Invoke(builder.Services);
        var host = builder.Build();
        await NetworkSilo.PrepareStorage(host.Services, CancellationToken.None);
        await host.StartAsync();
        await NetworkSilo.RunStartSteps(host.Services, CancellationToken.None);
        return new(host);
    }

    public void Dispose()
    {
        host.StopAsync().GetAwaiter().GetResult();
        ((IAsyncDisposable)host).DisposeAsync().AsTask().GetAwaiter().GetResult();
    }
}
