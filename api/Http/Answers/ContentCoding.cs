using System.IO.Compression;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace NetworkBackend.Api.Http.Answers;

/// <summary>The compression of a response body.</summary>
internal enum ContentCoding
{
    Identity,
    Gzip,
    Brotli,
}

internal static class ContentCodings
{
    /// <summary>In bytes. Compressing smaller bodies costs more than it saves.</summary>
    public const int MinBytesToCompress = 1024;

    /// <summary>The best coding that the client accepts.</summary>
    public static ContentCoding Negotiate(StringValues acceptEncoding)
    {
        if (!StringWithQualityHeaderValue.TryParseList(acceptEncoding, out var codings))
        {
            return ContentCoding.Identity;
        }

        return codings.Max(it => it.Quality == 0 ? ContentCoding.Identity : Parse(it.Value));
    }

    private static ContentCoding Parse(ReadOnlySpan<char> name)
    {
        if (name.Equals("br", StringComparison.OrdinalIgnoreCase))
        {
            return ContentCoding.Brotli;
        }

        return name.Equals("gzip", StringComparison.OrdinalIgnoreCase) ? ContentCoding.Gzip : ContentCoding.Identity;
    }

    public static string? HeaderValueOf(ContentCoding coding) =>
        coding switch
        {
            ContentCoding.Gzip => "gzip",
            ContentCoding.Brotli => "br",
            _ => null,
        };

    public static byte[] Compress(byte[] body, ContentCoding coding, CompressionLevel level)
    {
        using var packed = new MemoryStream(body.Length / 3);
        using (
            Stream packer =
                coding == ContentCoding.Brotli ? new BrotliStream(packed, level) : new GZipStream(packed, level)
        )
        {
            packer.Write(body);
        }

        return packed.ToArray();
    }
}
