using System.Collections.Immutable;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Gateway;

public class FollowingAFeed
{
    private readonly Stub grain = new();
    private readonly SkippingClock clock = new();
    private readonly FeedCopy copy;

    public FollowingAFeed() => copy = new(FeedId.Joint, grain, new GatewayOptions(), clock, NullLogger<FeedCopy>.Instance);

    [Fact]
    public async Task shows_nothing_without_asking_before_the_standing_call_holds()
    {
        Assert.Equal(1, (await Fresh()).Version);
        Assert.Null(copy.Live);
    }

    [Fact]
    public async Task shows_the_copy_while_it_holds()
    {
        await Following();
        Assert.Same(copy.Live, await Fresh());
        Assert.Equal(0, grain.Windows);
    }

    [Fact]
    public async Task shows_a_change_as_soon_as_it_is_told()
    {
        await Following();
        grain.Change(2);
        await Until(() => copy.Live?.Version == 2);
    }

    [Fact]
    public async Task trusts_nothing_once_the_standing_call_fails()
    {
        await Following();
        grain.Broken = true;
        grain.Wake();
        await Until(() => copy.Live is null);
        await Assert.ThrowsAsync<TimeoutException>(async () => await Fresh());
        grain.Broken = false;
        await Until(() => copy.Live is not null);
    }

    [Fact]
    public async Task shows_nothing_without_asking_once_the_lease_is_over()
    {
        await Following();
        clock.Skipped = IFeedGrain.Lease - TimeSpan.FromSeconds(1);
        Assert.NotNull(copy.Live);
        clock.Skipped = IFeedGrain.Lease;
        Assert.Null(copy.Live);
        await Fresh();
        Assert.Equal(1, grain.Windows);
    }

    [Fact]
    public async Task says_what_it_shows_when_it_comes_back()
    {
        await Following();
        grain.Change(2);
        await Until(() => grain.Shown == 2);
        Assert.Equal(2, copy.Live?.Version);
    }

    [Fact]
    public async Task asks_anew_for_who_waited_for_a_position()
    {
        await Following();
        await copy.Fresh(anew: true, CancellationToken.None);
        Assert.Equal(1, grain.Windows);
    }

    [Fact]
    public async Task stops_when_nobody_reads()
    {
        FeedCopy idle = new(FeedId.Joint, grain, new GatewayOptions { FeedIdleMinutes = 0 }, TestClock.Provider, NullLogger<FeedCopy>.Instance);
        await idle.Follow(CancellationToken.None).WaitAsync(TimeSpan.FromMinutes(1));
        Assert.Null(idle.Live);
        Assert.True(grain.IsLeft);
    }

    private async Task Following()
    {
        _ = copy.Follow(CancellationToken.None);
        await Until(() => copy.Live is not null);
    }

    private async Task<FeedPages> Fresh() => await copy.Fresh(anew: false, CancellationToken.None);

    private static async Task Until(Func<bool> holds)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!holds())
        {
            await Task.Delay(5, patience.Token);
        }
    }

    /// <summary>A feed that says what it is told to.</summary>
    private sealed class Stub : IFeedGrain
    {
        private TaskCompletionSource changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private long version = 1;

        public bool Broken { get; set; }

        public int Windows { get; private set; }

        public long Shown { get; private set; }

        public bool IsLeft { get; private set; }

        public void Change(long to)
        {
            version = to;
            Wake();
        }

        public void Wake()
        {
            var woken = changed;
            changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
            woken.SetResult();
        }

        public Task<long> Hear(long position, CancellationToken cancellation) => throw new NotSupportedException();

        public Task<Outcome<FeedPin>> Pin(Command command, UpdateId update, Moment until, CancellationToken cancellation) => throw new NotSupportedException();

        public Task<Outcome<long>> Unpin(Command command, UpdateId update, CancellationToken cancellation) => throw new NotSupportedException();

        public Task Act(CancellationToken cancellation) => throw new NotSupportedException();

        public Task<FeedWindow> Window(CancellationToken cancellation)
        {
            Windows++;
            return Broken ? Task.FromException<FeedWindow>(new TimeoutException()) : Task.FromResult(Now());
        }

        public Task<FeedWindow?> Watch(long known, CancellationToken cancellation) => throw new NotSupportedException();

        public Task Leave(string gateway, CancellationToken cancellation)
        {
            IsLeft = true;
            return Task.CompletedTask;
        }

        public async Task<FeedWindow?> Follow(string gateway, long known, CancellationToken cancellation)
        {
            Shown = known;
            if (known == version && !Broken)
            {
                await changed.Task.WaitAsync(cancellation);
            }

            return Broken ? throw new TimeoutException() : Now();
        }

        private FeedWindow Now() => new(version, 0, ImmutableArray<FeedEntry>.Empty, true, []);
    }

    /// <summary>The system's clock, and what a test adds to it.</summary>
    private sealed class SkippingClock : TimeProvider
    {
        public TimeSpan Skipped { get; set; }

        public override long GetTimestamp() => TestClock.Real.GetTimestamp() + (long)(Skipped.TotalSeconds * TimestampFrequency);
    }
}
