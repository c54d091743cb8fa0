using System.Buffers;
using System.Globalization;
using System.Text;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>
/// Writes the content lines of an iCalendar file (RFC 5545, section 3.1): UTF-8 with CRLF, long lines folded.
/// </summary>
internal sealed class ContentLines
{
    /// <summary>The maximum length of a line, without the CRLF.</summary>
    private const int MaxOctets = 75;

    private readonly ArrayBufferWriter<byte> _written = new();

    /// <summary>Adds a value that is not escaped.</summary>
    public void Add(string name, string value) => WriteFoldedLine($"{name}:{value}");

    /// <summary>Adds a text, escaped, with its language.</summary>
    public void AddText(string name, string text, string language = "") =>
        Add(IsValidLanguageTag(language) ? $"{name};LANGUAGE={language}" : name, EscapeText(text));

    public void AddTextIfAny(string name, string? text, string language = "")
    {
        if (!string.IsNullOrWhiteSpace(text))
        {
            AddText(name, text, language);
        }
    }

    public byte[] ToUtf8Bytes() => _written.WrittenSpan.ToArray();

    /// <summary>
    /// True if the tag is valid in a parameter without quotation marks. An invalid one is omitted, to keep the line
    /// readable.
    /// </summary>
    private static bool IsValidLanguageTag(string language) =>
        language.Length > 0 && language.All(it => char.IsAsciiLetterOrDigit(it) || it == '-');

    /// <summary>
    /// Escapes a text (section 3.3.11). The only control character allowed is the tab. Unicode's line separators are
    /// removed, because some clients take them for line breaks.
    /// </summary>
    private static string EscapeText(string text)
    {
        StringBuilder escaped = new(text.Length);
        foreach (
            var rune in text.ReplaceLineEndings("\n")
                .EnumerateRunes()
                .Where(it => !Rune.IsControl(it) || it.Value is '\t' or '\n')
        )
        {
            _ = rune.Value switch
            {
                '\n' => escaped.Append("\\n"),
                '\\' or ';' or ',' => escaped.Append('\\').Append((char)rune.Value),
                _ => escaped.Append(rune),
            };
        }

        return escaped.ToString();
    }

    private void WriteFoldedLine(string line)
    {
        var begins = 0;
        var octets = 0;
        for (int at = 0, length; at < line.Length; at += length)
        {
            length = GraphemeLengthAt(line, at);
            var size = Encoding.UTF8.GetByteCount(line.AsSpan(at, length));
            if (octets + size > MaxOctets)
            {
                Write(line.AsSpan(begins, at - begins));
                Write("\r\n ");
                begins = at;
                octets = 1; // the space that begins a continuation line
            }

            octets += size;
        }

        Write(line.AsSpan(begins));
        Write("\r\n");
    }

    /// <summary>
    /// The length of the next piece that must not be split: a grapheme. One that is longer than a line is split into
    /// code points. Reads no further than one line, so that a text of combining characters does not take quadratic
    /// time.
    /// </summary>
    private static int GraphemeLengthAt(string line, int at)
    {
        var window = line.AsSpan(at, Math.Min(MaxOctets, line.Length - at));
        if (window.Length > 1 && char.IsAscii(window[0]) && char.IsAscii(window[1]))
        {
            return 1; // the fast path for ASCII; CRLF, the only pair that belongs together, cannot occur here
        }

        var length = StringInfo.GetNextTextElementLength(window);
        if (Encoding.UTF8.GetByteCount(window[..length]) < MaxOctets)
        {
            return length;
        }

        return char.IsSurrogatePair(line, at) ? 2 : 1;
    }

    private void Write(ReadOnlySpan<char> text) => Encoding.UTF8.GetBytes(text, _written);
}
