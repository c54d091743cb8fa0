using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Answers;

/// <summary>The result of a read that can be turned into bytes before it is sent.</summary>
internal interface IPreparableResult
{
    /// <summary>The response; null for a problem, and for what must not be cached.</summary>
    PreparedResponse? PrepareIfCacheable();
}

/// <summary>A successful read with all its headers. It knows no request, so it can answer many. Thread-safe.</summary>
internal sealed record PreparedResponse(Representation Representation) : IResult, IPreparableResult
{
    /// <summary>Writes another content security policy than the strictest.</summary>
    public Action<HttpContext>? WritePolicy { get; init; }

    /// <summary>The <c>Link</c> header.</summary>
    public string? Links { get; init; }

    /// <summary>The <c>Content-Disposition</c> header.</summary>
    public string? Disposition { get; init; }

    /// <summary>
    /// True if it changes only when a text in it is redacted. Other caches may keep it for five minutes.
    /// </summary>
    public bool IsArchive { get; init; }

    /// <summary>
    /// When it becomes wrong although nothing is written. Null for the next whole minute, at which doors close,
    /// activities end and days begin.
    /// </summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>The feed of news that it shows. Options limit how many feeds are cached, and for how long.</summary>
    public string? Feed { get; init; }

    /// <summary>
    /// Its tokens of the rate limit, also from the cache. A lower price would show what others have asked for.
    /// </summary>
    public int Cost { get; init; } = 1;

    /// <summary>A page of the site, or a document for other programs.</summary>
    public static PreparedResponse Of(byte[] content, string mediaType, ModificationDate? modified = null) =>
        new(new Representation(content, mediaType, EntityTag.Of(content)) { LastModified = modified })
        {
            WritePolicy = mediaType.StartsWith("text/html", StringComparison.Ordinal)
                ? SecurityHeaders.WriteForSite
                : SecurityHeaders.WriteForUntrustedDocument,
            Expires = modified?.Expires,
        };

    public PreparedResponse PrepareIfCacheable() => this;

    public Task ExecuteAsync(HttpContext http) => Serve(http, http.HasValidCredential());

    public Task Serve(HttpContext http, bool isPrivate)
    {
        WritePolicy?.Invoke(http);
        http.Response.Headers.Link = Links;
        if (Disposition is not null)
        {
            http.Response.Headers.ContentDisposition = Disposition;
        }

        return Representation.SendOrNotModified(
            http,
            (isPrivate, IsArchive) switch
            {
                (false, false) => "public, no-cache",
                (false, true) => "public, max-age=300",
                (true, false) => "private, no-cache",
                (true, true) => "private, max-age=300",
            }
        );
    }
}
