using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Generators;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web;

/// <summary>Registers the site and the desk. Their sections are found by type.</summary>
internal static partial class WebServices
{
    public static IServiceCollection AddSiteAndDesk(this IServiceCollection services)
    {
        services.TryAddSingleton(new SiteMode(IsSandbox: false));
        services.TryAddSingleton(new OrleansDashboardSetting(IsOn: false));
        AddSingletons(services);
        AddSiteSections(services);
        AddDeskSections(services);
        AddVersionedTextKinds(services);
        return services;
    }

    [ForEachImplementation(typeof(ISingleton), nameof(AddSingleton))]
    private static partial void AddSingletons(IServiceCollection services);

    [ForEachImplementation(typeof(ISiteSection), nameof(AddSiteSection))]
    private static partial void AddSiteSections(IServiceCollection services);

    [ForEachImplementation(typeof(IDeskSection), nameof(AddDeskSection))]
    private static partial void AddDeskSections(IServiceCollection services);

    [ForEachImplementation(typeof(IVersionedTextKind), nameof(AddWritten))]
    private static partial void AddVersionedTextKinds(IServiceCollection services);

    private static void AddSingleton<T>(IServiceCollection services)
        where T : class => services.AddSingleton<T>();

    private static void AddSiteSection<T>(IServiceCollection services)
        where T : class, ISiteSection => services.AddSingleton<ISiteSection>(it => it.GetRequiredService<T>());

    private static void AddDeskSection<T>(IServiceCollection services)
        where T : class, IDeskSection => services.AddSingleton<IDeskSection>(it => it.GetRequiredService<T>());

    private static void AddWritten<T>(IServiceCollection services)
        where T : class, IVersionedTextKind =>
        services.AddSingleton<IVersionedTextKind>(it => it.GetRequiredService<T>());
}
