using Microsoft.AspNetCore.Http;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Tests.Gateway;

public class SpendingTokens
{
    private readonly ClientKey _one = new(null, 1, 1);
    private readonly ClientKey _other = new("key-a", 0, 0);

    [Fact]
    public void concurrent_requests_never_take_more_tokens_than_the_bucket_holds()
    {
        using var buckets = Of(1000);
        var taken = 0;
        Parallel.For(0, 5000, i =>
        {
            if (Take(buckets, i % 5 == 0 ? _other : _one) == 0 && i % 5 != 0)
            {
                Interlocked.Increment(ref taken);
            }
        });
        Assert.Equal(1000, taken);
        Assert.Equal((1, 1), (Take(buckets, _one), Take(buckets, _other)));
    }

    [Fact]
    public void an_empty_bucket_returns_the_seconds_until_the_next_token()
    {
        using var buckets = Of(1);
        Assert.Equal((0, 60), (Take(buckets, _one), Take(buckets, _one)));
    }

    [Fact]
    public void a_request_takes_its_cost_or_gets_the_wait_for_the_missing_tokens()
    {
        using var buckets = Of(60);
        Assert.Equal((0, 50), (buckets.TakeTokensOrGetWait(_one, 10, out var left), left));
        Assert.Equal((0, 10), (buckets.TakeTokensOrGetWait(_one, 40, out left), left));
        Assert.Equal((15, 10), (buckets.TakeTokensOrGetWait(_one, 25, out left), left));
        Assert.Equal((0, 0), (buckets.TakeTokensOrGetWait(_one, 10, out left), left));
    }

    [Fact]
    public void a_cost_above_the_capacity_is_capped_at_a_full_bucket()
    {
        using var buckets = Of(60);
        Assert.Equal(
            (0, 60),
            (buckets.TakeTokensOrGetWait(_one, 1000, out _), buckets.TakeTokensOrGetWait(_one, 1000, out _))
        );
    }

    [Fact]
    public async Task a_bucket_refills_over_time_and_is_dropped_when_full()
    {
        using var buckets = Of(60_000); // a hundred every tenth of a second, of real time
        for (var i = 0; i < 150; i++)
        {
            Take(buckets, _one);
        }

        Assert.Equal(1, buckets.Count);
        while (buckets.Count > 0)
        {
            await Task.Delay(20);
            buckets.RefillAndPrune();
        }
    }

    [Fact]
    public async Task the_refill_timer_runs_only_while_a_client_lacks_tokens()
    {
        Idle clock = new();
        using var buckets = TokenBuckets.CreateIfLimited("read", 60_000, clock)!;
        Assert.Equal(Timeout.InfiniteTimeSpan, clock.Period);

        Take(buckets, _one);
        Assert.Equal(TimeSpan.FromMilliseconds(100), clock.Period);

        await Tests.Waiting.Until(() =>
        {
            buckets.RefillAndPrune();
            return buckets.Count == 0;
        });
        Assert.Equal(Timeout.InfiniteTimeSpan, clock.Period);

        Take(buckets, _other);
        Assert.Equal(TimeSpan.FromMilliseconds(100), clock.Period);
    }

    [Fact]
    public void a_limit_of_zero_creates_no_buckets() =>
        Assert.Null(TokenBuckets.CreateIfLimited("read", 0, TestClock.Provider));

    /// <summary>Nothing comes back by itself.</summary>
    private static TokenBuckets Of(int perMinute) => TokenBuckets.CreateIfLimited("read", perMinute, new Idle())!;

    private static int Take(TokenBuckets buckets, ClientKey spender) =>
        buckets.TakeTokensOrGetWait(new DefaultHttpContext(), spender);

    /// <summary>A clock that is its own timer, which never ticks.</summary>
    private sealed class Idle : TimeProvider, ITimer
    {
        public TimeSpan Period { get; private set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Period = period;
            return this;
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            Period = period;
            return true;
        }

        public void Dispose() { }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
