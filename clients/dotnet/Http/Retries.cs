using System.Security.Cryptography;

namespace NetworkBackend.ApiClient;

/// <summary>Decides which failures are tried again, and when.</summary>
internal static class Retries
{
    private const double FirstBackoffSeconds = 0.5;
    private const double MaxBackoffSeconds = 10;
    private static readonly TimeSpan maxRetryAfter = TimeSpan.FromMinutes(2);

    /// <summary>The pause after a failure and this many retries; null if the caller should get the exception.</summary>
    public static TimeSpan? Delay(Exception failure, int retries)
    {
        // The jitter keeps clients from returning all at once after an outage.
        var jitter = RandomNumberGenerator.GetInt32(75, 101) / 100.0;
        var backoff = TimeSpan.FromSeconds(
            Math.Min(FirstBackoffSeconds * Math.Pow(2, retries), MaxBackoffSeconds) * jitter
        );
        return failure switch
        {
            ApiException refusal when !IsTransient(refusal) || refusal.RetryAfter > maxRetryAfter => null,
            ApiException refusal when refusal.RetryAfter > backoff => refusal.RetryAfter,
            ApiException or ConnectionException { IsPermanent: false } => backoff,
            _ => null,
        };
    }

    private static bool IsTransient(ApiException refusal) =>
        (int)refusal.Status is 408 or 429 or 502 or 503 or 504 || refusal.Code == "idempotency.in_progress";
}
