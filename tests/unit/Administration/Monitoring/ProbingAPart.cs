using NetworkBackend.Monitoring;

namespace NetworkBackend.Tests.Monitoring;

public class ProbingAPart
{
    private static readonly StatusProbes patient = new(new(Timeout.InfiniteTimeSpan), TestClock.Provider);
    private static readonly Task<string> hanging = new TaskCompletionSource<string>().Task;

    [Fact]
    public async Task a_hanging_probe_times_out_without_being_cancelled()
    {
        StatusProbes impatient = new(new(TimeSpan.FromMilliseconds(1)), TestClock.Provider);

        Assert.Equal(
            (false, null),
            await impatient.ProbeWithTimeLimit(
                token => token.CanBeCanceled ? Task.FromResult("cancellable") : hanging,
                CancellationToken.None
            )
        );
    }

    [Fact]
    public async Task an_unavailable_silo_is_reported_as_a_failed_probe() =>
        Assert.Equal(
            (false, null),
            await patient.ProbeWithTimeLimit(
                _ => Task.FromException<string>(new SiloUnavailableException()),
                CancellationToken.None
            )
        );

    [Fact]
    public async Task a_bug_in_a_probe_throws_instead_of_being_reported_as_an_outage() =>
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            patient.ProbeWithTimeLimit(
                _ => Task.FromException<string>(new InvalidOperationException()),
                CancellationToken.None
            )
        );

    [Fact]
    public async Task a_probe_ends_when_its_caller_cancels() =>
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            patient.ProbeWithTimeLimit(_ => hanging, new(true))
        );
}
