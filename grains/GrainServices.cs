using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Changes;
using NetworkBackend.Generators;
using NetworkBackend.Monitoring;
using NetworkBackend.Notifications;
using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Search;
using NetworkBackend.Shared.Texts;
using NetworkBackend.UnsavedTexts;
using Orleans.Configuration;

namespace NetworkBackend;

/// <summary>
/// Registers the concepts and their services, except the storage, which the silo adds. All are found by type.
/// </summary>
internal static partial class GrainServices
{
    public static IServiceCollection AddNetworkGrains(this IServiceCollection services)
    {
        services.TryAddSingleton<Diagnostics>();
        services.TryAddSingleton(new OutboundOptions());
        services.TryAddSingleton(StatusTimeLimit.Default);
        services
            .AddOptions<SiloOptions>()
            .PostConfigure<TimeProvider>((silo, clock) => silo.SiloName = SiloLabel.GenerateName(clock.GetUtcNow()));
        services.AddSingleton(typeof(ExportedStates<,>));
        services.AddSingleton(typeof(RemovalLog<,>));
        services.AddSingleton(typeof(EditedOutParts<,>));
        services.TryAddSingleton(ClockLimits.Default);
        services.AddSingleton<ICopiesOfTexts, UnsavedCopies>();
        services.AddSingleton<ISearchWarnings, ActivitySearchWarnings>();
        services.AddSingleton<ICentreDirectorySource>(it => it.GetRequiredService<AgendaSourcesCopy>());
        services.AddSingleton(it => new MailAvailability(it.GetRequiredService<IMailSender>().IsConfigured));
        services.AddScoped(typeof(IJournal<,>), typeof(GrainJournal<,>));
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, VersionCheckFilter>());
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IIncomingGrainCallFilter, LinkReaderFilter>());
        services.AddPlacementDirector<OldestSiloPlacement, OldestSiloDirector>();
        AddSingletons(services);
        AddAllScoped(services);
        AddAllErasable(services);
        AddExports(services);
        AddConcepts(services);
        AddAllRemovals(services);
        AddAllEditedTexts(services);
        AddAllPublicParts(services);
        return services;
    }

    [ForEachImplementation(typeof(ISingleton), nameof(AddSingleton))]
    private static partial void AddSingletons(IServiceCollection services);

    [ForEachImplementation(typeof(IScoped), nameof(AddScoped))]
    private static partial void AddAllScoped(IServiceCollection services);

    [ForEachImplementation(typeof(IErasableDetails), nameof(AddErasable))]
    private static partial void AddAllErasable(IServiceCollection services);

    [ForEachImplementation(typeof(IExportSource<>), nameof(AddExport))]
    private static partial void AddExports(IServiceCollection services);

    [ForEachImplementation(typeof(IAggregateDefinition<,>), nameof(AddConcept))]
    private static partial void AddConcepts(IServiceCollection services);

    [ForEachImplementation(typeof(IRemovals<,>), nameof(AddRemovals))]
    private static partial void AddAllRemovals(IServiceCollection services);

    [ForEachImplementation(typeof(IEditedTexts<,>), nameof(AddEditedTexts))]
    private static partial void AddAllEditedTexts(IServiceCollection services);

    [ForEachImplementation(typeof(IPublicParts<,>), nameof(AddPublicParts))]
    private static partial void AddAllPublicParts(IServiceCollection services);

    private static void AddRemovals<T, TState, TEvent>(IServiceCollection services)
        where T : class, IRemovals<TState, TEvent> => services.AddSingleton<IRemovals<TState, TEvent>, T>();

    private static void AddEditedTexts<T, TState, TEvent>(IServiceCollection services)
        where T : class, IEditedTexts<TState, TEvent> => services.AddSingleton<IEditedTexts<TState, TEvent>, T>();

    private static void AddPublicParts<T, TState, TEvent>(IServiceCollection services)
        where T : class, IPublicParts<TState, TEvent> => services.AddSingleton<IPublicParts<TState, TEvent>, T>();

    private static void AddSingleton<T>(IServiceCollection services)
        where T : class => services.AddSingleton<T>();

    private static void AddScoped<T>(IServiceCollection services)
        where T : class => services.AddScoped<T>();

    private static void AddErasable<T>(IServiceCollection services)
        where T : class, IErasableDetails => services.AddSingleton<IErasableDetails, T>();

    private static void AddExport<T, TView>(IServiceCollection services)
        where T : class, IExportSource<TView> => services.AddScoped<IExportSource<TView>, T>();

    private static void AddConcept<TDefinition, TState, TEvent>(IServiceCollection services)
        where TDefinition : class, IAggregateDefinition<TState, TEvent>
        where TEvent : class =>
        services
            .AddSingleton<IAggregateDefinition<TState, TEvent>, TDefinition>()
            .AddSingleton<IConcept, Concept<TState, TEvent>>()
            .AddSingleton<IReplay, Replay<TState, TEvent>>();
}
