using NetworkBackend.Notifications;

namespace NetworkBackend.Tests.Notifications;

/// <summary>
/// RFC 5321, section 4.5.4.1: at least 30 minutes between two attempts after the first ones, and four to five days
/// until the end.
/// </summary>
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
    public void the_retry_delays_never_decrease() => Assert.Equal(waits.Order(), waits);

    [Fact]
    public void retries_after_the_second_are_at_least_30_minutes_apart() =>
        Assert.All(waits[2..], it => Assert.True(it >= TimeSpan.FromMinutes(30)));

    [Fact]
    public void retries_end_after_four_to_five_days() =>
        Assert.InRange(waits.Aggregate(TimeSpan.Zero, (all, it) => all + it).TotalDays, 4, 5);

    [Fact]
    public void a_server_that_stays_down_is_retried_every_30_minutes() =>
        Assert.Equal(TimeSpan.FromMinutes(30), MailRetrySchedule.PauseAfterServerFailures(1_000));
}
