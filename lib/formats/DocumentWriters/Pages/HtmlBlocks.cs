using System.Collections.Immutable;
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
            page.Text("\n");
        }
    }

    private void Write(Block block)
    {
        switch (block)
        {
            case Heading heading:
                Line(
                    string.Create(CultureInfo.InvariantCulture, $"h{heading.Level}"),
                    [("id", heading.Anchor)],
                    heading.Words
                );
                break;
            case Paragraph paragraph:
                Line("p", none, paragraph.Words);
                break;
            case Quote quote:
                page.Open("blockquote", none);
                Write(quote.Blocks);
                page.Close("blockquote");
                break;
            case Listing listing:
                Write(listing);
                break;
            case CodeBlock codeBlock:
                Line("pre", none, [new Code(codeBlock.Text)]);
                break;
            case Grid grid:
                Write(grid);
                break;
            default:
                page.Open("hr", none);
                break;
        }
    }

    private void Write(Listing list)
    {
        var name = list.Ordered ? "ol" : "ul";
        page.Open(
            name,
            list is { Ordered: true, Start: not 1 }
                ? [("start", list.Start.ToString(CultureInfo.InvariantCulture))]
                : none
        );
        page.Text("\n");
        foreach (var item in list.Items)
        {
            page.Open("li", none);
            if (list.Loose)
            {
                Write(item);
            }
            else
            {
                WriteTight(item);
            }

            page.Close("li");
            page.Text("\n");
        }

        page.Close(name);
    }

    private void WriteTight(ImmutableArray<Block> item)
    {
        foreach (var block in item)
        {
            if (block is Paragraph paragraph)
            {
                _words.Write(paragraph.Words);
            }
            else
            {
                Write(block);
            }
        }
    }

    private void Write(Grid grid)
    {
        page.Open("table", none);
        page.Text("\n");
        if (grid.Caption is { } caption)
        {
            Line("caption", none, [new Words(caption)]);
        }

        if (grid.HasHeader)
        {
            page.Open("thead", none);
            Row(grid.Rows[0].Select(it => ("th", "col", it)));
            page.Close("thead");
        }

        if (!grid.Body.IsEmpty)
        {
            page.Open("tbody", none);
            foreach (var row in grid.Body)
            {
                Row(
                    row.Select(
                        (it, column) => grid.Caption is not null && column == 0 ? ("th", "row", it) : ("td", "", it)
                    )
                );
            }

            page.Close("tbody");
        }

        page.Close("table");
    }

    private void Row(IEnumerable<(string Name, string Scope, ImmutableArray<Inline> Words)> cells)
    {
        page.Open("tr", none);
        foreach (var (name, scope, words) in cells)
        {
            Line(words.IsEmpty ? "td" : name, words.IsEmpty || scope.Length == 0 ? none : [("scope", scope)], words);
        }

        page.Close("tr");
        page.Text("\n");
    }

    private void Line(string name, (string Name, string Value)[] attributes, ImmutableArray<Inline> words)
    {
        page.Open(name, attributes);
        _words.Write(words);
        page.Close(name);
    }
}
