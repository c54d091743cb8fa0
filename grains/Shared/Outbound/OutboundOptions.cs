namespace NetworkBackend.Shared.Outbound;

/// <summary>Limits for calls to servers that users have named.</summary>
internal sealed record OutboundOptions
{
    /// <summary>True to allow servers on this machine, for tests only.</summary>
    public bool AllowLoopback { get; init; }

    /// <summary>True to call no servers, for a copy of an installation that runs beside it.</summary>
    public bool IsOffline { get; init; }

    /// <summary>True while nothing may go out, because the machine may have gone back in time.</summary>
    public Func<bool> IsHeldBack { get; init; } = () => false;

    /// <summary>
    /// True to call servers on this machine also when <see cref="IsOffline"/>, by IP address or as localhost.
    /// </summary>
    public bool AllowsLoopbackOffline { get; init; }

    /// <summary>A URL with information about this installation, for the operators of other servers.</summary>
    public string ContactUrl { get; init; } = "https://recoveryknutepunkt.no/";

    /// <summary>The <c>User-Agent</c> of all calls (RFC 9110, 10.1.5).</summary>
    public string UserAgent => $"NetworkBackend/1.0 (+{ContactUrl})";

    /// <summary>The public URL of this installation; null if it is not configured.</summary>
    public Uri? InstallationUrl { get; init; }

    /// <summary>
    /// The maximum size of a response in bytes, decompressed. A feed of a thousand long items is smaller.
    /// </summary>
    public int MaxResponseBytes { get; init; } = 5 * 1024 * 1024;

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(20);

    public int MaxRedirects { get; init; } = 5;
}
