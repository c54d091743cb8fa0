using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Cluster;

public class RepeatingAStepOfTheStart
{
    private static readonly SiloSettings alone = new() { DataFolder = "" };
    private static readonly SiloSettings inCluster = alone with { Cluster = new(IPAddress.Loopback, 11111, 30000) };

    [Fact]
    public async Task a_startup_step_is_retried_after_every_kind_of_outage()
    {
        Queue<Exception> failures = new([
            new SiloUnavailableException(),
            new TimeoutException(),
            new StorageException("storage.unavailable", "not now"),
            new TaskCanceledException(),
        ]);

        Assert.Equal(
            7,
            await Retry(inCluster)
                .RunWithRetry(
                    _ => failures.TryDequeue(out var failure) ? Task.FromException<int>(failure) : Task.FromResult(7),
                    default
                )
        );
    }

    [Fact]
    public async Task exhausted_retries_fail_with_advice_about_the_advertise_option()
    {
        var refused = await Assert.ThrowsAsync<SiloRefusedException>(() =>
            Retry(inCluster).RunWithRetry(_ => Task.FromException(new TimeoutException()), default)
        );

        Assert.Contains("--advertise", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public Task a_single_process_server_does_not_retry() =>
        Assert.ThrowsAsync<TimeoutException>(() =>
            Retry(alone).RunWithRetry(_ => Task.FromException(new TimeoutException()), default)
        );

    [Fact]
    public Task an_exception_from_a_bug_is_not_retried() =>
        Assert.ThrowsAsync<FormatException>(() =>
            Retry(inCluster).RunWithRetry(_ => Task.FromException(new FormatException()), default)
        );

    [Fact]
    public Task retries_end_when_the_server_is_stopped() =>
        Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            Retry(inCluster).RunWithRetry(Task.FromCanceled, new CancellationToken(canceled: true))
        );

    private static StartRetry Retry(SiloSettings settings) =>
        new(settings, new SkippingClock(), NullLogger<StartRetry>.Instance);

    /// <summary>Jumps to the end of every wait.</summary>
    private sealed class SkippingClock : TimeProvider
    {
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Add(ref _ticks, dueTime.Ticks);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
