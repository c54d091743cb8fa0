using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Api.Start.Options;

namespace NetworkBackend.Api;

/// <summary>The options of the gateway.</summary>
internal sealed record GatewayOptions
{
    /// <summary>Reads that a key, or an IP address without one, may make in a minute; 0 for no limit.</summary>
    public int ReadsPerMinute { get; init; } = 60_000;

    /// <summary>Writes that a key, or an IP address without one, may make in a minute; 0 for no limit.</summary>
    public int WritesPerMinute { get; init; } = 12_000;

    /// <summary>Failed authentications that an IP address may make in a minute; 0 for no limit.</summary>
    public int RejectionsPerMinute { get; init; } = 600;

    /// <summary>
    /// Registrations for activities that an IP address may make in a minute without a key; 0 for no limit. A whole
    /// centre can share one IP address.
    /// </summary>
    public int SignUpsPerMinute { get; init; } = 300;

    /// <summary>
    /// Requests that run at once, without cached feed pages and the time to receive a body or send a response; 0 for no
    /// limit. Further requests wait.
    /// </summary>
    [Range(0, 100_000)]
    public int RequestsAtOnce { get; init; } = 256;

    /// <summary>
    /// Requests that may wait, for two seconds at most. Further ones get 503 service.overloaded. One IP address gets
    /// half of the capacity at most.
    /// </summary>
    [Range(0, 1_000_000)]
    public int RequestsWaiting { get; init; } = 512;

    /// <summary>
    /// Open connections; 0 for no limit. Further ones are closed at once, so allow many more than clients and proxies
    /// need.
    /// </summary>
    [Range(0, 1_000_000)]
    public int Connections { get; init; } = 10_000;

    /// <summary>
    /// Memory for incoming bodies in MiB. Beyond it, requests get 503 service.overloaded. One key gets half of it at
    /// most.
    /// </summary>
    [Range(2, 65_536)]
    public int BodyMegabytes { get; init; } = 64;

    /// <summary>
    /// Seconds that a request body may take. Then the response is 408 body.too_slow, and the connection is closed.
    /// </summary>
    [Range(1, 300)]
    public int BodySeconds { get; init; } = 30;

    /// <summary>
    /// Comma-separated networks of reverse proxies, e.g. 10.0.0.0/8, whose X-Forwarded-For and X-Forwarded-Proto are
    /// trusted. Default: none.
    /// </summary>
    [Networks]
    public IReadOnlyList<string> TrustedProxies { get; init; } = [];

    /// <summary>
    /// Event streams that a key, or an IP address without one, may open at once on this gateway; 0 for no limit.
    /// Further ones get 429 stream.too_many.
    /// </summary>
    [Range(0, 100_000)]
    public int StreamsPerClient { get; init; } = 500;

    /// <summary>Time limits for slow clients. Not an option, because a longer wait would help nobody.</summary>
    internal ClientTimeouts Timeouts { get; init; } = new();

    /// <summary>When the pages with doors come from the gateway's copy.</summary>
    internal OutageLimits OutageFallbackTimeouts { get; init; } = OutageLimits.ForThisProcess();

    /// <summary>
    /// A file with the issuers whose tokens are accepted besides API keys, e.g. Maskinporten.
    /// docs/api/authentication.md describes it. Default: none.
    /// </summary>
    public string? Issuers { get; init; }

    /// <summary>The issuers in that file.</summary>
    internal ImmutableArray<Issuer> KnownIssuers { get; init; } = [];

    /// <summary>Minutes without a reader after which the gateway no longer caches a feed.</summary>
    public int FeedIdleMinutes { get; init; } = 10;

    /// <summary>Feeds that the gateway caches at most. Others are read from the silo.</summary>
    public int FeedsFollowed { get; init; } = 5_000;

    /// <summary>
    /// Gives signed-in operators Orleans' dashboard, linked from /drift: calls, errors and times by silo, grain type
    /// and method. Set it on all silos and gateways.
    /// </summary>
    public bool Dashboard { get; init; }
}
