using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>A document for feed readers, or a problem.</summary>
/// <param name="Representation">The document; null if there is a problem.</param>
/// <param name="Problem">The problem; null if there is none.</param>
internal sealed record FeedFile(Representation? Representation, Problem? Problem = null) : IResult
{
    private const string Fresh = "no-cache";

    /// <summary>An archive changes only when a text in it is redacted. Caches must then refresh within minutes.</summary>
    private const string Archived = "max-age=300";

    /// <summary>True if the content at this URL does not change.</summary>
    public bool IsImmutable { get; init; }

    /// <summary>The <c>Link</c> header with the feed's own URL and its hub (WebSub, section 4).</summary>
    public string? Links { get; init; }

    /// <summary>The version of the feed; null for a filtered view.</summary>
    public long? Version { get; init; }

    public static implicit operator FeedFile(Problem problem) => new(null, problem);

    public static FeedFile Of(byte[] content, string mediaType, DateTimeOffset? changed = null) =>
        new(new Representation(content, mediaType, EntityTag.Of(content)) { LastModified = changed });

    public Task ExecuteAsync(HttpContext http)
    {
        if (Representation is null)
        {
            return Problem!.ExecuteAsync(http);
        }

        if (Representation.MediaType.StartsWith("text/html", StringComparison.Ordinal))
        {
            SecurityHeaders.WriteForSite(http);
        }
        else
        {
            SecurityHeaders.WriteForDocument(http);
        }

        http.Response.Headers.Link = Links;
        return Representation.Serve(http, $"{(http.HasCredential() ? "private" : "public")}, {(IsImmutable ? Archived : Fresh)}");
    }
}
