using System.Text;
using System.Text.RegularExpressions;
using ExcelDataReader;

namespace NetworkBackend.Lists.Files;

/// <summary>Reads CSV and other text files: UTF-8, UTF-16 with a byte order mark, and Excel's Windows-1252.</summary>
internal static partial class TextFiles
{
    static TextFiles() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>
    /// The library only decodes. Without separator and quotation marks, a line is one cell, so that the file is then
    /// split as a pasted list is, and a lone <c>"</c> swallows no row.
    /// </summary>
    /// <exception cref="DecoderFallbackException">The bytes contradict their byte order mark.</exception>
    public static string Decode(byte[] file)
    {
        ExcelReaderConfiguration wholeLines = new()
        {
            AutodetectSeparators = ['\uFFFF'],
            QuoteChar = null,
            TrimWhiteSpace = false,
        };
        using var reader = ExcelReaderFactory.CreateCsvReader(new MemoryStream(file), wholeLines);
        StringBuilder text = new();
        while (reader.Read())
        {
            text.Append(reader.FieldCount == 0 ? "" : reader.GetString(0)).Append('\n');
        }

        return text.ToString();
    }

    /// <summary>True if the file had another character set than it was read in.</summary>
    public static bool IsGarbled(string text) => GarbledLetterPattern().IsMatch(text);

    /// <summary>What Norwegian letters become when a file is read as Windows-1252 by mistake.</summary>
    [GeneratedRegex(
        """
            [\u0080-\u009F\uFFFD]
            | Ã[\u00A0-¿†˜…]                                    # damaged UTF-8
            | \p{L}[¾¿Œ¯] | [¾¿Œ¯®]\p{L} | \p{Ll}Ž | [\d\sÊ]Ð   # Mac
            | \p{L}[†›‚] | [†›]\p{L} | \p{L}‘\p{Ll} | \B’r      # DOS
            | (\0[^\0]){3}                                      # UTF-16 without a byte order mark
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex GarbledLetterPattern();
}
