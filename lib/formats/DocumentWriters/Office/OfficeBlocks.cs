using System.Collections.Immutable;
using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Shared.Exports.Passages;
using Paragraph = DocumentFormat.OpenXml.Wordprocessing.Paragraph;

namespace NetworkBackend.Shared.Exports.Office;

/// <summary>Renders blocks as styled paragraphs and tables.</summary>
internal sealed class OfficeBlocks(OfficeLists lists, OfficeLinks links)
{
    private readonly OfficeInlines _words = new(links);
    private int _bookmarks;

    public IEnumerable<OpenXmlElement> Of(ImmutableArray<Block> blocks) => Of(blocks, BlockLayout.Outside);

    /// <summary>Only the first block of a list item has its number. If that block cannot have one, an empty paragraph gets it.</summary>
    private IEnumerable<OpenXmlElement> Of(ImmutableArray<Block> blocks, BlockLayout layout)
    {
        var here = layout;
        if (layout.Number is not null && blocks is not [Passages.Paragraph, ..])
        {
            yield return new Paragraph(ParagraphFormatter.Properties(layout, null));
            here = layout with { Number = null };
        }

        foreach (var block in blocks)
        {
            foreach (var element in Of(block, here))
            {
                yield return element;
            }

            here = here with { Number = null };
        }
    }

    private IEnumerable<OpenXmlElement> Of(Block block, BlockLayout layout) =>
        block switch
        {
            Heading heading => [Headed(heading, layout)],
            Passages.Paragraph paragraph =>
            [
                new Paragraph([ParagraphFormatter.Properties(layout, null), .. _words.Of(paragraph.Words)]),
            ],
            Quote quote => Of(quote.Blocks, layout.InQuote()),
            Listing listing => Items(listing, layout),
            CodeBlock codeBlock =>
            [
                new Paragraph([ParagraphFormatter.Properties(layout, "CodeBlock"), .. Lines(codeBlock.Text)]),
            ],
            Grid grid => new OfficeTable(_words).Of(grid, layout),
            _ => [new Paragraph(ParagraphFormatter.Properties(layout, "Rule"))],
        };

    private Paragraph Headed(Heading heading, BlockLayout layout)
    {
        var number = (++_bookmarks).ToString(CultureInfo.InvariantCulture);
        return new([
            ParagraphFormatter.Properties(
                layout with
                {
                    Number = null,
                },
                string.Create(CultureInfo.InvariantCulture, $"Heading{heading.Level - 1}")
            ),
            new BookmarkStart { Id = number, Name = OfficeContents.BookmarkOf(heading) },
            .. _words.Of(heading.Words),
            new BookmarkEnd { Id = number },
        ]);
    }

    private IEnumerable<OpenXmlElement> Items(Listing list, BlockLayout layout)
    {
        var inside = layout.Further(OfficeLists.Step) with
        {
            Depth = layout.Depth + 1,
            Ordered = list.Ordered,
            Tight = !list.Loose,
            Number = lists.Add(list.Ordered, list.Start, Math.Min(layout.Depth, OfficeLists.Deepest)),
        };
        return list.Items.SelectMany(it => Of(it, inside));
    }

    private static IEnumerable<OpenXmlElement> Lines(string text) =>
        text.Split('\n')
            .SelectMany(
                (line, index) =>
                    index == 0
                        ? new OpenXmlElement[] { OfficeParagraphs.Run(line.Replace('\t', ' ')) }
                        : [new Run(new Break()), OfficeParagraphs.Run(line.Replace('\t', ' '))]
            );
}
