namespace NetworkBackend.ApiClient;

/// <summary>A request for any operation.</summary>
/// <param name="Path">The path with its query, such as <c>/v1/centres?region=Innlandet</c>.</param>
/// <param name="Body">An <see cref="HttpContent"/> is sent as it is, with its type; everything else as JSON.</param>
/// <param name="IdempotencyKey">
/// Default: a random one for each call. Pass your own if your program may repeat the call after a crash.
/// </param>
/// <param name="IfMatch">The <c>ETag</c> of the version that you change.</param>
public sealed record ApiRequest(
    HttpMethod Method,
    string Path,
    object? Body = null,
    string? IdempotencyKey = null,
    string? IfMatch = null
)
{
    /// <summary>Other headers, such as <c>If-None-Match</c>.</summary>
    public Dictionary<string, string> Headers { get; init; } = [];
}
