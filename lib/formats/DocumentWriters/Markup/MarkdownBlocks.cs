using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports.Markup;

/// <summary>Renders blocks as lines of Markdown.</summary>
internal static class MarkdownBlocks
{
    public static string Of(ImmutableArray<Block> blocks) =>
        string.Concat(Lines(blocks, apart: true).Select(it => it + "\n"));

    private static IEnumerable<string> Lines(ImmutableArray<Block> blocks, bool apart)
    {
        Listing? last = null;
        var other = false;
        for (var i = 0; i < blocks.Length; i++)
        {
            // Adjacent lists need different markers, or they would become one list.
            other = blocks[i] is Listing list && last?.Ordered == list.Ordered && !other;
            last = blocks[i] as Listing;
            foreach (var line in Lines(blocks[i], other))
            {
                yield return line;
            }

            if (i < blocks.Length - 1 && (apart || WouldRunTogether(blocks[i], blocks[i + 1])))
            {
                yield return "";
            }
        }
    }

    /// <summary>True if two blocks need an empty line between them even in a tight list.</summary>
    private static bool WouldRunTogether(Block first, Block second) =>
        (first, second) switch
        {
            // An empty list item cannot interrupt a paragraph (CommonMark 5.2).
            (Paragraph, Listing { Items: [{ IsEmpty: true }, ..] }) => true,
            (Grid, _) or (_, Grid) => true,
            _ => false,
        };

    private static IEnumerable<string> Lines(Block block, bool other) =>
        block switch
        {
            Heading heading => [$"{new string('#', heading.Level)} {MarkdownInlines.OnOneLine(heading.Words)}"],
            Paragraph paragraph => MarkdownInlines.Lines(paragraph.Words),
            Quote quote => Lines(quote.Blocks, apart: true).Select(line => line.Length == 0 ? ">" : $"> {line}"),
            Listing listing => Items(listing, other),
            CodeBlock codeBlock => Fenced(codeBlock.Text),
            Grid grid => Table(grid),
            _ => ["___"],
        };

    private static IEnumerable<string> Items(Listing list, bool other) =>
        list.Items.SelectMany(
            (item, index) =>
            {
                var marker = Marker(list, index, other);
                var lines = Lines(item, list.Loose)
                    .DefaultIfEmpty("")
                    .Select((line, number) => Placed(line, marker, number == 0));
                return list.Loose && index < list.Items.Length - 1 ? lines.Append("") : lines;
            }
        );

    private static string Marker(Listing list, int index, bool other)
    {
        if (list.Ordered)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{list.Start + index}{(other ? ')' : '.')}");
        }

        return other ? "*" : "-";
    }

    private static string Placed(string line, string marker, bool first)
    {
        if (first)
        {
            return $"{marker} {line}".TrimEnd(' ');
        }

        return line.Length == 0 ? "" : new string(' ', marker.Length + 1) + line;
    }

    private static IEnumerable<string> Fenced(string text)
    {
        var fence = new string('`', Math.Max(3, MarkdownInlines.LongestRunOfTicks(text) + 1));
        return [fence, .. text.Split('\n'), fence];
    }

    private static IEnumerable<string> Table(Grid grid) =>
        [
            Row(grid.Rows[0].Select(it => grid.HasHeader ? MarkdownInlines.InACell(it) : "")),
            Row(grid.Rows[0].Select(_ => "---")),
            .. grid.Body.Select(row => Row(row.Select(MarkdownInlines.InACell))),
        ];

    private static string Row(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";
}
