using System.Globalization;
using System.Net.Mime;
using System.Security.Cryptography;

namespace NetworkBackend.Api.Http.Answers;

/// <summary>
/// Makes browsers reconnect to event streams. <c>EventSource</c> stops permanently at any status other than 200 (WHATWG
/// HTML, 9.2.2), also at a temporary error. So a temporary error is sent as a stream that ends immediately, after which
/// the browser reconnects.
/// </summary>
internal static class StreamReconnects
{
    private const int MinDelayMilliseconds = 2000;
    private const int MaxDelayMilliseconds = 10_000;

    /// <summary>
    /// The reconnection delay, with jitter, so that clients do not all return in the same second after a restart.
    /// </summary>
    public static int RandomDelayMilliseconds() =>
        RandomNumberGenerator.GetInt32(MinDelayMilliseconds, MaxDelayMilliseconds);

    /// <summary>
    /// True for a temporary error of a request from <c>EventSource</c>, which accepts only event streams.
    /// </summary>
    public static bool ShouldAskClientToReconnect(HttpRequest request, int status) =>
        status is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable
        && HttpMethods.IsGet(request.Method)
        && request.Headers.Accept is [MediaTypeNames.Text.EventStream];

    /// <summary>Sends an empty stream with a reconnection delay.</summary>
    /// <param name="afterSeconds">The minimum delay.</param>
    public static Task SendEmptyStreamWithRetry(HttpContext http, int afterSeconds)
    {
        var response = http.Response;
        response.StatusCode = StatusCodes.Status200OK;
        response.ContentType = MediaTypeNames.Text.EventStream;
        response.Headers.CacheControl = "no-store";
        response.Headers["X-Accel-Buffering"] = "no";
        return response.WriteAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"retry: {(afterSeconds * 1000) + RandomDelayMilliseconds()}\n\n"
            ),
            http.RequestAborted
        );
    }
}
