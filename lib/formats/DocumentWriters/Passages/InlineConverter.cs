using AngleSharp.Dom;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Formats.DocumentWriters.Passages;

/// <summary>Converts HTML nodes to inline content.</summary>
internal static class InlineConverter
{
    public static ImmutableArray<Inline> FromNodes(IEnumerable<INode> nodes) =>
        TrimBlankEnds([.. nodes.SelectMany(InlinesOf)]);

    private static IEnumerable<Inline> InlinesOf(INode node) =>
        node switch
        {
            IText { PreviousSibling: IElement { LocalName: "br" } } text => TextIfNotEmpty(
                text.Data.TrimStart(' ', '\t', '\n')
            ),
            IText text => TextIfNotEmpty(text.Data),
            IElement { LocalName: "br" } => [new LineBreak()],
            IElement element when FootnoteHtml.IsFootnote(element) =>
            [
                new FootnoteInline(FromNodes(element.ChildNodes)),
            ],
            IElement { LocalName: "code" } element => SingleLineOrNull(element.TextContent) is { } text
                ? [new Code(text)]
                : [],
            IElement { LocalName: "a" } element when element.GetAttribute("href") is { } address => ConvertLink(
                address,
                element
            ),
            IElement element when EmphasisOfTag(element.LocalName) is { } emphasis => ConvertEmphasis(
                emphasis,
                element
            ),
            IElement element => element.ChildNodes.SelectMany(InlinesOf),
            _ => [],
        };

    private static IEnumerable<Inline> TextIfNotEmpty(string text) => text.Length > 0 ? [new TextInline(text)] : [];

    /// <summary>A link without text shows its URL.</summary>
    private static IEnumerable<Inline> ConvertLink(string address, IElement element) =>
        string.IsNullOrWhiteSpace(element.TextContent)
            ? [new Link(address, [new TextInline(address)])]
            : [new Link(address, FromNodes(element.ChildNodes))];

    private static IEnumerable<Inline> ConvertEmphasis(EmphasisKind emphasis, IElement element)
    {
        ImmutableArray<Inline> inlines = [.. element.ChildNodes.SelectMany(InlinesOf)];
        return inlines.Length > 0 ? [new EmphasisedInline(emphasis, inlines)] : [];
    }

    private static string? SingleLineOrNull(string text) => text.Length == 0 ? null : text.Replace('\n', ' ');

    private static EmphasisKind? EmphasisOfTag(string name) =>
        name switch
        {
            "em" or "i" => EmphasisKind.Emphasis,
            "strong" or "b" => EmphasisKind.Strong,
            "del" or "s" => EmphasisKind.Deleted,
            "ins" => EmphasisKind.Inserted,
            "mark" => EmphasisKind.Highlighted,
            "sub" => EmphasisKind.Subscript,
            "sup" => EmphasisKind.Superscript,
            _ => null,
        };

    /// <summary>Removes invisible content from both ends.</summary>
    public static ImmutableArray<Inline> TrimBlankEnds(ImmutableArray<Inline> line)
    {
        while (line is [var first, ..] && IsBlank(first))
        {
            line = line.RemoveAt(0);
        }

        while (line is [.., var last] && IsBlank(last))
        {
            line = line.RemoveAt(line.Length - 1);
        }

        if (line is [TextInline begin, ..])
        {
            line = line.SetItem(0, new TextInline(begin.Text.TrimStart(' ', '\t', '\n')));
        }

        return line is [.., TextInline end]
            ? line.SetItem(line.Length - 1, new TextInline(end.Text.TrimEnd(' ', '\t', '\n')))
            : line;
    }

    private static bool IsBlank(Inline inline) =>
        inline is LineBreak || (inline is TextInline text && text.Text.Trim(' ', '\t', '\n', '\u00A0').Length == 0);
}
