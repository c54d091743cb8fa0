using System.Text;

namespace NetworkBackend.Sources.Reading.Characters;

/// <summary>Finds encodings by the names that feeds use.</summary>
internal static class EncodingNames
{
    /// <summary>An encoding that throws on invalid bytes; null for an unknown name.</summary>
    public static Encoding? FindStrictEncoding(string name) =>
        NormaliseName(name.Trim().ToLowerInvariant()) switch
        {
            "utf-7" => null, // can hide markup from filters
            var usual => CodePagesEncodingProvider.Instance.GetEncoding(
                usual,
                EncoderFallback.ExceptionFallback,
                DecoderFallback.ExceptionFallback
            ) ?? FindBuiltIn(usual),
        };

    /// <summary>
    /// Normalises common names. Texts that are declared as Latin-1 or ASCII often contain the quotation marks and
    /// dashes of windows-1252, which includes both.
    /// </summary>
    private static string NormaliseName(string name) =>
        name switch
        {
            "utf8" or "unicode-1-1-utf-8" => "utf-8",
            "utf16" => "utf-16",
            "ascii"
            or "us-ascii"
            or "ansi"
            or "latin1"
            or "latin-1"
            or "iso8859-1"
            or "iso-8859-1"
            or "iso_8859-1"
            or "iso88591"
            or "8859-1"
            or "l1"
            or "cp1252"
            or "cp-1252"
            or "win-1252"
            or "windows1252"
            or "x-cp1252" => "windows-1252",
            "latin9" or "iso8859-15" => "iso-8859-15",
            "macroman" or "mac-roman" => "macintosh",
            _ => name,
        };

    private static Encoding? FindBuiltIn(string name)
    {
        try
        {
            return Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
        }
        catch (Exception e) when (e is ArgumentException or NotSupportedException)
        {
            return null; // an unknown name throws, and there is no other way to test it
        }
    }
}
