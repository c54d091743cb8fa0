using Microsoft.Net.Http.Headers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Answers;

/// <summary>A file or a problem, for reads.</summary>
/// <param name="Content">The bytes.</param>
/// <param name="Name">The suggested file name.</param>
/// <param name="Tag">The <c>ETag</c> of the bytes.</param>
/// <param name="Problem">The problem, if there is no file.</param>
internal sealed record FileResult(byte[] Content, string MediaType, string Name, EntityTag Tag, Problem? Problem = null)
    : IResult,
        IPreparableResult
{
    /// <summary>True for personal data, which no cache may store.</summary>
    public bool IsSensitive { get; init; }

    /// <summary>True for a file that browsers should save instead of displaying.</summary>
    public bool IsDownload { get; init; }

    public static implicit operator FileResult(Problem problem) => new([], "", "", default, problem);

    public Task ExecuteAsync(HttpContext http)
    {
        if (Problem is not null)
        {
            return Problem.ExecuteAsync(http);
        }

        SecurityHeaders.WriteForUntrustedDocument(http);
        http.Response.Headers.ContentDisposition = FormatContentDisposition();
        return new Representation(Content, MediaType, Tag).SendOrNotModified(http, CacheControlFor(http));
    }

    public PreparedResponse? PrepareIfCacheable()
    {
        if (Problem is not null || IsSensitive)
        {
            return null;
        }

        return new(new Representation(Content, MediaType, Tag))
        {
            WritePolicy = SecurityHeaders.WriteForUntrustedDocument,
            Disposition = FormatContentDisposition(),
        };
    }

    private string CacheControlFor(HttpContext http)
    {
        if (IsSensitive)
        {
            return "no-store";
        }

        return http.HasValidCredential() ? "private, no-cache" : "public, no-cache";
    }

    private string FormatContentDisposition()
    {
        ContentDispositionHeaderValue disposition = new(IsDownload ? "attachment" : "inline");
        disposition.SetHttpFileName(Name);
        return disposition.ToString();
    }
}

internal static class FileResults
{
    /// <summary>Describes an endpoint that returns a file.</summary>
    public static RouteHandlerBuilder ProducesFile(this RouteHandlerBuilder endpoint, params string[] mediaTypes) =>
        endpoint.WithMetadata(new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(Stream), mediaTypes));
}
