using System.Globalization;
using NetworkBackend.Formats.DocumentWriters.Passages;

namespace NetworkBackend.Formats.DocumentWriters.Markup;

/// <summary>Renders blocks as lines of Markdown.</summary>
internal static class MarkdownBlocks
{
    public static string Render(ImmutableArray<Block> blocks) =>
        string.Concat(RenderLines(blocks, apart: true).Select(it => it + "\n"));

    private static IEnumerable<string> RenderLines(ImmutableArray<Block> blocks, bool apart)
    {
        ItemListBlock? last = null;
        var other = false;
        for (var i = 0; i < blocks.Length; i++)
        {
            // Adjacent lists need different markers, or they would become one list.
            other = blocks[i] is ItemListBlock list && last?.IsOrdered == list.IsOrdered && !other;
            last = blocks[i] as ItemListBlock;
            foreach (var line in RenderLines(blocks[i], other))
            {
                yield return line;
            }

            if (i < blocks.Length - 1 && (apart || NeedsEmptyLineBetween(blocks[i], blocks[i + 1])))
            {
                yield return "";
            }
        }
    }

    /// <summary>True if two blocks need an empty line between them even in a tight list.</summary>
    private static bool NeedsEmptyLineBetween(Block first, Block second) =>
        (first, second) switch
        {
            // An empty list item cannot interrupt a paragraph (CommonMark 5.2).
            (Paragraph, ItemListBlock { Items: [{ IsEmpty: true }, ..] }) => true,
            (TableBlock, _) or (_, TableBlock) => true,
            _ => false,
        };

    private static IEnumerable<string> RenderLines(Block block, bool other) =>
        block switch
        {
            Heading heading => [$"{new string('#', heading.Level)} {MarkdownInlines.RenderOnOneLine(heading.Inlines)}"],
            Paragraph paragraph => MarkdownInlines.RenderLines(paragraph.Inlines),
            Quote quote => RenderLines(quote.Blocks, apart: true).Select(line => line.Length == 0 ? ">" : $"> {line}"),
            ItemListBlock listing => RenderListItems(listing, other),
            CodeBlock codeBlock => RenderCodeBlock(codeBlock.Text),
            TableBlock table => RenderTable(table),
            _ => ["___"],
        };

    private static IEnumerable<string> RenderListItems(ItemListBlock list, bool other) =>
        list.Items.SelectMany(
            (item, index) =>
            {
                var marker = ListItemMarker(list, index, other);
                var lines = RenderLines(item, list.IsLoose)
                    .DefaultIfEmpty("")
                    .Select((line, number) => IndentUnderMarker(line, marker, number == 0));
                return list.IsLoose && index < list.Items.Length - 1 ? lines.Append("") : lines;
            }
        );

    private static string ListItemMarker(ItemListBlock list, int index, bool other)
    {
        if (list.IsOrdered)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{list.StartNumber + index}{(other ? ')' : '.')}");
        }

        return other ? "*" : "-";
    }

    private static string IndentUnderMarker(string line, string marker, bool first)
    {
        if (first)
        {
            return $"{marker} {line}".TrimEnd(' ');
        }

        return line.Length == 0 ? "" : new string(' ', marker.Length + 1) + line;
    }

    private static IEnumerable<string> RenderCodeBlock(string text)
    {
        var fence = new string('`', Math.Max(3, MarkdownInlines.LongestRunOfTicks(text) + 1));
        return [fence, .. text.Split('\n'), fence];
    }

    private static IEnumerable<string> RenderTable(TableBlock table) =>
        [
            RenderTableRow(table.Rows[0].Select(it => table.HasHeader ? RenderCell(table, it) : "")),
            RenderTableRow(table.Rows[0].Select(_ => "---")),
            .. table.BodyRows.Select(row => RenderTableRow(row.Select(it => RenderCell(table, it)))),
        ];

    private static string RenderCell(TableBlock table, ImmutableArray<Inline> cell) =>
        table.AllowsLongCells ? MarkdownInlines.RenderWithBreakTags(cell) : MarkdownInlines.RenderInCell(cell);

    private static string RenderTableRow(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";
}
