using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using AngleSharp.Text;

namespace NetworkBackend.Sources.Reading.Characters;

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
        return (text, hasInvalidBytes || IsUtf8UnderOtherName(bytes, encoding));
    }

    /// <summary>The same for a file that is too large for memory.</summary>
    /// <exception cref="DecoderFallbackException">Letters would be garbled. The reader throws it too.</exception>
    public static StreamReader OpenStrictReader(Stream file)
    {
        var beginning = new byte[Math.Min(file.Length, BeginningLength)];
        file.ReadExactly(beginning);
        file.Position = 0;
        var encoding = FindEncoding(beginning, contentType: null);
        if (IsUtf8UnderOtherName(beginning, encoding))
        {
            throw new DecoderFallbackException($"It is UTF-8, but declares {encoding.WebName}.");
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

    /// <summary>Every byte is valid in a character set of single bytes, but "å" would become "Ã¥".</summary>
    private static bool IsUtf8UnderOtherName(ReadOnlySpan<byte> bytes, Encoding encoding) =>
        encoding.IsSingleByte && Utf8.IsValid(bytes) && !Ascii.IsValid(bytes);

    [GeneratedRegex(@"<\?xml[^>]{0,200}?encoding\s*=\s*[""']\s*([A-Za-z0-9._:-]{1,60})", RegexOptions.IgnoreCase)]
    private static partial Regex XmlDeclarationPattern();
}
