using System.Net.Sockets;

namespace NetworkBackend.Shared.Outbound;

/// <summary>Interprets responses and errors of other servers.</summary>
internal static class HttpStatusMeaning
{
    /// <summary>The maximum pause, whatever a server asks for.</summary>
    public static readonly TimeSpan MaxPause = TimeSpan.FromDays(1);

    /// <summary>
    /// The pause that a server asks for with <c>Retry-After</c> (RFC 9110, 10.2.3); null if it is missing or in the
    /// past.
    /// </summary>
    public static TimeSpan? RetryAfter(this HttpResponseMessage response, TimeProvider clock) =>
        response.Headers.RetryAfter switch
        {
            { Delta: { } delta } => ClampPause(delta),
            { Date: { } date } => ClampPause(date - clock.GetUtcNow()),
            _ => null,
        };

    /// <summary>The pause, limited to a day; null if it is not positive.</summary>
    public static TimeSpan? ClampPause(TimeSpan time)
    {
        if (time <= TimeSpan.Zero)
        {
            return null;
        }

        return time < MaxPause ? time : MaxPause;
    }

    /// <summary>True if the other server or the network caused the exception, not this server.</summary>
    public static bool IsRemoteFailure(Exception e, CancellationToken cancellation) =>
        !cancellation.IsCancellationRequested
        && e is HttpRequestException or IOException or OperationCanceledException or SocketException;
}
