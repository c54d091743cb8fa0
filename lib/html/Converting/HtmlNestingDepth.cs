using System.Collections.Frozen;

namespace NetworkBackend.Html.Converting;

/// <summary>Estimates from the tags how deeply HTML is nested. Takes linear time, whatever the text is.</summary>
internal static class HtmlNestingDepth
{
    private const int MaxDepth = 250;

    /// <summary>
    /// The limit for elements that may lack their end tag, because the next one of their kind ends them.
    /// </summary>
    private const int MaxUnended = 5_000;

    private static readonly FrozenSet<string> optionalEndTags = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "p",
        "li",
        "td",
        "th",
        "tr",
        "dt",
        "dd",
        "option",
        "tbody",
        "thead"
    );

    private static readonly FrozenSet<string> voidElements = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "area",
        "base",
        "br",
        "col",
        "embed",
        "hr",
        "img",
        "input",
        "link",
        "meta",
        "source",
        "track",
        "wbr"
    );

    public static bool IsTooDeep(string html)
    {
        var open = 0;
        var unended = 0;
        var mayHaveComments = true;
        for (
            var at = html.IndexOf('<', StringComparison.Ordinal);
            at >= 0 && at + 1 < html.Length;
            at = html.IndexOf('<', at + 1)
        )
        {
            if (mayHaveComments && string.CompareOrdinal(html, at, "<!--", 0, 4) == 0)
            {
                var end = html.IndexOf("-->", at + 4, StringComparison.Ordinal);
                mayHaveComments = end >= 0;
                at = mayHaveComments ? end : at;
                continue;
            }

            var step = html[at + 1] == '/' ? -1 : 1;
            var name = TagNameAt(html, step < 0 ? at + 2 : at + 1);
            if (name.Length == 0 || voidElements.Contains(name))
            {
                continue;
            }

            if (optionalEndTags.Contains(name))
            {
                unended = Math.Max(0, unended + step);
            }
            else
            {
                open = Math.Max(0, open + step);
            }

            if (open > MaxDepth || unended > MaxUnended)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>The name of a tag; empty if there is none. No element has a longer name than the limit.</summary>
    private static string TagNameAt(string html, int at)
    {
        const int maxLength = 20;
        var end = at;
        while (end < html.Length && end - at < maxLength && char.IsAsciiLetterOrDigit(html[end]))
        {
            end++;
        }

        return end > at && char.IsAsciiLetter(html[at]) ? html[at..end] : "";
    }
}
