using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Start;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Silo;

/// <summary>A silo in this process, without a gateway.</summary>
internal sealed class SiloHost : IAsyncDisposable
{
    private readonly IHost _host;

    private SiloHost(IHost host) => _host = host;

    /// <summary>For tests of loading it. Others start on a <see cref="DemoDatabase"/>, which is much faster.</summary>
    public static string DemoFile { get; } = Path.Combine(Repository.Root, "deploy", "demo", "network.json");

    /// <summary>What a server loads: the same, with news, tasks and people at the example centres.</summary>
    public static string WholeDemoFile { get; } = Path.Combine(Repository.Root, "deploy", "demo", "today.json");

    public IGrainFactory Grains => _host.Services.GetRequiredService<IGrainFactory>();

    public T Get<T>()
        where T : notnull => _host.Services.GetRequiredService<T>();

    /// <summary>Starts on a database, empty or not, perhaps with other services than usual.</summary>
    public static async Task<SiloHost> Start(
        FreshDatabase database,
        string? demo = null,
        Action<IServiceCollection>? with = null
    )
    {
        var host = Build(database, demo, with);
        await host.StartOrDispose(() => NetworkSilo.RunStartSteps(host.Services, CancellationToken.None));
        return new(host);
    }

    /// <summary>
    /// The same with nobody who looks from time to time for what is to be done: it reads what it is asked for, and
    /// nothing else.
    /// </summary>
    public static async Task<SiloHost> StartQuietly(
        FreshDatabase database,
        Action<IServiceCollection> with,
        string? demo = null
    )
    {
        var host = Build(database, demo, with);
        await host.StartOrDispose(() =>
            demo is null
                ? Task.CompletedTask
                : host.Services.GetRequiredService<DemoNetwork>().Load(demo, CancellationToken.None)
        );
        return new(host);
    }

    public async ValueTask DisposeAsync() => await _host.StopAndDispose();

    private static IHost Build(FreshDatabase database, string? demo, Action<IServiceCollection>? with)
    {
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.AddTestSilo(
            new SiloSettings
            {
                DataFolder = database.Folder,
                PostgresConnectionString = database.Options.PostgresConnectionString,
                JournalKey = database.Options.JournalKey,
                DemoFile = demo,
            }
        );
        with?.Invoke(builder.Services);
        return builder.Build();
    }
}
