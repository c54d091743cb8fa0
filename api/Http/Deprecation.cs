using System.Globalization;
using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http;

/// <summary>
/// The deprecation of an operation. An operation can only be removed after a release has deprecated it.
/// </summary>
/// <param name="Since">The date of the deprecation (RFC 9745).</param>
/// <param name="Until">The earliest date of the removal (RFC 8594).</param>
internal sealed record Deprecation(DateTimeOffset Since, DateTimeOffset Until)
{
    /// <summary>The names of the response headers.</summary>
    public static IReadOnlyList<string> HeaderNames { get; } = ["Deprecation", "Sunset"];

    /// <summary>Writes the headers: the first as a structured date, the second as an HTTP date.</summary>
    public void WriteHeaders(IHeaderDictionary fields)
    {
        fields[HeaderNames[0]] = string.Create(CultureInfo.InvariantCulture, $"@{Since.ToUnixTimeSeconds()}");
        fields[HeaderNames[1]] = Until.ToString("R", CultureInfo.InvariantCulture);
    }
}

/// <summary>Adds the headers to every response of a deprecated operation, also to errors.</summary>
internal sealed class DeprecationMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http)
    {
        http.GetEndpoint()?.Metadata.GetMetadata<Operation>()?.Deprecated?.WriteHeaders(http.Response.Headers);
        return next(http);
    }
}
