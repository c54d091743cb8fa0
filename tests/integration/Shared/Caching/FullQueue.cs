using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api.Caching;

namespace NetworkBackend.Tests.Caching;

/// <summary>Takes all slots for responses of one size, and all places in their queue.</summary>
internal sealed class FullQueue : IAsyncDisposable
{
    private readonly Task<IDisposable?>[] _turns;

    public FullQueue(RunningGateway gateway, OutputSize size)
    {
        var slots = gateway.Services.GetRequiredService<RenderLimiter>().LimiterFor(size, isSearch: false)!;
        _turns =
        [
            .. Enumerable
                .Range(0, RenderLimiter.MaxClients)
                .Select(it => slots.AcquireSlot(new($"{it}", 0, 0), default)),
        ];
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(_turns.Select(async it => (await it)?.Dispose()));
}
