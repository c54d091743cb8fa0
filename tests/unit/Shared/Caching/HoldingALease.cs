using System.Threading.Channels;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Changes;

namespace NetworkBackend.Tests.Caching;

/// <summary>The test plays the grain, and answers each long poll itself.</summary>
public sealed class HoldingALease : IDisposable
{
    private static readonly PublicVersion first = new(Guid.NewGuid(), Position: 7);
    private static readonly CacheRequest request = new(
        new(false, "example.org", "/"),
        OutputSize.List,
        default,
        Slot: null
    );
    private static readonly IResult old = PreparedResponse.Of([1], "text/html");
    private static readonly IResult fresh = PreparedResponse.Of([2], "text/html");

    private readonly StoppedClock _clock = new();
    private readonly PlayedGrain _grain = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly RenderLimiter _limiter = new();
    private readonly CacheLease _lease;
    private readonly ResponseCache _cache;
    private readonly Task _holding;

    public HoldingALease()
    {
        _lease = new(grains: null!, new(), lifetime: null!, _clock, NullLogger<CacheLease>.Instance);
        _cache = new(_lease, _limiter, limits: null!, _clock);
        _holding = _lease.RenewLeaseUntilStopped(_grain, _stopping.Token);
    }

    [Fact]
    public async Task a_lease_counts_from_the_request_and_not_from_the_reply()
    {
        Assert.Null(_lease.CurrentResponseStore);
        _clock.Elapsed = IPublicVersionGrain.Lease / 2;
        await _grain.Answer(first);
        Assert.NotNull(_lease.CurrentResponseStore);

        _clock.Elapsed = IPublicVersionGrain.Lease;
        Assert.Null(_lease.CurrentResponseStore);
    }

    [Fact]
    public async Task cached_responses_are_dropped_when_the_grain_activation_changes()
    {
        await _grain.Answer(first);
        await Get(old);
        await _grain.Answer(first);
        Assert.Equal(old, await Get(fresh));

        await _grain.Answer(first with { Activation = Guid.NewGuid() });
        Assert.Equal(fresh, await Get(fresh));
    }

    [Fact]
    public async Task cached_responses_are_served_again_after_an_outage_without_changes()
    {
        await _grain.Answer(first);
        await Get(old);

        await _grain.Fail();
        Assert.Equal(fresh, await Get(fresh));

        await _grain.Answer(first);
        Assert.Equal(old, await Get(fresh));
    }

    [Fact]
    public async Task a_slow_rendering_is_shared_only_with_readers_from_before_a_write()
    {
        await _grain.Answer(first);
        TaskCompletionSource<IResult> slow = new();
        var rendering = _cache.GetOrRender(request, () => slow.Task, default);
        var beforeWrite = Get(fresh);

        await _grain.Answer(first with { Position = 8 });
        slow.SetResult(old);

        Assert.Equal(old, await rendering);
        Assert.Equal(old, await beforeWrite);
        Assert.Equal(fresh, await Get(fresh));
    }

    [Fact]
    public async Task the_lease_is_released_when_the_gateway_stops()
    {
        await _grain.Answer(first);
        await _stopping.CancelAsync();
        await _holding;

        Assert.Null(_lease.CurrentResponseStore);
        Assert.True(_grain.WasLeft);
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
        _lease.Dispose();
        _limiter.Dispose();
    }

    private Task<IResult> Get(IResult rendered) =>
        _cache.GetOrRender(request, () => Task.FromResult(rendered), default);

    private sealed class PlayedGrain : IPublicVersionGrain
    {
        private readonly Channel<TaskCompletionSource<PublicVersion>> _calls = Channel.CreateUnbounded<
            TaskCompletionSource<PublicVersion>
        >();

        public bool WasLeft { get; private set; }

        /// <summary>Returns when the gateway has called again.</summary>
        public async Task Answer(PublicVersion version)
        {
            (await _calls.Reader.ReadAsync()).SetResult(version);
            await _calls.Reader.WaitToReadAsync();
        }

        public async Task Fail()
        {
            (await _calls.Reader.ReadAsync()).SetException(new TimeoutException());
            await _calls.Reader.WaitToReadAsync();
        }

        public Task AnnouncePosition(long position, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public Task<PublicVersion> RenewLease(string gateway, PublicVersion? known, CancellationToken cancellation)
        {
            TaskCompletionSource<PublicVersion> call = new();
            _calls.Writer.TryWrite(call);
            return call.Task;
        }

        public Task ReleaseLease(string gateway, CancellationToken cancellation)
        {
            WasLeft = true;
            return Task.CompletedTask;
        }
    }

    /// <summary>Pauses end as usual, but a call never reaches its time limit.</summary>
    private sealed class StoppedClock : TimeProvider
    {
        public TimeSpan Elapsed { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Elapsed.Ticks;

        public override DateTimeOffset GetUtcNow() => TestClock.OrdinaryDay;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(
                callback,
                state,
                dueTime < IPublicVersionGrain.Lease ? dueTime : Timeout.InfiniteTimeSpan,
                period
            );
    }
}
