using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// The demo network on a Tuesday morning without holidays. What the site lists depends on the day, and tests run at
/// Christmas, too.
/// </summary>
public sealed class SiteInAnOrdinaryWeek : SiteInABrowser
{
    internal override string DemoFile => Silo.SiloHost.WholeDemoFile;

    protected override void Add(IServiceCollection services) =>
        services.Replace(ServiceDescriptor.Singleton(ProcessClock.StartingAt(TestClock.OrdinaryDay)));
}
