using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Rewrites what programs say with styles as HTML elements: Word's lists are paragraphs with a bullet in an element of
/// its own, and Google Docs puts everything into a bold element of normal weight.
/// </summary>
internal static partial class ClipboardStyle
{
    public static void ConvertStylesToElements(IElement body)
    {
        RemoveHiddenText(body);
        ClassStyles.CopyEmphasisOntoElements(body);
        ListLabels.SeparateNumbersFromHeadings(body);
        ListLabels.WriteLabelsIntoItemText(body);
        ConvertWordParagraphsToLists(body);
        ListLabels.IndentNestedItems(body);
        ConvertQuotations(body);
        foreach (var element in body.QuerySelectorAll("b, strong, span[style]").ToArray())
        {
            var weight = FontWeightPattern()
                .Match(element.GetAttribute("style") ?? "")
                .Groups[1]
                .Value.ToLowerInvariant();
            if (element.LocalName == "span")
            {
                // Both marks, because a text can be bold and italic.
                WrapContentInElementIf(element, "b", weight is "bold" or "600" or "700" or "800" or "900");
                WrapContentInElementIf(element, "i", ItalicPattern().IsMatch(element.GetAttribute("style")!));
            }
            else if (weight is "normal" or "400")
            {
                element.Replace([.. element.ChildNodes]);
            }
        }
    }

    /// <summary>A footnote goes with the text that refers to it.</summary>
    private static void RemoveHiddenText(IElement body)
    {
        var footnoteMarks = PastedFootnotes.FindMarks(body).Where(it => it.TextContent.Length > 0).ToList();
        foreach (var hidden in ClassStyles.FindHiddenByWord(body))
        {
            hidden.Remove();
        }

        PastedFootnotes.RemoveNotesOf(
            footnoteMarks.Where(it => it.Closest("body") is null || it.TextContent.Length == 0),
            body
        );
    }

    /// <summary>Word names the style of a quotation. LibreOffice only draws the bar beside it.</summary>
    private static void ConvertQuotations(IElement body)
    {
        foreach (var paragraph in body.QuerySelectorAll("p").Where(it => it.Closest("blockquote, li") is null))
        {
            var hasBar = QuotationBarPattern().IsMatch(paragraph.GetAttribute("style") ?? "");
            WrapContentInElementIf(paragraph, "blockquote", hasBar || paragraph.ClassList.Contains("MsoQuote"));
        }
    }

    private static void WrapContentInElementIf(IElement element, string name, bool isMarked)
    {
        if (isMarked && !string.IsNullOrWhiteSpace(element.TextContent))
        {
            var mark = element.Owner!.CreateElement(name);
            mark.Append([.. element.ChildNodes]);
            element.AppendChild(mark);
        }
    }

    /// <summary>
    /// Makes lists of Word's paragraphs. Each has its level in its style, and its bullet or number in an element with
    /// the style "Ignore".
    /// </summary>
    private static void ConvertWordParagraphsToLists(IElement body)
    {
        Stack<(IElement List, int Level)> open = new();
        INode? last = null;
        foreach (var paragraph in body.QuerySelectorAll("p[style*='mso-list']").ToArray())
        {
            if (ListLevelPattern().Match(paragraph.GetAttribute("style")!) is not { Success: true } match)
            {
                continue;
            }

            var level = int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture);
            var bullet = FindListLabel(paragraph);
            var label = bullet is null || IsBullet(bullet) ? "" : bullet.TextContent.Trim();
            var number = ItemNumberPattern().Match(label);
            var name = number.Success ? "ol" : "ul";
            bullet?.Remove();
            if (last is null || PreviousNonBlankNode(paragraph) != last)
            {
                open.Clear();
            }

            while (
                open.TryPeek(out var inner)
                && (inner.Level > level || (inner.Level == level && inner.List.LocalName != name))
            )
            {
                open.Pop();
            }

            if (!open.TryPeek(out var outer) || outer.Level < level)
            {
                var list = paragraph.Owner!.CreateElement(name);
                if (outer.List is null)
                {
                    paragraph.Parent!.InsertBefore(list, paragraph);
                    last = list;
                }
                else
                {
                    outer.List.LastElementChild!.AppendChild(list);
                }

                open.Push((list, level));
            }

            var item = paragraph.Owner!.CreateElement("li");
            item.Append([.. paragraph.ChildNodes]);
            if (number.Success)
            {
                item.SetAttribute("value", number.Groups[1].Value);
            }
            else if (label.Length > 0)
            {
                ListLabels.PrependLabel(item, label);
            }

            open.Peek().List.AppendChild(item);
            paragraph.Remove();
        }
    }

    /// <summary>Word breaks long lines, also within a style.</summary>
    public static IElement? FindListLabel(IElement paragraph) =>
        paragraph
            .QuerySelectorAll("[style]")
            .FirstOrDefault(it => ListLabelStylePattern().IsMatch(it.GetAttribute("style")!));

    /// <summary>Many of Word's bullets are letters in a font of symbols.</summary>
    private static bool IsBullet(IElement label)
    {
        if (label.TextContent.Trim() is not [var only])
        {
            return false;
        }

        var styles = label.GetAttribute("style") + label.ParentElement?.GetAttribute("style");
        var canCount = char.IsLetter(only) || char.IsNumber(only);
        return !canCount || only is 'o' or 'Ø' or 'ü' || SymbolFontPattern().IsMatch(styles);
    }

    /// <summary>The node before a paragraph, but for white space.</summary>
    private static INode? PreviousNonBlankNode(IElement paragraph)
    {
        var before = paragraph.PreviousSibling;
        while (before is IComment || (before is IText text && string.IsNullOrWhiteSpace(text.Data)))
        {
            before = before.PreviousSibling;
        }

        return before;
    }

    [GeneratedRegex(@"mso-list:\s*l\d+\s+level(\d)")]
    private static partial Regex ListLevelPattern();

    [GeneratedRegex(@"mso-list:\s*Ignore", RegexOptions.IgnoreCase)]
    private static partial Regex ListLabelStylePattern();

    [GeneratedRegex(@"border-left:[^;]{0,20}solid[^;]{0,20};\s*border-right:\s*none")]
    private static partial Regex QuotationBarPattern();

    [GeneratedRegex("Symbol|Wingdings|Webdings", RegexOptions.IgnoreCase)]
    private static partial Regex SymbolFontPattern();

    [GeneratedRegex(@"^([1-9][0-9]{0,8})\.$")]
    private static partial Regex ItemNumberPattern();

    /// <summary>Not Word's <c>mso-bidi-font-weight</c>, which concerns only scripts such as Arabic.</summary>
    [GeneratedRegex(@"(?<![\w-])font-weight\s*:\s*(\w+)", RegexOptions.IgnoreCase)]
    private static partial Regex FontWeightPattern();

    [GeneratedRegex(@"(?<![\w-])font-style\s*:\s*italic", RegexOptions.IgnoreCase)]
    private static partial Regex ItalicPattern();
}
