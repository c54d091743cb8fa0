using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.DocumentWriters.Markup;

/// <summary>
/// Escapes text for Markdown. Characters without a special meaning at their position stay unescaped, so that the result
/// is easy to read.
/// </summary>
internal static partial class MarkdownEscapes
{
    public static string Escape(string text)
    {
        StringBuilder escaped = new(text.Length + 16);
        for (var i = 0; i < text.Length; i++)
        {
            if (NeedsEscapeAt(text, i))
            {
                escaped.Append('\\');
            }

            escaped.Append(text[i]);
        }

        return UrlStartPattern().Replace(escaped.ToString(), @"${before}\${mark}");
    }

    private static bool NeedsEscapeAt(string text, int at) =>
        text[at] switch
        {
            '\\' or '`' or '*' or '[' or ']' or '<' or '|' or '~' or '^' => true,
            '_' => !(IsLetterOrDigitAt(text, at - 1) && IsLetterOrDigitAt(text, at + 1)),
            '+' or '=' => HasCharacterAt(text, at - 1, text[at])
                || HasCharacterAt(text, at + 1, text[at])
                || at == 0
                || at == text.Length - 1,
            '#' => !IsLetterOrDigitAt(text, at - 1),
            '&' => at + 1 < text.Length && (char.IsAsciiLetter(text[at + 1]) || text[at + 1] == '#'),
            _ => false,
        };

    private static bool HasCharacterAt(string text, int at, char letter) =>
        at >= 0 && at < text.Length && text[at] == letter;

    private static bool IsLetterOrDigitAt(string text, int at) =>
        at >= 0 && at < text.Length && char.IsLetterOrDigit(text[at]);

    /// <summary>The beginnings of URLs that renderers turn into links automatically.</summary>
    [GeneratedRegex(
        @"(?<before>https?|ftp|mailto|tel)(?<mark>:)|(?<before>www)(?<mark>\.)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex UrlStartPattern();
}
