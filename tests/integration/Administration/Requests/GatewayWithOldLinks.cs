using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Requests;

/// <summary>A gateway that can store links as earlier releases did, with their reader's address.</summary>
public sealed class GatewayWithOldLinks : RunningGateway, IIncomingGrainCallFilter
{
    private readonly LinkReaderFilter _filter = new();
    private volatile bool _isEarlierRelease;

    internal async Task<T> RunAsEarlierRelease<T>(Func<Task<T>> write)
    {
        _isEarlierRelease = true;
        try
        {
            return await write();
        }
        finally
        {
            _isEarlierRelease = false;
        }
    }

    Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context) =>
        _isEarlierRelease ? context.Invoke() : _filter.Invoke(context);

    protected override void Add(IServiceCollection services)
    {
        services.Remove(services.Single(it => !it.IsKeyedService && it.ImplementationType == typeof(LinkReaderFilter)));
        services.AddSingleton<IIncomingGrainCallFilter>(this);
    }
}
