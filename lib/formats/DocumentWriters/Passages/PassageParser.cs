using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.DocumentWriters.Passages;

/// <summary>
/// Parses Markdown written by users into blocks, with only the elements that are allowed on any page.
/// </summary>
/// <param name="above">The level of the heading above the text.</param>
/// <param name="anchor">The prefix of the anchors of its headings.</param>
/// <param name="allowsFootnotes">See <see cref="ResponseSection.AllowsFootnotes"/>.</param>
internal sealed class PassageParser(int above, string anchor, bool allowsFootnotes)
{
    private const int MaxHeadingLevel = 6;
    private readonly Stack<int> _levels = new();
    private int _headings;

    public static ImmutableArray<Block> Parse(ResponseSection section, int above, string anchor) =>
        Parse(section.Text, above, anchor, section.AllowsFootnotes);

    public static ImmutableArray<Block> Parse(string markdown, int above, string anchor, bool allowsFootnotes = false)
    {
        var rendered = FootnoteHtml.RenderMarkdown(PlainText.CleanMultilineText(markdown), allowsFootnotes);

        // Rendering decodes references such as &#3;, which can name characters that a document cannot contain.
        var html = PlainText.CleanMultilineText(rendered);
        var body = new HtmlParser().ParseDocument("").Body!;
        return new PassageParser(above, anchor, allowsFootnotes).ConvertNodes(
            new HtmlParser().ParseFragment(html, body)
        );
    }

    /// <summary>Text between block elements becomes paragraphs, so that nothing is lost.</summary>
    private ImmutableArray<Block> ConvertNodes(IEnumerable<INode> nodes)
    {
        List<Block> blocks = [];
        List<INode> line = [];
        foreach (var node in nodes)
        {
            if (node is IElement element && IsBlockElement(element))
            {
                FlushParagraph(line, blocks);
                blocks.AddRange(ConvertBlockElement(element));
            }
            else
            {
                line.Add(node);
            }
        }

        FlushParagraph(line, blocks);
        return [.. blocks];
    }

    private static void FlushParagraph(List<INode> line, List<Block> blocks)
    {
        if (line.Any(it => !string.IsNullOrWhiteSpace(it.TextContent)))
        {
            blocks.Add(new Paragraph(InlineConverter.FromNodes(line)));
        }

        line.Clear();
    }

    private static bool IsBlockElement(IElement element) =>
        element.LocalName
            is "p"
                or "blockquote"
                or "ul"
                or "ol"
                or "pre"
                or "table"
                or "hr"
                or "h1"
                or "h2"
                or "h3"
                or "h4"
                or "h5"
                or "h6"
                or "dl"
                or "dt"
                or "dd";

    private IEnumerable<Block> ConvertBlockElement(IElement element) =>
        element.LocalName switch
        {
            "p" => InlineConverter.FromNodes(element.ChildNodes) is { Length: > 0 } inlines
                ? [new Paragraph(inlines)]
                : [],
            "blockquote" => ConvertNodes(element.ChildNodes) is { Length: > 0 } blocks ? [new Quote(blocks)] : [],
            "ul" => ConvertList(element, 1),
            "ol" => ConvertList(element, int.TryParse(element.GetAttribute("start"), out var start) ? start : 1),
            "pre" => [new CodeBlock(element.TextContent.TrimEnd('\n'))],
            "table" => ConvertTable(element),
            "hr" => [new HorizontalRule()],
            ['h', var level] => ConvertHeading(element, level - '0'),
            _ => ConvertNodes(element.ChildNodes),
        };

    private IEnumerable<Block> ConvertList(IElement list, int start)
    {
        var items = list.Children.Where(it => it.LocalName == "li").ToArray();
        if (items.Length == 0)
        {
            return [];
        }

        var isOrdered = list.LocalName == "ol";
        return
        [
            new ItemListBlock(
                isOrdered,
                start,
                items.Any(IsLooseListItem),
                [.. items.Select(it => ConvertNodes(it.ChildNodes))]
            ),
        ];
    }

    private static bool IsLooseListItem(IElement item) => item.Children.Any(it => it.LocalName == "p");

    private IEnumerable<Block> ConvertTable(IElement table)
    {
        var rows = table
            .QuerySelectorAll("tr")
            .Select(row => row.Children.Select(it => InlineConverter.FromNodes(it.ChildNodes)).ToImmutableArray())
            .Where(it => it.Length > 0)
            .ToArray();
        if (rows.Length == 0)
        {
            return [];
        }

        var columns = rows.Max(it => it.Length);
        var hasHeader = table.QuerySelector("thead, tr:first-child > th") is not null;
        return
        [
            new TableBlock(Caption: null, [.. rows.Select(row => PadRow(row, columns))])
            {
                HasHeader = hasHeader,
                AllowsLongCells = allowsFootnotes,
            },
        ];
    }

    private static ImmutableArray<ImmutableArray<Inline>> PadRow(
        ImmutableArray<ImmutableArray<Inline>> row,
        int columns
    ) => [.. row, .. Enumerable.Repeat(ImmutableArray<Inline>.Empty, columns - row.Length)];

    /// <summary>
    /// Adjusts the heading's level so that it lies below the heading above the text, without skipping a level.
    /// </summary>
    private IEnumerable<Block> ConvertHeading(IElement element, int level)
    {
        if (string.IsNullOrWhiteSpace(element.TextContent))
        {
            yield break;
        }

        while (_levels.TryPeek(out var last) && last >= level)
        {
            _levels.Pop();
        }

        _levels.Push(level);
        _headings++;
        yield return new Heading(
            Math.Min(above + _levels.Count, MaxHeadingLevel),
            $"{anchor}-{_headings}",
            InlineConverter.FromNodes(element.ChildNodes)
        )
        {
            WrittenLevel = level,
        };
    }
}
