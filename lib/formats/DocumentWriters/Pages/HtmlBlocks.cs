using System.Globalization;
using NetworkBackend.Html;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports.Pages;

/// <summary>Renders blocks as HTML.</summary>
internal sealed class HtmlBlocks(SanitizedHtmlWriter page)
{
    private static readonly (string Name, string Value)[] none = [];
    private readonly HtmlInlines _words = new(page);

    public void Write(ImmutableArray<Block> blocks)
    {
        foreach (var block in blocks)
        {
            Write(block);
            page.WriteText("\n");
        }
    }

    private void Write(Block block)
    {
        switch (block)
        {
            case Heading heading:
                WriteElement(
                    string.Create(CultureInfo.InvariantCulture, $"h{heading.Level}"),
                    [("id", heading.Anchor)],
                    heading.Inlines
                );
                break;
            case Paragraph paragraph:
                WriteElement("p", none, paragraph.Inlines);
                break;
            case Quote quote:
                page.OpenElement("blockquote", none);
                Write(quote.Blocks);
                page.CloseElement("blockquote");
                break;
            case ItemListBlock listing:
                Write(listing);
                break;
            case CodeBlock codeBlock:
                WriteElement("pre", none, [new Code(codeBlock.Text)]);
                break;
            case TableBlock grid:
                Write(grid);
                break;
            default:
                page.OpenElement("hr", none);
                break;
        }
    }

    private void Write(ItemListBlock list)
    {
        var name = list.IsOrdered ? "ol" : "ul";
        page.OpenElement(
            name,
            list is { IsOrdered: true, StartNumber: not 1 }
                ? [("start", list.StartNumber.ToString(CultureInfo.InvariantCulture))]
                : none
        );
        page.WriteText("\n");
        foreach (var item in list.Items)
        {
            page.OpenElement("li", none);
            if (list.IsLoose)
            {
                Write(item);
            }
            else
            {
                WriteTightListItem(item);
            }

            page.CloseElement("li");
            page.WriteText("\n");
        }

        page.CloseElement(name);
    }

    private void WriteTightListItem(ImmutableArray<Block> item)
    {
        foreach (var block in item)
        {
            if (block is Paragraph paragraph)
            {
                _words.Write(paragraph.Inlines);
            }
            else
            {
                Write(block);
            }
        }
    }

    private void Write(TableBlock grid)
    {
        page.OpenElement("table", none);
        page.WriteText("\n");
        if (grid.Caption is { } caption)
        {
            WriteElement("caption", none, [new TextInline(caption)]);
        }

        if (grid.HasHeader)
        {
            page.OpenElement("thead", none);
            WriteTableRow(grid.Rows[0].Select(it => ("th", "col", it)));
            page.CloseElement("thead");
        }

        if (!grid.BodyRows.IsEmpty)
        {
            page.OpenElement("tbody", none);
            foreach (var row in grid.BodyRows)
            {
                WriteTableRow(
                    row.Select(
                        (it, column) => grid.Caption is not null && column == 0 ? ("th", "row", it) : ("td", "", it)
                    )
                );
            }

            page.CloseElement("tbody");
        }

        page.CloseElement("table");
    }

    private void WriteTableRow(IEnumerable<(string Name, string Scope, ImmutableArray<Inline> Words)> cells)
    {
        page.OpenElement("tr", none);
        foreach (var (name, scope, words) in cells)
        {
            WriteElement(
                words.IsEmpty ? "td" : name,
                words.IsEmpty || scope.Length == 0 ? none : [("scope", scope)],
                words
            );
        }

        page.CloseElement("tr");
        page.WriteText("\n");
    }

    private void WriteElement(string name, (string Name, string Value)[] attributes, ImmutableArray<Inline> words)
    {
        page.OpenElement(name, attributes);
        _words.Write(words);
        page.CloseElement(name);
    }
}
