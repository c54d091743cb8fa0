using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Sources.Reading.Characters;

/// <summary>
/// Decodes the bytes of a feed. A declared encoding is used only if the bytes agree. The order is: byte order mark,
/// UTF-16 and UTF-32 by their zeros, the HTTP header, the XML declaration, UTF-8, and windows-1252.
/// </summary>
internal static partial class FeedTextDecoder
{
    /// <summary>
    /// The number of bytes in which an XML declaration is searched. Some feeds have a line or two before it.
    /// </summary>
    private const int Beginning = 1024;

    public static string Decode(ReadOnlySpan<byte> bytes, string? contentType, FlawList flaws)
    {
        if (ByteOrder.DetectByMark(bytes) is var (marked, length))
        {
            return AddFlawIfCharactersLost(marked.GetString(bytes[length..]), flaws);
        }

        if (ByteOrder.GuessByFirstCharacter(bytes) is { } wide)
        {
            flaws.Add(FlawCodes.WrongEncoding, $"The feed is {wide.WebName} without saying so by a byte order mark.");
            return AddFlawIfCharactersLost(wide.GetString(bytes), flaws);
        }

        foreach (var name in (string?[])[CharsetOfContentType(contentType), DeclaredXmlEncoding(bytes)])
        {
            if (name is not null && TryDecodeAs(name, bytes, flaws) is { } text)
            {
                return text;
            }
        }

        return MixedEncodingText.Decode(bytes, flaws);
    }

    private static string? TryDecodeAs(string name, ReadOnlySpan<byte> bytes, FlawList flaws)
    {
        if (EncodingNames.FindStrictEncoding(name) is not { } encoding)
        {
            flaws.Add(FlawCodes.UnknownEncoding, $"Nobody knows the encoding {TruncateName(name)}.");
            return null;
        }

        if (
            encoding.WebName is "utf-8" or "utf-16" or "utf-16BE" or "utf-32" or "utf-32BE"
            || (MixedEncodingText.IsUtf8(bytes) && !bytes.Contains((byte)0x1B))
        )
        {
            if (encoding.WebName != "utf-8" && !MixedEncodingText.IsAscii(bytes))
            {
                flaws.Add(FlawCodes.WrongEncoding, $"The feed is declared as {TruncateName(name)} and is UTF-8.");
            }

            return null; // UTF-8, or windows-1252 if it is invalid
        }

        try
        {
            return encoding.GetString(bytes);
        }
        catch (DecoderFallbackException)
        {
            flaws.Add(FlawCodes.WrongEncoding, $"The feed is declared as {TruncateName(name)} and is not.");
            return null;
        }
    }

    private static string? CharsetOfContentType(string? contentType) =>
        contentType is not null && CharsetParameterPattern().Match(contentType) is { Success: true } match
            ? match.Groups[1].Value
            : null;

    private static string? DeclaredXmlEncoding(ReadOnlySpan<byte> bytes) =>
        XmlDeclarationPattern().Match(Encoding.Latin1.GetString(bytes[..Math.Min(bytes.Length, Beginning)]))
            is { Success: true } match
            ? match.Groups[1].Value
            : null;

    private static string AddFlawIfCharactersLost(string text, FlawList flaws)
    {
        if (text.Contains('\uFFFD', StringComparison.Ordinal))
        {
            flaws.Add(FlawCodes.CharactersLost, "Some bytes of the feed are no characters in its encoding.");
        }

        return text;
    }

    private static string TruncateName(string name) => name.Length <= 40 ? name : $"{name[..40]}…";

    [GeneratedRegex(
        @"charset\s*=\s*[""']?\s*([A-Za-z0-9._:-]{1,60})",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex CharsetParameterPattern();

    [GeneratedRegex(
        @"<\?xml[^>]{0,200}?encoding\s*=\s*[""']\s*([A-Za-z0-9._:-]{1,60})",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex XmlDeclarationPattern();
}
