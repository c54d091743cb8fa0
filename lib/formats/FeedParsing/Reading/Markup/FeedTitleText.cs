using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Html;

namespace NetworkBackend.Formats.FeedParsing.Reading.Markup;

/// <summary>Converts titles and names of feeds to plain text in one line.</summary>
internal static partial class FeedTitleText
{
    /// <summary>Removes markup that may be escaped once or twice.</summary>
    public static string? HtmlToPlainLine(string? html)
    {
        var text = html;
        for (var pass = 0; pass < 2 && text is not null && MarkupPattern().IsMatch(text); pass++)
        {
            text = WithoutTags(text);
        }

        return CollapseWhiteSpace(text);
    }

    /// <summary>Normalises white space in text without markup.</summary>
    public static string? CollapseWhiteSpace(string? text)
    {
        var line = text is null
            ? ""
            : WhiteSpacePattern()
                .Replace(CharacterReferences.RemoveForbiddenCharacters(text, new FlawList()), " ")
                .Trim();
        return line.Length == 0 ? null : line;
    }

    /// <summary>Converts plain text to HTML, and keeps its line breaks.</summary>
    public static string PlainTextToHtml(string text) => WebUtility.HtmlEncode(text.Trim()).ReplaceLineEndings("<br>");

    /// <summary>True if the text contains tags or character references.</summary>
    public static bool LooksLikeHtml(string text) => MarkupPattern().IsMatch(text);

    private static string WithoutTags(string html)
    {
        StringBuilder text = new();
        MarkupReader reader = new(html, new FlawList(), asHtml: true);
        string? shift = null;
        while (reader.ReadToken() is { } token)
        {
            if (token.Kind == MarkupKind.Text)
            {
                text.Append(ShiftedDigits.ToSuperscriptOrSubscript(token.Value, shift));
            }
            else if (token.Value is "sup" or "sub")
            {
                shift = token is { Kind: MarkupKind.Start, IsSelfClosing: false } ? token.Value : null;
            }
            else if (token.Value is "br" or "p" or "div" or "li" or "tr")
            {
                text.Append(' ');
            }
        }

        return text.ToString();
    }

    [GeneratedRegex(@"</?[A-Za-z!][^<>]*>|&(?:#[0-9]{1,7}|#[xX][0-9A-Fa-f]{1,6}|[A-Za-z][A-Za-z0-9]{1,31});")]
    private static partial Regex MarkupPattern();

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhiteSpacePattern();
}
