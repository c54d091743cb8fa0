using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Markdig;

namespace NetworkBackend.Tests.Texts;

/// <summary>Reads documents as people do, with the numbers that a browser or a word processor gives to items.</summary>
internal static partial class ShownWords
{
    /// <summary>Words, numbers and the signs that change what is said.</summary>
    public static string[] Of(string text) => [.. Words().Matches(text).Select(it => it.Value)];

    public static string OfHtml(string html) =>
        Text(new HtmlParser().ParseDocument($"<!doctype html><body>{html}").Body!);

    /// <summary>As any program shows it that knows CommonMark and tables.</summary>
    public static string OfMarkdown(string markdown) =>
        OfHtml(Markdown.ToHtml(markdown, new MarkdownPipelineBuilder().UsePipeTables().Build()));

    public static string OfOffice(byte[] file)
    {
        using var document = WordprocessingDocument.Open(new MemoryStream(file), false);
        var numbering = document.MainDocumentPart!.NumberingDefinitionsPart!.Numbering!;
        Dictionary<(int List, int Level), int> next = [];
        return string.Join(
            '\n',
            document
                .MainDocumentPart.Document!.Body!.Descendants<Paragraph>()
                .Select(it => $"{Number(it, numbering, next)}{string.Concat(it.Descendants().Select(Text))}")
        );
    }

    private static string Text(INode node) =>
        node switch
        {
            IText text => text.Data,
            IElement { LocalName: "li", ParentElement.LocalName: "ol" } item =>
                $"\n{int.Parse(item.ParentElement!.GetAttribute("start") ?? "1", CultureInfo.InvariantCulture) + item.ParentElement.Children.Index(item)} {Inside(item)}\n",
            IElement
            {
                LocalName: "br"
                    or "p"
                    or "li"
                    or "td"
                    or "th"
                    or "pre"
                    or "hr"
                    or "blockquote"
                    or "h1"
                    or "h2"
                    or "h3"
                    or "h4"
                    or "h5"
                    or "h6"
            } block => $"\n{Inside(block)}\n",
            _ => Inside(node),
        };

    private static string Inside(INode node) => string.Concat(node.ChildNodes.Select(Text));

    private static string Text(OpenXmlElement element) =>
        element switch
        {
            Text text => text.Text,
            Break => "\n",
            _ => "",
        };

    private static string Number(Paragraph paragraph, Numbering numbering, Dictionary<(int List, int Level), int> next)
    {
        if (paragraph.ParagraphProperties?.NumberingProperties is not { NumberingId.Val.Value: var list } properties)
        {
            return "";
        }

        var level = properties.NumberingLevelReference?.Val?.Value ?? 0;
        var instance = numbering.Elements<NumberingInstance>().Single(it => it.NumberID!.Value == list);
        var kind = numbering
            .Elements<AbstractNum>()
            .Single(it => it.AbstractNumberId!.Value == instance.AbstractNumId!.Val!.Value)
            .Elements<Level>()
            .Single(it => it.LevelIndex!.Value == level);
        var start = instance
            .Elements<LevelOverride>()
            .SingleOrDefault(it => it.LevelIndex!.Value == level)
            ?.StartOverrideNumberingValue?.Val?.Value
            ?? 1;
        var number = next[(list, level)] = next.TryGetValue((list, level), out var last) ? last + 1 : start;
        return kind.NumberingFormat!.Val!.Value == NumberFormatValues.Bullet
            ? ""
            : string.Create(CultureInfo.InvariantCulture, $"{number} ");
    }

    private static int Index(this IHtmlCollection<IElement> items, IElement item) =>
        items.TakeWhile(it => it != item).Count();

    [GeneratedRegex(@"[\p{L}\p{Nd}]+|[~<>+–@%]")]
    private static partial Regex Words();
}
