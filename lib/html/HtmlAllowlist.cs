using System.Collections.Frozen;
using AngleSharp.Dom;

namespace NetworkBackend.Html;

/// <summary>The allowlist of HTML elements and attributes.</summary>
internal static class HtmlAllowlist
{
    private const string HtmlNamespace = "http://www.w3.org/1999/xhtml";

    // csharpier-ignore
    private static readonly FrozenSet<string> known = FrozenSet.Create(
        StringComparer.Ordinal,
        "a", "b", "blockquote", "br", "code", "dd", "del", "dl", "dt", "em", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "i", "ins", "li", "mark", "ol", "p",
        "pre", "s", "strong", "sub", "sup", "table", "tbody", "td", "th", "thead", "tr", "ul");

    // csharpier-ignore
    /// <summary>
    /// Elements that are removed with their content. Other unknown elements are removed, but their content is kept.
    /// </summary>
    private static readonly FrozenSet<string> droppedWhole = FrozenSet.Create(
        StringComparer.Ordinal,
        "applet", "audio", "canvas", "embed", "frame", "frameset", "head", "iframe", "math", "noembed", "noframes", "noscript", "object", "plaintext", "script",
        "select", "style", "svg", "template", "textarea", "title", "video", "xmp");

    // csharpier-ignore
    /// <summary>Elements that are removed, although browsers show each on lines of its own.</summary>
    private static readonly FrozenSet<string> otherBlocks = FrozenSet.Create(
        StringComparer.Ordinal,
        "address", "article", "aside", "caption", "center", "details", "dialog", "div", "fieldset", "figcaption", "figure",
        "footer", "form", "header", "hgroup", "legend", "main", "menu", "nav", "search", "section", "summary");

    // csharpier-ignore
    private static readonly FrozenSet<string> inline = FrozenSet.Create(
        StringComparer.Ordinal, "a", "b", "code", "del", "em", "i", "ins", "mark", "s", "strong", "sub", "sup");

    public static bool IsDisallowedBlockElement(IElement element) => otherBlocks.Contains(element.LocalName);

    /// <summary>True for an allowed element that begins no new line.</summary>
    public static bool IsInline(string name) => inline.Contains(name);

    public static bool IsAllowed(IElement element) =>
        element.NamespaceUri == HtmlNamespace && known.Contains(element.LocalName);

    public static bool IsDroppedWithContent(IElement element) =>
        element.NamespaceUri != HtmlNamespace || droppedWhole.Contains(element.LocalName);

    /// <summary>Returns the attributes of a link to an absolute URL.</summary>
    public static IEnumerable<(string Name, string Value)> LinkAttributes(string address) =>
        [("href", address), ("rel", "nofollow noopener")];

    /// <summary>Returns the allowed attributes with sanitised values.</summary>
    public static IEnumerable<(string Name, string Value)> AllowedAttributesOf(IElement element) =>
        element.LocalName switch
        {
            "a" when LinkTarget.Normalise(element.GetAttribute("href")) is { } address => LinkAttributes(address),
            "ol" when int.TryParse(element.GetAttribute("start"), out var start) && start is >= 0 and < 1_000_000 =>
            [
                ("start", start.ToString(System.Globalization.CultureInfo.InvariantCulture)),
            ],
            _ => [],
        };
}
