using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters.Passages;
using Paragraph = DocumentFormat.OpenXml.Wordprocessing.Paragraph;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>Renders blocks as styled paragraphs and tables.</summary>
internal sealed class OfficeBlocks(OfficeLists lists, OfficeLinks links, OfficeFootnotes footnotes)
{
    private readonly OfficeInlines _inlines = new(links, footnotes);
    private int _bookmarks;

    public IEnumerable<OpenXmlElement> Render(ImmutableArray<Block> blocks) => Render(blocks, BlockNesting.TopLevel);

    /// <summary>
    /// Only the first block of a list item has its number. If that block cannot have one, an empty paragraph gets it.
    /// </summary>
    private IEnumerable<OpenXmlElement> Render(ImmutableArray<Block> blocks, BlockNesting nesting)
    {
        var here = nesting;
        if (nesting.ListNumberingId is not null && blocks is not [Passages.Paragraph, ..])
        {
            yield return new Paragraph(ParagraphFormatter.PropertiesFor(nesting, null));
            here = nesting with { ListNumberingId = null };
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

    private IEnumerable<OpenXmlElement> Render(Block block, BlockNesting nesting) =>
        block switch
        {
            Heading heading => [RenderHeading(heading, nesting)],
            Passages.Paragraph paragraph =>
            [
                new Paragraph([ParagraphFormatter.PropertiesFor(nesting, null), .. _inlines.Render(paragraph.Inlines)]),
            ],
            Quote quote => Render(quote.Blocks, nesting.InQuote()),
            ItemListBlock listing => RenderListItems(listing, nesting),
            CodeBlock codeBlock =>
            [
                new Paragraph([
                    ParagraphFormatter.PropertiesFor(nesting, "CodeBlock"),
                    .. RenderCodeLines(codeBlock.Text),
                ]),
            ],
            TableBlock table => new OfficeTable(_inlines).RenderWithSpacerParagraph(table, nesting),
            _ => [new Paragraph(ParagraphFormatter.PropertiesFor(nesting, "Rule"))],
        };

    private Paragraph RenderHeading(Heading heading, BlockNesting nesting)
    {
        var number = (++_bookmarks).ToString(CultureInfo.InvariantCulture);
        return new([
            ParagraphFormatter.PropertiesFor(
                nesting with
                {
                    ListNumberingId = null,
                },
                string.Create(CultureInfo.InvariantCulture, $"Heading{heading.Level - 1}")
            ),
            new BookmarkStart { Id = number, Name = OfficeContents.BookmarkNameOf(heading) },
            .. _inlines.Render(heading.Inlines),
            new BookmarkEnd { Id = number },
        ]);
    }

    private IEnumerable<OpenXmlElement> RenderListItems(ItemListBlock list, BlockNesting nesting)
    {
        var inside = nesting.IndentedBy(OfficeLists.Step) with
        {
            ListDepth = nesting.ListDepth + 1,
            IsOrdered = list.IsOrdered,
            IsTight = !list.IsLoose,
            ListNumberingId = lists.Add(
                list.IsOrdered,
                list.StartNumber,
                Math.Min(nesting.ListDepth, OfficeLists.MaxLevel)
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
