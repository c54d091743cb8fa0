using System.Globalization;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Html;

namespace NetworkBackend.Formats.DocumentWriters.Pages;

/// <summary>Renders blocks as HTML.</summary>
internal sealed class HtmlBlocks(SanitizedHtmlWriter writer)
{
    private static readonly (string Name, string Value)[] none = [];
    private readonly HtmlInlines _inlines = new(writer);

    public void Write(ImmutableArray<Block> blocks)
    {
        foreach (var block in blocks)
        {
            Write(block);
            writer.WriteText("\n");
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
                writer.OpenElement("blockquote", none);
                Write(quote.Blocks);
                writer.CloseElement("blockquote");
                break;
            case ItemListBlock listing:
                Write(listing);
                break;
            case CodeBlock codeBlock:
                WriteElement("pre", none, [new Code(codeBlock.Text)]);
                break;
            case TableBlock table:
                Write(table);
                break;
            default:
                writer.OpenElement("hr", none);
                break;
        }
    }

    private void Write(ItemListBlock list)
    {
        var name = list.IsOrdered ? "ol" : "ul";
        writer.OpenElement(
            name,
            list is { IsOrdered: true, StartNumber: not 1 }
                ? [("start", list.StartNumber.ToString(CultureInfo.InvariantCulture))]
                : none
        );
        writer.WriteText("\n");
        foreach (var item in list.Items)
        {
            writer.OpenElement("li", none);
            if (list.IsLoose)
            {
                Write(item);
            }
            else
            {
                WriteTightListItem(item);
            }

            writer.CloseElement("li");
            writer.WriteText("\n");
        }

        writer.CloseElement(name);
    }

    private void WriteTightListItem(ImmutableArray<Block> item)
    {
        foreach (var block in item)
        {
            if (block is Paragraph paragraph)
            {
                _inlines.Write(paragraph.Inlines);
            }
            else
            {
                Write(block);
            }
        }
    }

    private void Write(TableBlock table)
    {
        writer.OpenElement("table", none);
        writer.WriteText("\n");
        if (table.Caption is { } caption)
        {
            WriteElement("caption", none, [new TextInline(caption)]);
        }

        if (table.HasHeader)
        {
            writer.OpenElement("thead", none);
            WriteTableRow(table.Rows[0].Select(it => ("th", "col", it)));
            writer.CloseElement("thead");
        }

        if (!table.BodyRows.IsEmpty)
        {
            writer.OpenElement("tbody", none);
            foreach (var row in table.BodyRows)
            {
                WriteTableRow(
                    row.Select(
                        (it, column) => table.Caption is not null && column == 0 ? ("th", "row", it) : ("td", "", it)
                    )
                );
            }

            writer.CloseElement("tbody");
        }

        writer.CloseElement("table");
    }

    private void WriteTableRow(IEnumerable<(string Name, string Scope, ImmutableArray<Inline> Words)> cells)
    {
        writer.OpenElement("tr", none);
        foreach (var (name, scope, inlines) in cells)
        {
            WriteElement(
                inlines.IsEmpty ? "td" : name,
                inlines.IsEmpty || scope.Length == 0 ? none : [("scope", scope)],
                inlines
            );
        }

        writer.CloseElement("tr");
        writer.WriteText("\n");
    }

    private void WriteElement(string name, (string Name, string Value)[] attributes, ImmutableArray<Inline> inlines)
    {
        writer.OpenElement(name, attributes);
        _inlines.Write(inlines);
        writer.CloseElement(name);
    }
}
