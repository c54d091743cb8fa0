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
    private const int MaxIndent = 16;
    private const string Headings = "h1, h2, h3, h4, h5, h6";

    /// <summary>True if the item's text has its label, so that it needs no bullet or number.</summary>
    public static bool HasLabelInText(IElement item) => item.HasAttribute(Labelled);

    public static bool IsNumberedHeading(IElement item) => InnermostFirstBlock(item).Matches(Headings);

    /// <summary>The indentation of an item below so many others. Markdown would drop ordinary spaces.</summary>
    public static string IndentForDepth(int depth) => new(EmSpace, Math.Min(2 * depth, MaxIndent));

    /// <summary>What stands before the label in an item's text.</summary>
    public static string IndentBeforeLabel(IElement item) => LeadingIndent(item.GetAttribute(Labelled) ?? "");

    /// <summary>Works out the labels that a browser shows, and writes those that Markdown lacks.</summary>
    public static void WriteLabelsIntoItemText(IElement body)
    {
        ListStyles styles = new(body.Owner!);
        Dictionary<IElement, ListNumbers.Numbering> numberings = [];
        Dictionary<string, string> counterOfLevel = [];
        List<string> headingCounters = [];
        foreach (var item in body.QuerySelectorAll("ol > li, ul > li").Where(it => !HtmlStyle.IsHidden(it)))
        {
            var list = item.ParentElement!;
            var numbering = numberings.GetValueOrDefault(list) ?? new(new ListNumbers(), list, prefix: "");
            numberings[list] = numbering;
            var number = numbering.Count(item);
            var style = styles.CounterStyleOf(item)
                ?? styles.CounterStyleOf(list)
                ?? (list.LocalName == "ol" ? "decimal" : "disc");
            if (style == "none" && HasTypedLabel(item))
            {
                item.SetAttribute(Labelled, "");
            }
            else if (CounterStyle.Format(number, style) is { } counter)
            {
                counterOfLevel[$"%{NestingLevelOf(item)}"] = counter;
                var isHeading = IsNumberedHeading(item);
                var usualLabel = isHeading
                    ? NumberHeading(headingCounters, NestingLevelOf(item), counter)
                    : $"{counter}.";
                var pattern = styles.LabelPatternOf(item) ?? usualLabel;
                var label = CounterPlaceholderPattern()
                    .Replace(pattern, it => counterOfLevel.GetValueOrDefault(it.Value, counter));
                if (label != $"{number}." || list.LocalName == "ul" || isHeading)
                {
                    PrependLabel(item, label);
                }
            }
        }
    }

    /// <summary>
    /// Indents items below those that became paragraphs, and keeps that indentation when they are edited.
    /// </summary>
    public static void IndentNestedItems(IElement body)
    {
        Stack<(int Level, bool IsInText)> above = new();
        foreach (var item in body.QuerySelectorAll("li"))
        {
            var level = NestingLevelOf(item);
            while (above.TryPeek(out var last) && last.Level >= level)
            {
                above.Pop();
            }

            if (HasLabelInText(item))
            {
                item.SetAttribute(Labelled, IndentForDepth(above.TakeWhile(it => it.IsInText).Count()));
            }

            above.Push((level, HasLabelInText(item)));
        }

        foreach (var paragraph in body.QuerySelectorAll("p").Where(it => it.TextContent.StartsWith(EmSpace)))
        {
            paragraph.SetAttribute(Labelled, LeadingIndent(paragraph.TextContent));
        }
    }

    /// <summary>LibreOffice writes the number of a chapter directly before its first word.</summary>
    public static void SeparateNumbersFromHeadings(IElement body)
    {
        foreach (var heading in body.QuerySelectorAll(Headings))
        {
            var number = JoinedNumberPattern().Match(heading.TextContent.TrimStart()).Value;
            var first = heading.Descendants<IText>().FirstOrDefault(it => !string.IsNullOrWhiteSpace(it.Data));
            if (number.Length > 0 && first!.Data.TrimStart().StartsWith(number, StringComparison.Ordinal))
            {
                first.Data = first.Data.TrimStart().Insert(number.Length, " ");
            }
        }
    }

    public static void PrependLabel(IElement item, string label)
    {
        item.SetAttribute(Labelled, "");
        InnermostFirstBlock(item).Prepend(item.Owner!.CreateTextNode($"{label} "));
    }

    /// <summary>LibreOffice writes the heading 2.1 as item 1 of a list within a list.</summary>
    /// <param name="counters">Those of the previous heading, from the outermost. They become this one's.</param>
    private static string NumberHeading(List<string> counters, int level, string counter)
    {
        var outerCount = Math.Max(0, level - 1);
        string[] outer = [.. counters.Concat(Enumerable.Repeat("", outerCount)).Take(outerCount)];
        counters.Clear();
        counters.AddRange([.. outer, counter]);
        var known = counters.FindAll(it => it.Length > 0);
        return known.Count > 1 && char.IsAsciiDigit(counter[0]) ? string.Join('.', known) : $"{counter}.";
    }

    /// <summary>The innermost block that an item begins with.</summary>
    private static IElement InnermostFirstBlock(IElement item)
    {
        var first = item.ChildNodes.FirstOrDefault(it =>
            it is not IComment && !string.IsNullOrWhiteSpace(it.TextContent)
        );
        return first is IElement block && block.Matches($"p, div, {Headings}") ? InnermostFirstBlock(block) : item;
    }

    /// <summary>Some programs name the level of an item, and others nest it.</summary>
    private static int NestingLevelOf(IElement item) =>
        HtmlStyle.ListLevel(item) ?? item.Ancestors<IElement>().Count(it => it.LocalName is "ol" or "ul");

    private static string LeadingIndent(string text) =>
        new(EmSpace, text.Take(MaxIndent).TakeWhile(it => it == EmSpace).Count());

    private static bool HasTypedLabel(IElement item) =>
        TypedLabelPattern().IsMatch(item.TextContent)
        || BareLabelPattern().IsMatch(item.FirstElementChild?.TextContent ?? "");

    [GeneratedRegex(@"^\s*(?:[0-9]{1,4}|\p{L})\s*$")]
    private static partial Regex BareLabelPattern();

    [GeneratedRegex(@"^(?:[0-9]{1,2}\.)+[0-9]{0,2}(?=\p{Lu}\p{L})")]
    private static partial Regex JoinedNumberPattern();

    [GeneratedRegex("%[1-9]")]
    private static partial Regex CounterPlaceholderPattern();

    [GeneratedRegex(@"^\s*(?:§|\(?(?:[0-9]{1,4}|\p{L}|[ivxIVX]{2,6})[.)])")]
    private static partial Regex TypedLabelPattern();
}
