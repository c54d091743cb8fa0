using Microsoft.Extensions.Options;
using NetworkBackend.Web.Desk.Operation;
using Orleans.Dashboard;
using Orleans.Serialization.Configuration;

namespace NetworkBackend.Api.Monitoring;

/// <summary>
/// Adds Orleans' dashboard to a process, or keeps it out (docs/design/cluster.md#what-operators-see).
/// </summary>
internal static class DashboardServices
{
    /// <summary>Call it after the silo or the client has been added.</summary>
    public static void AddOrleansDashboard(this IServiceCollection services, bool isOn)
    {
        services.AddSingleton(new DashboardMode(isOn));
        if (!isOn)
        {
            // Orleans finds the grains and serialisers of every assembly that the program refers to.
            Remove(services, descriptor =>
                descriptor.ServiceType == typeof(IConfigureOptions<TypeManifestOptions>)
                && descriptor.ImplementationType?.Assembly == typeof(DashboardOptions).Assembly
            );
            return;
        }

        var earlier = services.ToHashSet();
        if (services.Any(it => it.ServiceType == typeof(ILocalSiloDetails)))
        {
            services.AddOrleans(silo => silo.AddDashboard(options => options.HideTrace = true));
        }
        else
        {
            services.AddOrleansClient(client => client.AddDashboard(options => options.HideTrace = true));
        }

        // It gets no line of the log, so it has none to show.
        Remove(services, it => it.ServiceType == typeof(ILoggerProvider) && !earlier.Contains(it));
    }

    private static void Remove(IServiceCollection services, Func<ServiceDescriptor, bool> predicate)
    {
        foreach (var service in services.Where(predicate).ToList())
        {
            services.Remove(service);
        }
    }
}
