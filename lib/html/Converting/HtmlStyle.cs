using System.Globalization;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>Detects the meaning of an element's style.</summary>
internal static class HtmlStyle
{
    public static bool IsHidden(IElement element) =>
        element.HasAttribute("hidden") || Says(element, "display:none") || Says(element, "visibility:hidden")
            || element.ClassList.Contains("screen-reader-text");

    /// <summary>True for struck-out text, which is no longer valid.</summary>
    public static bool IsStruck(IElement element) =>
        element.LocalName is "s" or "strike" or "del" || (Says(element, "line-through") && Says(element, "text-decoration"));

    /// <summary>True for a paragraph that Word shows as a heading or a title.</summary>
    public static bool IsHeading(IElement element) =>
        element.GetAttribute("role") == "heading" || element.ClassList.Contains("MsoTitle")
            || element.FirstElementChild?.FirstElementChild?.GetAttribute("data-ccp-parastyle") == "Title";

    /// <summary>The level that a list item names, from 1. Word in the browser, Google Docs and Quill do that instead of nesting it.</summary>
    public static int? ListLevel(IElement item)
    {
        const string Indent = "ql-indent-";
        return Number(item.GetAttribute("data-aria-level") ?? item.GetAttribute("aria-level"))
            ?? (Number(item.ClassList.FirstOrDefault(it => it.StartsWith(Indent, StringComparison.Ordinal))?[Indent.Length..]) + 1);
    }

    private static int? Number(string? text) => byte.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static bool Says(IElement element, string style) =>
        element.GetAttribute("style")?.Replace(" ", "", StringComparison.Ordinal).Contains(style, StringComparison.OrdinalIgnoreCase) == true;
}
