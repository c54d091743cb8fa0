using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Writes labels such as "b)", "IV." and "2.1" into the text of their items. Markdown has only "1.", and texts refer to
/// their items by label.
/// </summary>
/// <remarks>
/// The desk reads the labels of a pasted list from the HTML on the clipboard, which does not always describe them
/// exactly. "a)" can become "a.", and a label that a web page draws with CSS is lost.
/// </remarks>
internal static partial class ListLabels
{
    private const string Labelled = "data-label-in-text";
    private const char EmSpace = '\u2003';
    private const int WidestIndent = 16;
    private const string Headings = "h1, h2, h3, h4, h5, h6";

    /// <summary>True if the item's text has its label, so that it needs no bullet or number.</summary>
    public static bool IsInText(IElement item) => item.HasAttribute(Labelled);

    /// <summary>The indentation of an item below so many others. Markdown would drop ordinary spaces.</summary>
    public static string Indent(int depth) => new(EmSpace, Math.Min(2 * depth, WidestIndent));

    /// <summary>What stands before the label in an item's text.</summary>
    public static string IndentOf(IElement item) => IndentIn(item.GetAttribute(Labelled) ?? "");

    /// <summary>Works out the labels that a browser shows, and writes those that Markdown lacks.</summary>
    public static void Apply(IElement body)
    {
        ListStyles styles = new(body.Owner!);
        Dictionary<IElement, ListNumbers.Numbering> numberings = [];
        Dictionary<string, string> counterOfLevel = [];
        foreach (var item in body.QuerySelectorAll("ol > li, ul > li").Where(it => !HtmlStyle.IsHidden(it)))
        {
            var list = item.ParentElement!;
            var numbering = numberings.GetValueOrDefault(list) ?? new(new ListNumbers(), list, prefix: "");
            numberings[list] = numbering;
            var number = numbering.Count(item);
            var style = styles.Of(item) ?? styles.Of(list) ?? (list.LocalName == "ol" ? "decimal" : "disc");
            if (style == "none" && HasTypedLabel(item))
            {
                item.SetAttribute(Labelled, "");
            }
            else if (CounterStyle.Format(number, style) is { } counter)
            {
                counterOfLevel[$"%{LevelOf(item)}"] = counter;
                var pattern = styles.PatternOf(item) ?? $"{counter}.";
                var label = Placeholder().Replace(pattern, it => counterOfLevel.GetValueOrDefault(it.Value, counter));
                if (label != $"{number}." || list.LocalName == "ul" || FirstBlock(item).Matches(Headings))
                {
                    Write(item, label);
                }
            }
        }
    }

    /// <summary>Indents items below those that became paragraphs, and keeps that indentation when they are edited.</summary>
    public static void IndentLevels(IElement body)
    {
        Stack<(int Level, bool IsInText)> above = new();
        foreach (var item in body.QuerySelectorAll("li"))
        {
            var level = LevelOf(item);
            while (above.TryPeek(out var last) && last.Level >= level)
            {
                above.Pop();
            }

            if (IsInText(item))
            {
                item.SetAttribute(Labelled, Indent(above.TakeWhile(it => it.IsInText).Count()));
            }

            above.Push((level, IsInText(item)));
        }

        foreach (var paragraph in body.QuerySelectorAll("p").Where(it => it.TextContent.StartsWith(EmSpace)))
        {
            paragraph.SetAttribute(Labelled, IndentIn(paragraph.TextContent));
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
        var first = item.ChildNodes.FirstOrDefault(it =>
            it is not IComment && !string.IsNullOrWhiteSpace(it.TextContent)
        );
        return first is IElement block && block.Matches($"p, div, {Headings}") ? FirstBlock(block) : item;
    }

    /// <summary>Some programs name the level of an item, and others nest it.</summary>
    private static int LevelOf(IElement item) =>
        HtmlStyle.ListLevel(item) ?? item.Ancestors<IElement>().Count(it => it.LocalName is "ol" or "ul");

    private static string IndentIn(string text) =>
        new(EmSpace, text.Take(WidestIndent).TakeWhile(it => it == EmSpace).Count());

    private static bool HasTypedLabel(IElement item) =>
        TypedLabel().IsMatch(item.TextContent) || BareLabel().IsMatch(item.FirstElementChild?.TextContent ?? "");

    [GeneratedRegex(@"^\s*(?:[0-9]{1,4}|\p{L})\s*$")]
    private static partial Regex BareLabel();

    [GeneratedRegex("%[1-9]")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"^\s*(?:§|\(?(?:[0-9]{1,4}|\p{L}|[ivxIVX]{2,6})[.)])")]
    private static partial Regex TypedLabel();
}
