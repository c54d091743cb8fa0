using System.Security.Cryptography;

namespace NetworkBackend.Webhooks;

/// <summary>
/// The retry schedule of failed deliveries: ten attempts within about three days (Standard Webhooks 1.0.0, section on
/// deliverability).
/// </summary>
internal static class RetrySchedule
{
    /// <summary>After this time without a successful delivery, the webhook is disabled.</summary>
    public static readonly TimeSpan MaxFailurePeriod = TimeSpan.FromHours(72);

    /// <summary>The maximum share of a delay that is added as jitter.</summary>
    private const double Jitter = 0.2;

    private static readonly TimeSpan[] waits =
    [
        TimeSpan.FromSeconds(5),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(30),
        TimeSpan.FromHours(2),
        TimeSpan.FromHours(5),
        TimeSpan.FromHours(10),
        TimeSpan.FromHours(14),
        TimeSpan.FromHours(20),
        TimeSpan.FromHours(24),
    ];

    /// <summary>
    /// Short, because a single request finds out whether the server is back, and everything that waited is sent then.
    /// </summary>
    private static readonly TimeSpan[] pauses =
    [
        TimeSpan.FromSeconds(5),
        TimeSpan.FromSeconds(30),
        TimeSpan.FromMinutes(1),
        TimeSpan.FromMinutes(2),
        TimeSpan.FromMinutes(5),
    ];

    /// <summary>The maximum number of attempts for each delivery.</summary>
    public static int MaxAttempts => waits.Length + 1;

    /// <summary>
    /// The delay before the next attempt, with jitter, so that deliveries that failed together are not retried
    /// together; null to give up.
    /// </summary>
    /// <param name="attempts">The number of attempts so far.</param>
    /// <param name="retryAfter">The server's <c>Retry-After</c>; null if it sent none.</param>
    public static TimeSpan? DelayAfterAttempts(int attempts, TimeSpan? retryAfter) =>
        attempts > waits.Length ? null : ApplyJitterAndRetryAfter(waits[attempts - 1], retryAfter);

    /// <summary>
    /// How long deliveries to an unavailable server are paused, after a number of consecutive failures.
    /// </summary>
    public static TimeSpan PauseAfterFailures(int failures, TimeSpan? retryAfter) =>
        ApplyJitterAndRetryAfter(pauses[Math.Min(failures, pauses.Length) - 1], retryAfter);

    /// <summary>The time from the first attempt to one with the given number, without jitter.</summary>
    public static TimeSpan TimeUntilAttempt(int attempt) =>
        waits.Take(attempt - 1).Aggregate(TimeSpan.Zero, (sum, wait) => sum + wait);

    private static TimeSpan ApplyJitterAndRetryAfter(TimeSpan wait, TimeSpan? retryAfter)
    {
        var own = wait * (1 + (Jitter * RandomNumberGenerator.GetInt32(1000) / 1000));
        return retryAfter > own ? retryAfter.Value : own;
    }
}
