using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Writes labels such as "b)", "IV." and "2.1" into the text of their items. Markdown has only "1.", and texts refer to
/// their items by label.
/// </summary>
internal static partial class ListLabels
{
    private const string Labelled = "data-label-in-text";
    private const string Headings = "h1, h2, h3, h4, h5, h6";

    /// <summary>True if the item's text has its label, so that it needs no bullet or number.</summary>
    public static bool IsInText(IElement item) => item.HasAttribute(Labelled);

    /// <summary>Works out the labels that a browser shows, and writes those that Markdown lacks.</summary>
    public static void Apply(IElement body)
    {
        Dictionary<IElement, ListNumbers.Numbering> numberings = [];
        Dictionary<string, string> counterOfLevel = [];
        foreach (var item in body.QuerySelectorAll("ol > li, ul > li").Where(it => !HtmlStyle.IsHidden(it)))
        {
            var list = item.ParentElement!;
            var numbering = numberings.GetValueOrDefault(list) ?? new(new(), list, prefix: "");
            numberings[list] = numbering;
            var number = numbering.Count(item);
            var style = StyleOf(item) ?? StyleOf(list) ?? (list.LocalName == "ol" ? "decimal" : "disc");
            if (style == "none" && TypedLabel().IsMatch(item.TextContent))
            {
                item.SetAttribute(Labelled, "");
            }
            else if (CounterStyle.Format(number, style) is { } counter)
            {
                // Word in the browser has a pattern, such as "%1.%2)", with the counters of the levels.
                counterOfLevel[$"%{HtmlStyle.ListLevel(item) ?? 1}"] = counter;
                var pattern = item.GetAttribute("data-leveltext") ?? $"{counter}.";
                var label = Placeholder().Replace(pattern, it => counterOfLevel.GetValueOrDefault(it.Value, counter));
                if (label != $"{number}." || list.LocalName == "ul" || FirstBlock(item).Matches(Headings))
                {
                    Write(item, label);
                }
            }
        }
    }

    public static void Write(IElement item, string label)
    {
        item.SetAttribute(Labelled, "");
        FirstBlock(item).Prepend(item.Owner!.CreateTextNode($"{label} "));
    }

    /// <summary>The innermost block that an item begins with.</summary>
    private static IElement FirstBlock(IElement item)
    {
        var first = item.ChildNodes.FirstOrDefault(it => it is not IComment && !string.IsNullOrWhiteSpace(it.TextContent));
        return first is IElement block && block.Matches($"p, div, {Headings}") ? FirstBlock(block) : item;
    }

    /// <summary>The name of the counter style in CSS; null if the element names none.</summary>
    private static string? StyleOf(IElement element)
    {
        var declared = ListStyle().Matches(element.GetAttribute("style") ?? "").LastOrDefault()?.Groups[1].Value ?? "";
        var words = declared.ToLowerInvariant().Split([' ', '\t', '\n', '!']);
        var named = words.FirstOrDefault(it => CounterStyle.Format(1, it) is not null)
            ?? words.FirstOrDefault(it => it is "none" or "disc" or "circle" or "square");
        return named ?? element.GetAttribute("type") switch
        {
            "1" => "decimal",
            "a" => "lower-alpha",
            "A" => "upper-alpha",
            "i" => "lower-roman",
            "I" => "upper-roman",
            _ => null,
        };
    }

    [GeneratedRegex(@"list-style(?:-type)?\s*:([^;]*)", RegexOptions.IgnoreCase)]
    private static partial Regex ListStyle();

    [GeneratedRegex("%[1-9]")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"^\s*(?:§|\(?(?:[0-9]{1,4}|\p{L}|[ivxIVX]{2,6})[.)])")]
    private static partial Regex TypedLabel();
}
