using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Formats.FeedParsing.Reading;

namespace NetworkBackend.Sources.Scheduling;

/// <summary>The facts that decide about the next poll.</summary>
/// <param name="JitterSeed">The source, which varies the time, so that similar sources are not polled together.</param>
/// <param name="ConsecutiveFailures">The number of failures in a row.</param>
/// <param name="RetryAfter">The pause that the server asks for.</param>
/// <param name="FreshFor">How long the last response is fresh.</param>
/// <param name="AllowedPollRhythm">How often the feed may be polled.</param>
/// <param name="UsualItemInterval">The usual interval between items.</param>
internal sealed record PollContext(
    string JitterSeed,
    int ConsecutiveFailures,
    TimeSpan? RetryAfter,
    TimeSpan? FreshFor,
    FeedPollingLimits AllowedPollRhythm,
    TimeSpan? UsualItemInterval
);

/// <summary>Computes the time of the next poll. Pure: the same facts give the same time.</summary>
internal static class PollSchedule
{
    public static readonly TimeSpan MinInterval = TimeSpan.FromMinutes(5);
    public static readonly TimeSpan MaxInterval = TimeSpan.FromDays(1);

    /// <summary>The interval for sources without a known usual one.</summary>
    private static readonly TimeSpan ordinary = TimeSpan.FromHours(1);

    /// <summary>The period over which the first polls of new sources are spread.</summary>
    private static readonly TimeSpan beginning = TimeSpan.FromMinutes(1);

    /// <summary>The number of polls in a usual interval. On average, news is found after an eighth of it.</summary>
    private const int AsksPerItem = 4;

    /// <summary>The time of the first poll.</summary>
    public static DateTimeOffset FirstPollTime(string source, DateTimeOffset now) =>
        now + (beginning * JitterFraction(source, 0));

    /// <summary>
    /// Between 5 minutes and a day from now: a quarter of the usual interval, but not before the feed, the response or
    /// the server allow it, with exponential backoff after failures. Jitter of a tenth spreads sources over time.
    /// </summary>
    public static DateTimeOffset NextPollTime(PollContext context, DateTimeOffset now)
    {
        var wait =
            context.ConsecutiveFailures > 0
                ? BackoffDelay(context.ConsecutiveFailures)
                : Max(
                    context.UsualItemInterval / AsksPerItem ?? ordinary,
                    Max(context.FreshFor, context.AllowedPollRhythm.AtMostEvery)
                );
        var retryAfter =
            context.RetryAfter is { } retry && retry > TimeSpan.Zero ? Min(retry, MaxInterval) : TimeSpan.Zero;
        var spread =
            Min(Max(wait, MinInterval), MaxInterval) * (1 - (0.1 * JitterFraction(context.JitterSeed, now.UtcTicks)));
        return NextTimeOutsideSkippedHours(
            now + Min(Max(Max(spread, MinInterval), retryAfter), MaxInterval),
            context.AllowedPollRhythm,
            now
        );
    }

    private static TimeSpan BackoffDelay(int failures) =>
        failures > 12 ? MaxInterval : Min(MinInterval * Math.Pow(2, failures - 1), MaxInterval);

    /// <summary>The next hour in which the feed changes, if there is one within a day.</summary>
    private static DateTimeOffset NextTimeOutsideSkippedHours(
        DateTimeOffset next,
        FeedPollingLimits limits,
        DateTimeOffset now
    )
    {
        for (var at = next; at <= now + MaxInterval; at = at.AddHours(1))
        {
            var utc = at.UtcDateTime;
            if (!limits.SkipHours.Contains(utc.Hour) && !limits.SkipDays.Contains(utc.DayOfWeek))
            {
                return at;
            }
        }

        return next;
    }

    /// <summary>A pseudo-random number from 0 to 1, which is the same for the same arguments.</summary>
    private static double JitterFraction(string source, long at) =>
        BitConverter.ToUInt32(
            SHA256.HashData(
                Encoding.UTF8.GetBytes(
                    string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{source}\n{at}")
                )
            )
        ) / (double)uint.MaxValue;

    private static TimeSpan Max(TimeSpan one, TimeSpan? other) => other > one ? other.Value : one;

    private static TimeSpan? Max(TimeSpan? one, TimeSpan? other) => one is null ? other : Max(one.Value, other);

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
