using System.Globalization;
using System.Text;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Formats.DocumentWriters.Passages;

/// <summary>Converts input to plain text.</summary>
internal static class PlainText
{
    /// <summary>
    /// A name or title as one line, without invisible characters and without marks that change the direction of text.
    /// </summary>
    public static string ToCleanSingleLine(string name)
    {
        StringBuilder line = new(name.Length);
        foreach (var rune in PastedControlCharacters.Replace(name).EnumerateRunes())
        {
            if (Rune.IsWhiteSpace(rune) || Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control)
            {
                line.Append(line.Length == 0 || line[^1] == ' ' ? "" : " ");
            }
            else if (IsAllowedInXml(rune) && !IsBidiControl(rune))
            {
                line.Append(rune);
            }
        }

        return line.ToString().TrimEnd(' ');
    }

    /// <summary>A text with LF line endings, without characters that documents cannot contain.</summary>
    public static string CleanMultilineText(string text)
    {
        StringBuilder clean = new(text.Length);
        foreach (
            var rune in PastedControlCharacters
                .Replace(text)
                .ReplaceLineEndings("\n")
                .EnumerateRunes()
                .Where(IsAllowedInXml)
        )
        {
            clean.Append(rune);
        }

        return clean.ToString();
    }

    public static string Of(ImmutableArray<Inline> inlines) => string.Concat(inlines.Select(Of));

    private static string Of(Inline inline) =>
        inline switch
        {
            TextInline text => text.Text.Replace('\n', ' '),
            Code code => code.Text,
            EmphasisedInline emphasised => Of(emphasised.Inlines),
            Link link => Of(link.Inlines),
            FootnoteInline => "",
            _ => " ",
        };

    /// <summary>True if XML 1.0 allows the character. Unpaired surrogates arrive as U+FFFD, which is allowed.</summary>
    private static bool IsAllowedInXml(Rune rune) =>
        rune.Value is '\t' or '\n' or (>= 0x20 and not (>= 0x7F and <= 0x9F) and not (0xFFFE or 0xFFFF));

    private static bool IsBidiControl(Rune rune) =>
        rune.Value is (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069) or 0x200E or 0x200F;
}
