using System.Text;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Replaces control characters with the characters that they represent in the program that they were copied from:
/// U+0080 to U+009F are windows-1252 (dashes, quotation marks, an ellipsis), and Word has its own line breaks, cells
/// and hyphens. Others become a space, so that words stay separate.
/// </summary>
internal static class PastedControlCharacters
{
    /// <summary>The windows-1252 characters for U+0080 to U+009F; a space for undefined ones.</summary>
    private const string Windows1252 = "€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ";

    private static readonly System.Buffers.SearchValues<char> controls = System.Buffers.SearchValues.Create([
        .. Enumerable
            .Range(0, 0xA0)
            .Select(it => (char)it)
            .Where(it => char.IsControl(it) && it is not ('\t' or '\n' or '\r')),
        '\u2028',
        '\u2029',
    ]);

    /// <summary>Returns the text with control characters replaced.</summary>
    public static string Replace(string text)
    {
        var first = text.AsSpan().IndexOfAny(controls);
        if (first < 0)
        {
            return text;
        }

        StringBuilder written = new(text, 0, first, text.Length + 16);
        foreach (var letter in text.AsSpan(first))
        {
            written.Append(controls.Contains(letter) ? ReplacementFor(letter) : letter);
        }

        return written.ToString();
    }

    private static char ReplacementFor(char control) =>
        control switch
        {
            >= '\u0080' and <= '\u009F' => Windows1252[control - '\u0080'],
            '\v' or '\f' or '\u2028' or '\u2029' => '\n',
            '\u001E' => '\u2011', // Word's non-breaking hyphen
            '\u001F' => '\u00AD', // Word's soft hyphen
            _ => ' ',
        };
}
