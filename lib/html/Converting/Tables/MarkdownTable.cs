using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Html.Converting.Tables;

/// <summary>Converts one table. Markdown has no merged cells, so they are repeated downwards and empty sideways.</summary>
/// <param name="convertCell">Converts an element to one line of Markdown.</param>
internal sealed class MarkdownTable(HtmlConversion conversion, Func<IElement, TextBlock> convertCell)
{
    private static readonly TextBlock emptyCell = new("", "");

    private readonly HashSet<IElement> _written = [];
    private readonly Dictionary<IElement, TextBlock> _repetitions = [];

    /// <summary>The table as Markdown, and as plain text with one line for each row; null if it is too large.</summary>
    /// <param name="isNested">True within a cell or a footnote, where each row becomes a line.</param>
    public TextBlock? Convert(IHtmlTableElement table, bool isNested)
    {
        if (HtmlTableGrid.Of(table) is not { } grid)
        {
            return null;
        }

        var rows = grid.Rows.ConvertAll(it => ConvertRow(it, grid.Width));
        if (rows is [])
        {
            return emptyCell;
        }

        if (!conversion.TryReserveTable(rows.Sum(row => row.Sum(it => (long)it.Markdown.Length + " | ".Length))))
        {
            return null;
        }

        var lines = isNested ? rows.Select(FormatAsLine) : FormatRows(rows, IsHeaderRow(grid.Rows[0]));
        var markdown = string.Join('\n', lines);
        var plain = rows.Select(row => string.Join(' ', row.Select(it => it.Plain)).Trim()).Where(it => it.Length > 0);
        return HtmlSanitizer.CanRenderTables(markdown) ? new(markdown, string.Join('\n', plain)) : null;
    }

    private TextBlock[] ConvertRow(List<PlacedCell> cells, int width)
    {
        var row = Enumerable.Repeat(emptyCell, width).ToArray();
        foreach (var cell in cells)
        {
            row[cell.Column] = _written.Add(cell.Element)
                ? ConvertCell(cell.Element)
                : RepeatSpanningCell(cell.Element);
            if (Math.Min(cell.EndColumn, width) > cell.Column + 1 && row[cell.Column] != emptyCell)
            {
                conversion.Losses.Add(ConversionLoss.SplitCell);
            }
        }

        return row;
    }

    private TextBlock ConvertCell(IElement cell)
    {
        var converted = convertCell(cell);
        _repetitions[cell] = converted.WithoutFootnotes();

        // Marks that stay text are not repeated either. Converting tables in tables twice would take exponential time.
        var marks = cell.HasAttribute("rowspan") ? PastedFootnotes.FindMarks(cell) : [];
        if (marks.Length > 0 && converted == _repetitions[cell] && cell.QuerySelector("table") is null)
        {
            Array.ForEach(marks, it => it.Remove());
            _repetitions[cell] = convertCell(cell);
        }

        return converted;
    }

    private TextBlock RepeatSpanningCell(IElement cell)
    {
        if (_repetitions[cell] != emptyCell)
        {
            conversion.Losses.Add(ConversionLoss.RepeatedCell);
        }

        return _repetitions[cell];
    }

    private static bool IsHeaderRow(List<PlacedCell> row) =>
        row.Select(it => it.Element)
            .All(it =>
                it.LocalName == "th" || it.ParentElement?.ParentElement?.LocalName == "thead" || HasOnlyBoldText(it)
            );

    /// <summary>Word puts paragraphs around the bold text, and the corner of a table is often empty.</summary>
    private static bool HasOnlyBoldText(INode node) =>
        node switch
        {
            IText text => string.IsNullOrWhiteSpace(text.Data),
            IElement element when element.LocalName is "b" or "strong" || FootnoteHtml.IsFootnote(element) => true,
            _ => node.ChildNodes.All(HasOnlyBoldText),
        };

    private static IEnumerable<string> FormatRows(List<TextBlock[]> rows, bool hasHeader) =>
        [
            FormatRow(hasHeader ? rows[0] : rows[0].Select(_ => emptyCell)),
            $"|{string.Concat(rows[0].Select(_ => "---|"))}",
            .. rows.Skip(hasHeader ? 1 : 0).Select(FormatRow),
        ];

    private static string FormatRow(IEnumerable<TextBlock> cells) =>
        $"|{string.Concat(cells.Select(it => it.Markdown.Length > 0 ? $" {it.Markdown} |" : " |"))}";

    private static string FormatAsLine(TextBlock[] cells) => string.Join(@" \| ", cells.Select(it => it.Markdown));
}
