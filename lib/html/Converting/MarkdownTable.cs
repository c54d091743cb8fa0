using AngleSharp.Dom;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Converts tables with data, such as a programme. Tables for the layout of a page are not converted.
/// </summary>
internal static class MarkdownTable
{
    private const int MaxRows = 200;
    private const int MaxColumns = 12;

    /// <summary>In characters. A table with a longer cell is a layout.</summary>
    private const int MaxCellLength = 300;

    /// <summary>The table as Markdown, and as plain text with one line for each row; null for a layout.</summary>
    public static TextBlock? ConvertDataTable(IElement table, Uri? baseUrl)
    {
        if (table.QuerySelector("table, ul, ol, blockquote, h1, h2, h3, h4, h5, h6, img, pre") is not null)
        {
            return null;
        }

        IElement[][] rows =
        [
            .. table
                .QuerySelectorAll("tr")
                .Where(it => !HtmlStyle.IsHidden(it))
                .Take(MaxRows + 1)
                .Select(it => it.Children.Where(cell => cell.LocalName is "td" or "th").ToArray())
                .Where(it => it.Length > 0),
        ];
        var columns = rows.Select(it => it.Length).DefaultIfEmpty().Max();
        if (
            rows.Length is < 2 or > MaxRows
            || columns is < 2 or > MaxColumns
            || rows.Any(it => it.Any(cell => cell.TextContent.Length > MaxCellLength))
        )
        {
            return null;
        }

        TextBlock[][] cells = [.. rows.Select(row => row.Select(it => ConvertCell(it, baseUrl)).ToArray())];
        var heads = IsHeaderRow(rows[0]);
        var caption = table.QuerySelector("caption") is { } named ? ConvertCell(named, baseUrl) : null;
        string[] lines =
        [
            .. caption is { Plain.Length: > 0 } ? new[] { caption.Markdown, "" } : [],
            FormatRow(heads ? cells[0] : [], columns),
            $"|{string.Concat(Enumerable.Repeat("---|", columns))}",
            .. cells.Skip(heads ? 1 : 0).Select(it => FormatRow(it, columns)),
        ];
        var plain = cells
            .Select(row => string.Join(' ', row.Select(it => it.Plain)).Trim())
            .Prepend(caption?.Plain ?? "")
            .Where(it => it.Length > 0);
        return plain.Any() ? new(string.Join('\n', lines), string.Join('\n', plain)) : null;
    }

    private static bool IsHeaderRow(IElement[] row) =>
        row.All(it =>
            it.LocalName == "th" || it.ParentElement?.ParentElement?.LocalName == "thead" || HasOnlyBoldText(it)
        );

    /// <summary>Word puts paragraphs around the bold text, and the corner of a table is often empty.</summary>
    private static bool HasOnlyBoldText(INode node) =>
        node switch
        {
            IText text => string.IsNullOrWhiteSpace(text.Data),
            IElement { LocalName: "b" or "strong" } => true,
            _ => node.ChildNodes.All(HasOnlyBoldText),
        };

    private static TextBlock ConvertCell(IElement cell, Uri? baseUrl)
    {
        HtmlToMarkdownConverter converter = new(baseUrl);
        converter.AppendBlocksFrom(cell);
        return new(
            string.Join(' ', converter.Blocks.Select(it => it.Markdown.Replace("\\\n", " ", StringComparison.Ordinal))),
            string.Join(' ', converter.Blocks.Select(it => it.Plain.Replace('\n', ' ')))
        );
    }

    private static string FormatRow(TextBlock[] cells, int columns) =>
        $"|{string.Concat(Enumerable.Range(0, columns).Select(i => i < cells.Length && cells[i].Markdown.Length > 0 ? $" {cells[i].Markdown} |" : " |"))}";
}
