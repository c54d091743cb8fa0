using System.Buffers;
using System.Text;

namespace NetworkBackend.Formats.FeedParsing.Reading.Characters;

/// <summary>Replaces control characters by what the writing program meant.</summary>
internal static class ControlCharacters
{
    private static readonly Encoding windows = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;
    private static readonly SearchValues<char> separators = SearchValues.Create("\v\f\u001C\u001D\u001E\u001F");

    /// <summary>
    /// Reads U+0080 to U+009F as the characters of windows-1252 with these numbers, like browsers do. Separators become
    /// blanks: the vertical tab, which Word uses for a line break, the form feed, and the separators of ASCII. Other
    /// control characters stay.
    /// </summary>
    public static string Repair(string text)
    {
        if (!text.AsSpan().ContainsAnyInRange('\u0080', '\u009F') && !text.AsSpan().ContainsAny(separators))
        {
            return text;
        }

        return string.Create(text.Length, text, static (meant, given) =>
        {
            for (var i = 0; i < meant.Length; i++)
            {
                meant[i] = Repair(given[i]);
            }
        });
    }

    /// <summary>The same for one character.</summary>
    public static char Repair(char given) =>
        given switch
        {
            >= '\u0080' and <= '\u009F' => FromWindows1252(given),
            '\v' or '\f' or (>= '\u001C' and <= '\u001F') => ' ',
            _ => given,
        };

    /// <summary>
    /// The character of windows-1252 with a number from 128 to 159; the control character itself for the five unused
    /// numbers.
    /// </summary>
    public static char FromWindows1252(int number) => windows.GetString([(byte)number])[0];
}
