using Microsoft.Extensions.Options;
using NetworkBackend.Web.Desk.Operation;
using Orleans.Dashboard;
using Orleans.Serialization.Configuration;

namespace NetworkBackend.Api.Monitoring;

/// <summary>
/// Adds Orleans' dashboard to a process, or keeps it out.
/// </summary>
/// <remarks>
/// <para>Orleans' dashboard has no authentication, and could reveal who visits a centre. With <c>--dashboard</c>, the
/// gateway serves only an allowlist of the dashboard's routes, and only to operators who are signed in.</para>
/// <para>Served: silos, their counters and lifecycle. It has only addresses, versions, class names and unlabelled
/// metrics.</para>
/// <para>Served: calls, errors and times by grain type and method. It has counts, but no grain keys, arguments or
/// exception texts.</para>
/// <para>Not served: grain details. It returns the state of any grain.</para>
/// <para>Not served: reminders. It lists the keys of grains.</para>
/// <para>Not served: log stream. Logs contain ids, and further details at the log level Trace.</para>
/// <para>An operator who watches the dashboard or the metrics can see that somebody signed up in a certain second, but
/// not who or for what.</para>
/// <para>The dashboard can show the names of reminders, so a reminder must never be named after a person or an
/// item.</para>
/// <para>The dashboard adds 18 MB to the installation, even when it is switched off.</para>
/// <para>Rejected alternative: Blocking only the three routes that reveal data. The next version of the package could
/// add a fourth.</para>
/// </remarks>
internal static class DashboardServices
{
    /// <summary>Call it after the silo or the client has been added.</summary>
    public static void AddOrRemoveOrleansDashboard(this IServiceCollection services, bool isOn)
    {
        services.AddSingleton(new OrleansDashboardSetting(isOn));
        if (!isOn)
        {
            // Orleans finds the grains and serialisers of every assembly that the program refers to.
            RemoveServices(services, descriptor =>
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
        RemoveServices(services, it => it.ServiceType == typeof(ILoggerProvider) && !earlier.Contains(it));
    }

    private static void RemoveServices(IServiceCollection services, Func<ServiceDescriptor, bool> predicate)
    {
        foreach (var service in services.Where(predicate).ToList())
        {
            services.Remove(service);
        }
    }
}
