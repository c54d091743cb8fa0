using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Gateway.Fuzzing;

/// <summary>
/// A gateway with the demo network behind it, on either database, that is asked as often as it can answer and keeps
/// what it logs as an error.
/// </summary>
public sealed class FuzzedGateway : RunningGateway
{
    private readonly FreshDatabase _database;

    internal FuzzedGateway(FreshDatabase database) => _database = database;

    /// <summary>What went wrong in it.</summary>
    internal LoggedErrors Errors { get; } = new();

    internal override GatewayOptions Options =>
        new()
        {
            ReadsPerMinute = 0,
            WritesPerMinute = 0,
            RejectionsPerMinute = 0,
            BodySeconds = 2,
            StreamsPerClient = 0,
        };

    protected override SiloSettings Settings(SiloSettings usual) =>
        usual with
        {
            PostgresConnectionString = _database.Options.PostgresConnectionString,
            DemoFile = Silo.SiloHost.DemoFile,
        };

    protected override void Add(IServiceCollection services) => services.AddSingleton<ILoggerProvider>(Errors);
}
