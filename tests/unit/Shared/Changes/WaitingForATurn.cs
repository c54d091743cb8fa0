using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Tests.Changes;

public sealed class WaitingForATurn : IDisposable
{
    private static readonly ClientKey one = new("key-one", 0, 0),
        other = new("key-other", 0, 0),
        third = new("key-third", 0, 0);

    // On a busy machine, a test can stand still for longer than a request waits.
    private readonly ExportLimiter _limiter = new() { MaximumWait = TimeSpan.FromMinutes(3) };

    public void Dispose() => _limiter.Dispose();

    [Fact]
    public async Task a_waiting_client_enters_when_the_previous_client_finishes()
    {
        var first = await _limiter.AcquireSlot(one, default);
        var second = _limiter.AcquireSlot(other, default);
        Assert.False(second.IsCompleted);
        first!.Dispose();
        Assert.NotNull(await second);
    }

    [Fact]
    public async Task a_cancelled_waiter_does_not_block_the_next_client()
    {
        using CancellationTokenSource gone = new();
        var first = await _limiter.AcquireSlot(one, default);
        var second = _limiter.AcquireSlot(other, gone.Token);
        var last = _limiter.AcquireSlot(third, default);
        await gone.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => second);
        first!.Dispose();
        Assert.NotNull(await last);
    }

    [Fact]
    public async Task a_new_client_is_refused_at_once_while_the_queue_is_full()
    {
        using FairLimiter limiter = new(atOnce: 1, maxClients: 2) { MaximumWait = _limiter.MaximumWait };
        var first = await limiter.AcquireSlot(one, default);
        var second = limiter.AcquireSlot(other, default);

        var refused = limiter.AcquireSlot(third, default);

        Assert.True(refused.IsCompleted);
        Assert.Null(await refused);
        first!.Dispose();
        (await second)!.Dispose();
        Assert.NotNull(await limiter.AcquireSlot(third, default));
    }

    [Fact]
    public async Task a_second_client_goes_before_the_first_clients_backlog()
    {
        var first = await _limiter.AcquireSlot(one, default);
        Task<IDisposable?>[] more = [.. Enumerable.Range(0, 50).Select(_ => _limiter.AcquireSlot(one, default))];
        var next = _limiter.AcquireSlot(other, default);

        first!.Dispose();

        (await next)!.Dispose();
        foreach (var waiter in more)
        {
            (await waiter)!.Dispose();
        }

        Assert.Equal(0, _limiter.ClientCount);
    }
}
