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

    public IEnumerable<OpenXmlElement> Render(ImmutableArray<Block> blocks) => Render(blocks, BlockNesting.TopLevel);

    /// <summary>
    /// Only the first block of a list item has its number. If that block cannot have one, an empty paragraph gets it.
    /// </summary>
    private IEnumerable<OpenXmlElement> Render(ImmutableArray<Block> blocks, BlockNesting layout)
    {
        var here = layout;
        if (layout.ListNumberingId is not null && blocks is not [Passages.Paragraph, ..])
        {
            yield return new Paragraph(ParagraphFormatter.PropertiesFor(layout, null));
            here = layout with { ListNumberingId = null };
        }

        foreach (var block in blocks)
        {
            foreach (var element in Render(block, here))
            {
                yield return element;
            }

            here = here with { ListNumberingId = null };
        }
    }

    private IEnumerable<OpenXmlElement> Render(Block block, BlockNesting layout) =>
        block switch
        {
            Heading heading => [RenderHeading(heading, layout)],
            Passages.Paragraph paragraph =>
            [
                new Paragraph([ParagraphFormatter.PropertiesFor(layout, null), .. _words.Render(paragraph.Inlines)]),
            ],
            Quote quote => Render(quote.Blocks, layout.InQuote()),
            ItemListBlock listing => RenderListItems(listing, layout),
            CodeBlock codeBlock =>
            [
                new Paragraph([
                    ParagraphFormatter.PropertiesFor(layout, "CodeBlock"),
                    .. RenderCodeLines(codeBlock.Text),
                ]),
            ],
            TableBlock grid => new OfficeTable(_words).RenderWithSpacerParagraph(grid, layout),
            _ => [new Paragraph(ParagraphFormatter.PropertiesFor(layout, "Rule"))],
        };

    private Paragraph RenderHeading(Heading heading, BlockNesting layout)
    {
        var number = (++_bookmarks).ToString(CultureInfo.InvariantCulture);
        return new([
            ParagraphFormatter.PropertiesFor(
                layout with
                {
                    ListNumberingId = null,
                },
                string.Create(CultureInfo.InvariantCulture, $"Heading{heading.Level - 1}")
            ),
            new BookmarkStart { Id = number, Name = OfficeContents.BookmarkNameOf(heading) },
            .. _words.Render(heading.Inlines),
            new BookmarkEnd { Id = number },
        ]);
    }

    private IEnumerable<OpenXmlElement> RenderListItems(ItemListBlock list, BlockNesting layout)
    {
        var inside = layout.IndentedBy(OfficeLists.Step) with
        {
            ListDepth = layout.ListDepth + 1,
            IsOrdered = list.IsOrdered,
            IsTight = !list.IsLoose,
            ListNumberingId = lists.Add(
                list.IsOrdered,
                list.StartNumber,
                Math.Min(layout.ListDepth, OfficeLists.Deepest)
            ),
        };
        return list.Items.SelectMany(it => Render(it, inside));
    }

    private static IEnumerable<OpenXmlElement> RenderCodeLines(string text) =>
        text.Split('\n')
            .SelectMany(
                (line, index) =>
                    index == 0
                        ? new OpenXmlElement[] { OfficeParagraphs.CreateRun(line.Replace('\t', ' ')) }
                        : [new Run(new Break()), OfficeParagraphs.CreateRun(line.Replace('\t', ' '))]
            );
}
