using System.IO.Compression;
using Microsoft.Extensions.Primitives;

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
        var best = ContentCoding.Identity;
        foreach (var line in acceptEncoding)
        {
            foreach (var range in line.AsSpan().Split(','))
            {
                var part = line.AsSpan()[range].Trim();
                var semicolon = part.IndexOf(';');
                var name = semicolon < 0 ? part : part[..semicolon].TrimEnd();
                var coding = Parse(name);
                if (coding > best && (semicolon < 0 || !IsZeroQuality(part[(semicolon + 1)..])))
                {
                    best = coding;
                }
            }
        }

        return best;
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

    private static bool IsZeroQuality(ReadOnlySpan<char> parameter)
    {
        var text = parameter.Trim();
        return text.StartsWith("q=", StringComparison.OrdinalIgnoreCase)
            && text[2..].Trim().TrimEnd('0').TrimEnd('.') is "" or "0";
    }
}
