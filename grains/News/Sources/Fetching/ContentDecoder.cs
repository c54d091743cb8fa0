using System.IO.Compression;

namespace NetworkBackend.Sources.Fetching;

/// <summary>
/// Decompresses responses (RFC 9110, 8.4) up to a limit, because a few bytes can expand to very many.
/// </summary>
internal static class ContentDecoder
{
    /// <summary>The stream without its last content coding.</summary>
    /// <exception cref="InvalidDataException">The coding is not supported.</exception>
    public static Stream Decompress(Stream received, string? coding) =>
        coding?.Trim().ToLowerInvariant() switch
        {
            null or "" or "identity" => received,
            "gzip" or "x-gzip" => new GZipStream(received, CompressionMode.Decompress),
            "br" => new BrotliStream(received, CompressionMode.Decompress),
            _ => throw new InvalidDataException("a coding that was not asked for"),
        };

    /// <summary>The whole content; null if it is larger than the limit.</summary>
    public static async Task<byte[]?> ReadUpToLimit(Stream stream, long maxBytes, CancellationToken cancellation)
    {
        using MemoryStream body = new();
        var buffer = new byte[16 * 1024];
        while (await stream.ReadAsync(buffer, cancellation) is > 0 and var count)
        {
            if (body.Length + count > maxBytes)
            {
                return null;
            }

            body.Write(buffer, 0, count);
        }

        return body.ToArray();
    }
}
