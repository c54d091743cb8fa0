using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;

namespace NetworkBackend.ApiClient;

/// <summary>A successful response.</summary>
public sealed record ApiResponse(HttpStatusCode Status, HttpResponseHeaders Headers, ReadOnlyMemory<byte> Body)
{
    public string? ETag => Headers.ETag?.ToString();

    /// <summary>The media type and the file name of the body.</summary>
    public HttpContentHeaders? ContentHeaders { get; init; }

    /// <summary>The body as your own record, a <c>JsonElement</c> or a <c>JsonNode</c>.</summary>
    public T Read<T>()
    {
        var value = JsonSerializer.Deserialize<T>(Body.Span, ApiObject.JsonOptions)!;
        return value is Versioned resource ? (T)(object)(resource with { ETag = ETag }) : value;
    }
}
