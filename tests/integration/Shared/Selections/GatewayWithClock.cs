using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Selections;

/// <summary>A gateway of its own, whose clock moves only when the test says so.</summary>
internal sealed class GatewayWithClock(FreshDatabase database, SetClock clock) : RunningGateway
{
    internal override GatewayOptions Options => base.Options with { ReadsPerMinute = 0, WritesPerMinute = 0 };

    protected override SiloSettings Settings(SiloSettings usual) =>
        usual with
        {
            PostgresConnectionString = database.Options.PostgresConnectionString,
        };

    protected override void Add(IServiceCollection services) => clock.Set(services);
}
