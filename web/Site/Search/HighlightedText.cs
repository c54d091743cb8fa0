using System.Net;
using System.Text;
using Microsoft.AspNetCore.Components;
using NetworkBackend.Search;

namespace NetworkBackend.Web.Search;

/// <summary>Renders text with highlighted search matches.</summary>
internal static class HighlightedText
{
    /// <summary>Returns encoded HTML with the matches in <c>mark</c> elements.</summary>
    public static MarkupString ToHtml(MarkedText marked)
    {
        StringBuilder html = new();
        var end = 0;
        foreach (var mark in marked.Marks)
        {
            html.Append(WebUtility.HtmlEncode(marked.Text[end..mark.Start]))
                .Append("<mark>")
                .Append(WebUtility.HtmlEncode(marked.Text.Substring(mark.Start, mark.Length)))
                .Append("</mark>");
            end = mark.Start + mark.Length;
        }

        return new(html.Append(WebUtility.HtmlEncode(marked.Text[end..])).ToString());
    }
}
