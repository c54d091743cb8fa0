namespace NetworkBackend.ApiClient;

/// <summary>Keeps requests on the configured server, and ids within their segment of a path.</summary>
internal static class Urls
{
    public static Uri Origin(string url)
    {
        if (
            Uri.TryCreate(url, UriKind.Absolute, out var origin)
            && origin is { Scheme: "http" or "https", UserInfo: "", PathAndQuery: "/", Fragment: "" }
        )
        {
            return origin;
        }

        throw new ArgumentException(
            "The URL must be that of the server, without a path: https://nettverk.example.org",
            nameof(url)
        );
    }

    /// <summary>Paths also come from responses and stored cursors, so each one is checked.</summary>
    public static Uri Resolve(Uri origin, string path) =>
        Uri.TryCreate(origin, path, out var url)
        && url.AbsoluteUri.StartsWith(origin.AbsoluteUri, StringComparison.Ordinal)
            ? url
            : throw new ArgumentException($"This client sends requests only to {origin}.", nameof(path));

    public static string Segment(string id) =>
        id is null or "" or "." or ".."
            ? throw new ArgumentException("An id is missing or invalid.", nameof(id))
            : Uri.EscapeDataString(id);
}
