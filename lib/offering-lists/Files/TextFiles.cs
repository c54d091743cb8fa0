using System.Text;

namespace NetworkBackend.Lists.Files;

/// <summary>Decodes CSV and other text files, in the encodings that spreadsheets save them in.</summary>
internal static class TextFiles
{
    /// <summary>The letters that tell apart the encodings of the Windows, DOS and Mac versions of Excel.</summary>
    private const string UsualLetters = "æøåÆØÅéèêóòôüöäÖÄ–’“”«»…";

    /// <summary>Windows, Mac and DOS.</summary>
    private static readonly int[] codePages = [1252, 10000, 850];

    private static readonly Encoding strict = new UTF8Encoding(false, throwOnInvalidBytes: true);

    /// <summary>
    /// Decodes text: by its mark, as UTF-16 or UTF-8 without one, else in the encoding that gives Norwegian letters.
    /// Null for other files.
    /// </summary>
    public static string? Decode(byte[] file)
    {
        if (file is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] or [0xEF, 0xBB, 0xBF, ..])
        {
            using StreamReader reader = new(new MemoryStream(file), strict, detectEncodingFromByteOrderMarks: true);
            return TryDecode(() => reader.ReadToEnd());
        }

        var beginning = file.AsSpan(0, Math.Min(file.Length, 1000));
        var zeros = beginning.Count((byte)0);
        if (zeros > 0 && zeros * 4 < beginning.Length)
        {
            file = [.. file.Where(it => it != 0)]; // exports of fixed width fill texts with them
        }
        else if (zeros > 0)
        {
            // Latin letters have a zero in each unit: first or second.
            var isBigEndian = file.Length > 1 && file[0] == 0;
            return file.Length % 2 == 0
                ? TryDecode(() =>
                    new UnicodeEncoding(isBigEndian, byteOrderMark: false, throwOnInvalidBytes: true).GetString(file)
                )
                : null;
        }

        if (file.AsSpan().StartsWith("%PDF"u8) || file.AsSpan().StartsWith(@"{\rtf"u8))
        {
            return null;
        }

        return TryDecode(() => strict.GetString(file)) ?? DecodeInLikeliestEncoding(file);
    }

    /// <summary>Decodes older encodings, and UTF-8 with a broken character, which the row then asks about.</summary>
    private static string? DecodeInLikeliestEncoding(byte[] file)
    {
        var texts = codePages
            .Select(it => CodePagesEncodingProvider.Instance.GetEncoding(it)!)
            .Append(Encoding.UTF8)
            .Select(it => it.GetString(file));
        var best = texts.MaxBy(it => it.Sum(NorwegianLetterScore))!;
        return best.Any(it => char.IsControl(it) && !char.IsWhiteSpace(it)) ? null : best;
    }

    private static int NorwegianLetterScore(char letter)
    {
        if (char.IsAscii(letter))
        {
            return 0;
        }

        return UsualLetters.Contains(letter, StringComparison.Ordinal) ? 1 : -1;
    }

    private static string? TryDecode(Func<string> decode)
    {
        try
        {
            var text = decode();
            return text.Any(it => it is '\0' or '\uFFFD') ? null : text;
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }
}
