using System.Globalization;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>Detects the meaning of an element's style.</summary>
internal static class HtmlStyle
{
    private const string Headings = "h1, h2, h3, h4, h5, h6";

    public static bool IsHidden(IElement element) =>
        TakesNoSpace(element)
        || HasStyle(element, "visibility:hidden")
        || element.ClassList.Contains("screen-reader-text")
        || IsHiddenOnDesktops(element)
        || IsIconOfButton(element);

    /// <summary>The value <c>until-found</c> is for the closed panel of an accordion, which readers can open.</summary>
    public static bool TakesNoSpace(IElement element) =>
        element.GetAttribute("hidden") is not (null or "until-found") || HasStyle(element, "display:none");

    /// <summary>
    /// True for a section that Elementor or WPBakery hides. It is hidden everywhere, or repeats another for phones.
    /// </summary>
    public static bool IsHiddenOnDesktops(IElement element) =>
        element.ClassList.Contains("elementor-hidden-desktop") || element.ClassList.Contains("vc_hidden-lg");

    /// <summary>True for the button that opens a panel of an accordion. Its words are that panel's heading.</summary>
    public static bool IsHeadingButton(IElement element) =>
        element.LocalName == "button"
        && (element.ParentElement?.Matches(Headings) == true || element.FirstElementChild?.Matches(Headings) == true);

    /// <summary>True for struck-out text, which is no longer valid.</summary>
    public static bool IsStruckOut(IElement element) =>
        element.LocalName is "s" or "strike" or "del"
        || (HasStyle(element, "line-through") && HasStyle(element, "text-decoration"));

    /// <summary>Returns <c>sup</c> for raised text, <c>sub</c> for lowered text, and otherwise null.</summary>
    public static string? SupOrSubTagName(IElement element) =>
        element.LocalName switch
        {
            "sup" or "sub" => element.LocalName,
            not ("span" or "a" or "font" or "small" or "b" or "strong" or "i" or "em") => null,
            _ when HasStyle(element, "vertical-align:super") => "sup",
            _ when HasStyle(element, "vertical-align:sub") => "sub",
            _ when element.ClassList.Contains("MsoFootnoteReference") && element.TextContent is not ['[', ..] => "sup",
            _ => null,
        };

    /// <summary>True for a paragraph that Word shows as a heading or a title.</summary>
    public static bool IsHeading(IElement element) =>
        element.GetAttribute("role") == "heading"
        || element.ClassList.Contains("MsoTitle")
        || element.FirstElementChild?.FirstElementChild?.GetAttribute("data-ccp-parastyle") == "Title";

    /// <summary>The level of a heading, from 1. A title counts as one of the highest level.</summary>
    public static int HeadingLevel(IElement heading) =>
        heading.LocalName is ['h', var digit] ? digit - '0' : ParseLevel(heading.GetAttribute("aria-level")) ?? 1;

    /// <summary>
    /// The level that a list item names, from 1. Word in the browser, Google Docs and Quill do that instead of nesting
    /// it.
    /// </summary>
    public static int? ListLevel(IElement item)
    {
        const string Indent = "ql-indent-";
        return ParseLevel(item.GetAttribute("data-aria-level") ?? item.GetAttribute("aria-level"))
            ?? (
                ParseLevel(
                    item.ClassList.FirstOrDefault(it => it.StartsWith(Indent, StringComparison.Ordinal))?[
                        Indent.Length..
                    ]
                ) + 1
            );
    }

    private static bool IsIconOfButton(IElement element) =>
        element.GetAttribute("aria-hidden") == "true" && element.ParentElement?.LocalName == "button";

    private static int? ParseLevel(string? text) =>
        byte.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Word breaks long lines, also within a style.</summary>
    private static bool HasStyle(IElement element, string style)
    {
        var written = element.GetAttribute("style")?.ReplaceLineEndings("").Replace(" ", "", StringComparison.Ordinal);
        return written?.Contains(style, StringComparison.OrdinalIgnoreCase) == true;
    }
}
