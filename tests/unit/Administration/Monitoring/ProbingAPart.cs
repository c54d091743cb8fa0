using NetworkBackend.Monitoring;

namespace NetworkBackend.Tests.Monitoring;

public class ProbingAPart
{
    private static readonly StatusProbes patient = new(new(Timeout.InfiniteTimeSpan), TestClock.Provider);
    private static readonly Task<string> hanging = new TaskCompletionSource<string>().Task;

    [Fact]
    public async Task gives_up_on_one_that_hangs_without_cancelling_it()
    {
        StatusProbes impatient = new(new(TimeSpan.FromMilliseconds(1)), TestClock.Provider);

        Assert.Equal(
            (false, null),
            await impatient.Probe(
                token => token.CanBeCanceled ? Task.FromResult("cancellable") : hanging,
                CancellationToken.None
            )
        );
    }

    [Fact]
    public async Task reports_a_silo_that_is_gone() =>
        Assert.Equal(
            (false, null),
            await patient.Probe(_ => Task.FromException<string>(new SiloUnavailableException()), CancellationToken.None)
        );

    [Fact]
    public async Task does_not_report_a_bug_as_an_outage() =>
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            patient.Probe(_ => Task.FromException<string>(new InvalidOperationException()), CancellationToken.None)
        );

    [Fact]
    public async Task ends_when_its_caller_does() =>
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => patient.Probe(_ => hanging, new(true)));
}
