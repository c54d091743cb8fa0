using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Api.Agendas;

/// <summary>Lets the commands of the API and the desk wait for their <see cref="DependentItems"/>.</summary>
/// <param name="services">Gives the grain factory, which itself depends on all filters.</param>
internal sealed class DependentItemsFilter(IServiceProvider services) : IOutgoingGrainCallFilter
{
    public Task Invoke(IOutgoingGrainCallContext context) =>
        IsExternalCommandWithDependents(context) ? InvokeAndAwaitDependentItems(context) : context.Invoke();

    /// <summary>In a process with a silo, the calls between grains come here too.</summary>
    private static bool IsExternalCommandWithDependents(IOutgoingGrainCallContext context) =>
        context.Grain is ICentreGrain or IMemberGrain or IHoursGrain or IOfferingGrain
        && context.SourceContext?.GrainInstance is not Grain
        && context.Request.GetArgumentCount() > 0
        && context.Request.GetArgument(0) is Command;

    private async Task InvokeAndAwaitDependentItems(IOutgoingGrainCallContext context)
    {
        await context.Invoke();
        await DependentItems.CatchUp(services.GetRequiredService<IGrainFactory>());
    }
}
