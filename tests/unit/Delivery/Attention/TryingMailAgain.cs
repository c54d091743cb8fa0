using NetworkBackend.Attention;

namespace NetworkBackend.Tests.Attention;

/// <summary>RFC 5321, section 4.5.4.1: at least 30 minutes between two attempts after the first ones, and four to five days until the end.</summary>
public class TryingMailAgain
{
    private static readonly TimeSpan[] waits =
    [
        .. Enumerable
            .Range(1, 100)
            .Select(MailRetrySchedule.DelayAfterAttempts)
            .TakeWhile(it => it is not null)
            .Select(it => it!.Value),
    ];

    [Fact]
    public void takes_longer_each_time() => Assert.Equal(waits.Order(), waits);

    [Fact]
    public void leaves_half_an_hour_after_the_first_attempts() =>
        Assert.All(waits[2..], it => Assert.True(it >= TimeSpan.FromMinutes(30)));

    [Fact]
    public void ends_after_five_days() =>
        Assert.InRange(waits.Aggregate(TimeSpan.Zero, (all, it) => all + it).TotalDays, 4, 5);

    [Fact]
    public void asks_a_server_that_is_down_twice_an_hour() =>
        Assert.Equal(TimeSpan.FromMinutes(30), MailRetrySchedule.PauseAfterServerFailures(1_000));
}
