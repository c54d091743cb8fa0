using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using ExcelDataReader;

namespace NetworkBackend.Lists.Files;

/// <summary>Reads CSV and other text files: UTF-8, UTF-16 with a byte order mark, and Excel's Windows-1252.</summary>
internal static partial class TextFiles
{
    /// <summary>No text has this character.</summary>
    private const char NoSeparator = '\uFFFF';

    static TextFiles() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>The file's text, with "\n" after each line.</summary>
    /// <remarks>
    /// The library only decodes. Without separator and quotation marks, a line is one cell, so that the file is then
    /// split as a pasted list is, and a lone <c>"</c> swallows no row.
    /// </remarks>
    /// <exception cref="DecoderFallbackException">The bytes contradict their byte order mark.</exception>
    public static string Decode(byte[] file)
    {
        ExcelReaderConfiguration wholeLines = new()
        {
            AutodetectSeparators = [NoSeparator],
            QuoteChar = null,
            TrimWhiteSpace = false,
        };

        // The library would drop a last "é" in Windows-1252, as the beginning of a letter in UTF-8.
        using MemoryStream withLineEnd = new([.. file, (byte)'\n']);
        using var reader = ExcelReaderFactory.CreateCsvReader(withLineEnd, wholeLines);
        StringBuilder text = new();
        while (reader.Read())
        {
            text.Append(reader.FieldCount == 0 ? "" : reader.GetString(0)).Append('\n');
        }

        return $"{text.ToString().TrimEnd('\n')}\n";
    }

    /// <summary>True if the file had another character set than it was read in.</summary>
    public static bool IsGarbled(byte[] file, string text)
    {
        var isUnicode = Utf8.IsValid(file) || file is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..];
        return UnmarkedUtf16Pattern().IsMatch(text) || (!isUnicode && UnlikelyCharacterPattern().IsMatch(text));
    }

    [GeneratedRegex(@"(\0[^\0]){3}")]
    private static partial Regex UnmarkedUtf16Pattern();

    /// <summary>
    /// What a Norwegian list in Windows-1252 does not have. Letters from a Mac, from DOS or from damaged UTF-8 become
    /// such characters: "Gåtur" reads "GŒtur", "G†tur" or "GÃ¥tur".
    /// </summary>
    [GeneratedRegex(
        """
            [^\x00-\x7F\u00A0\u00ADà-ÿßÆØÅÄÖÜÁÉ–—‘’“”«»´…•·§°½¼€£×]
            | \p{Ll}É                   # a Mac's ellipsis
            | \p{L}[‘”]\p{Ll} | \B’r    # DOS's æ, ö and Æ
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex UnlikelyCharacterPattern();
}
