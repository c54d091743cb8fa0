namespace NetworkBackend.Sources.Fetching;

/// <summary>A conditional request.</summary>
/// <param name="Address">An http or https URL.</param>
/// <param name="ETag">The last <c>ETag</c>, unchanged.</param>
/// <param name="LastModified">The last <c>Last-Modified</c>, unchanged.</param>
internal sealed record FetchRequest(Uri Address, string? ETag, string? LastModified, string AcceptedMediaTypes)
{
    /// <summary>The maximum size of the decompressed response in bytes; null for the default.</summary>
    public int? MaxBytes { get; init; }

    /// <summary>True to follow no redirect to another host.</summary>
    public bool StaysAtHost { get; init; }

    /// <summary>True if the <c>User-Agent</c> has to begin like a browser's, as some Outlook tenants demand.</summary>
    public bool BeginsLikeBrowser { get; init; }
}

/// <summary>The result of a request.</summary>
/// <param name="MovedTo">The new URL, if every redirect was permanent; null if it has not moved.</param>
/// <param name="FreshFor">How long the response is fresh.</param>
internal abstract record FetchResult(Uri? MovedTo, TimeSpan? FreshFor)
{
    /// <summary>New content.</summary>
    /// <param name="Body">The decompressed body.</param>
    /// <param name="ContentType">The header, unchanged.</param>
    /// <param name="ETag">The header; null if it must not be stored.</param>
    /// <param name="LastModified">The header; null if it must not be stored.</param>
    /// <param name="FinalAddress">The final URL.</param>
    /// <param name="LinkHeaderTargets">The targets of the <c>Link</c> headers (RFC 8288).</param>
    /// <param name="MovedTo">The new URL, if it has moved permanently.</param>
    /// <param name="FreshFor">How long the response is fresh.</param>
    internal sealed record Content(
        ReadOnlyMemory<byte> Body,
        string? ContentType,
        string? ETag,
        string? LastModified,
        Uri FinalAddress,
        ImmutableArray<(string Relation, string Address)> LinkHeaderTargets,
        Uri? MovedTo,
        TimeSpan? FreshFor
    ) : FetchResult(MovedTo, FreshFor);

    /// <summary>The content has not changed.</summary>
    internal sealed record NotModified(Uri? MovedTo, TimeSpan? FreshFor) : FetchResult(MovedTo, FreshFor);

    /// <summary>The resource is permanently gone (RFC 9110, 15.5.11).</summary>
    internal sealed record Gone() : FetchResult(null, null);

    /// <summary>There was no usable response.</summary>
    /// <param name="Failure">The reason.</param>
    /// <param name="RetryAfter">The pause that the server asks for.</param>
    internal sealed record Failed(FetchFailure Failure, TimeSpan? RetryAfter = null) : FetchResult(null, null);
}

/// <summary>
/// Why a request failed. The codes are public and never change. The details repeat nothing that the other server sent.
/// </summary>
internal sealed record FetchFailure(string Code, string Detail)
{
    public static FetchFailure AddressNotPublic { get; } =
        new("source.address_not_public", "The URL leads to a private network. Use a public one.");
    public static FetchFailure Offline { get; } =
        new("source.offline", "This server was started with `--offline` and calls no other servers.");
    public static FetchFailure NotHttp { get; } =
        new("source.not_http", "The URL, or one that it redirects to, does not use http or https.");
    public static FetchFailure PortRefused { get; } =
        new("source.port_refused", "The port is not allowed. Use 80, 443, or one from 1024.");
    public static FetchFailure NameNotFound { get; } =
        new("source.name_not_found", "The server's name does not exist. Check the spelling of the URL.");
    public static FetchFailure ConnectionFailed { get; } =
        new("source.connection_failed", "The server is unreachable.");
    public static FetchFailure TlsFailed { get; } =
        new(
            "source.tls_failed",
            "The TLS connection failed. The server needs a trusted certificate and a current TLS version."
        );
    public static FetchFailure TimedOut { get; } = new("source.timed_out", "The server took too long to respond.");
    public static FetchFailure HostBusy { get; } =
        new("source.host_busy", "Too many requests to the same server are running. The next attempt follows later.");
    public static FetchFailure TooLarge { get; } =
        new("source.too_large", "The feed is too large. Reduce its number of items.");
    public static FetchFailure TooManyRedirects { get; } =
        new("source.too_many_redirects", "The server redirects too many times. Use the final URL.");
    public static FetchFailure InvalidResponse { get; } =
        new("source.answer_broken", "The response is incomplete, or not valid HTTP.");
    public static FetchFailure NotFound { get; } =
        new("source.not_found_there", "The server has no feed at this URL. Find its new URL.");
    public static FetchFailure AccessDenied { get; } =
        new("source.access_denied", "The server denies access to the feed. Ask its operator to allow feed readers.");
    public static FetchFailure ChallengeRequired { get; } =
        new(
            "source.challenged",
            "The server requires a browser challenge (CAPTCHA). Ask its operator to allow feed readers."
        );
    public static FetchFailure RateLimited { get; } =
        new("source.rate_limited", "The server's rate limit is exceeded. The next attempt follows later.");
    public static FetchFailure Unavailable { get; } =
        new("source.unavailable", "The server is temporarily unavailable. The next attempt follows later.");

    /// <summary>True if the same request may succeed a little later.</summary>
    public bool IsTemporary =>
        this == TimedOut || this == HostBusy || this == ConnectionFailed || this == RateLimited || this == Unavailable;

    public static FetchFailure UnexpectedStatus(int status) =>
        new(
            "source.unexpected_status",
            string.Create(
                System.Globalization.CultureInfo.InvariantCulture,
                $"The server returned the unexpected status {status}."
            )
        );
}
