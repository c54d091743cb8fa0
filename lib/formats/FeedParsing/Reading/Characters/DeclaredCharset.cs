using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using AngleSharp.Text;

namespace NetworkBackend.Formats.FeedParsing.Reading.Characters;

/// <summary>Decodes a document by the character set that it declares. Nothing is guessed.</summary>
internal static partial class DeclaredCharset
{
    /// <summary>The bytes in which an XML declaration is searched. Some documents have lines before it.</summary>
    private const int BeginningLength = 64 * 1024;

    static DeclaredCharset() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>A byte order mark comes first, then the header, then the XML declaration, and else it is UTF-8.</summary>
    public static (string Text, bool IsGarbled) Decode(ReadOnlySpan<byte> bytes, string? contentType)
    {
        using StreamReader reader = new(new MemoryStream(bytes.ToArray()), FindEncoding(bytes, contentType));
        var text = reader.ReadToEnd();
        var encoding = reader.CurrentEncoding;
        var hasInvalidBytes = encoding is UTF8Encoding ? !Utf8.IsValid(bytes) : text.Contains('\uFFFD');
        return (text, hasInvalidBytes || (encoding.IsSingleByte && HasUtf8Letter(bytes)));
    }

    /// <summary>Opens a large file, whose reader throws at the first byte that is invalid in its character set.</summary>
    /// <exception cref="DecoderFallbackException">It has UTF-8 under another name.</exception>
    public static StreamReader OpenStrictReader(Stream file)
    {
        var encoding = FindEncoding(PeekBytes(file, BeginningLength), contentType: null);
        if (encoding.IsSingleByte && HasUtf8Letter(PeekBytes(file, file.Length)))
        {
            throw new DecoderFallbackException($"It has UTF-8, but declares {encoding.WebName}.");
        }

        var strict = Encoding.GetEncoding(
            encoding.CodePage,
            EncoderFallback.ExceptionFallback,
            DecoderFallback.ExceptionFallback
        );
        return new(file, strict);
    }

    /// <summary>Names are read as browsers read them, so ISO-8859-1 has the dashes of Windows-1252.</summary>
    private static Encoding FindEncoding(ReadOnlySpan<byte> bytes, string? contentType)
    {
        var beginning = Encoding.Latin1.GetString(bytes[..Math.Min(bytes.Length, BeginningLength)]);
        var declared = XmlDeclarationPattern().Match(beginning).Groups[1].Value;
        return TextEncoding.Parse(contentType ?? "") ?? TextEncoding.Resolve(declared);
    }

    /// <summary>
    /// Finds a Western letter, dash or quotation mark in UTF-8. Its bytes are valid in a character set of single bytes,
    /// but "å" would become "Ã¥".
    /// </summary>
    private static bool HasUtf8Letter(ReadOnlySpan<byte> bytes)
    {
        for (var at = 0; at < bytes.Length; at++)
        {
            if (bytes[at..] is [0xC3, >= 0x80 and <= 0xBF, ..] or [0xE2, 0x80, ..])
            {
                return true;
            }
        }

        return Utf8.IsValid(bytes) && !Ascii.IsValid(bytes);
    }

    private static byte[] PeekBytes(Stream file, long count)
    {
        var bytes = new byte[Math.Min(file.Length, count)];
        file.ReadExactly(bytes);
        file.Position = 0;
        return bytes;
    }

    [GeneratedRegex(@"<\?xml[^>]{0,200}?encoding\s*=\s*[""']\s*([A-Za-z0-9._:-]{1,60})", RegexOptions.IgnoreCase)]
    private static partial Regex XmlDeclarationPattern();
}
