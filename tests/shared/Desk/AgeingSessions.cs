using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Desk;

/// <summary>A gateway whose sessions a test can make old.</summary>
public sealed class AgeingSessions : RunningGateway
{
    internal SetClock Clock { get; } = new(TestClock.Now);

    protected override void Add(IServiceCollection services) => Clock.Set(services);
}
