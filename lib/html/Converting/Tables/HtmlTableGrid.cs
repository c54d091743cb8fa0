using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace NetworkBackend.Html.Converting.Tables;

/// <summary>A cell with its place in a table.</summary>
/// <param name="EndColumn">Exclusive, like <paramref name="EndRow"/>. Both can lie beyond the table's edge.</param>
internal sealed record PlacedCell(IElement Element, int Column, int EndColumn, int EndRow);

/// <summary>The cells of a table in their rows and columns (HTML, 4.9.12.1).</summary>
/// <param name="Rows">The visible rows. A cell that spans rows is in each of them.</param>
internal sealed record HtmlTableGrid(List<List<PlacedCell>> Rows, int Width)
{
    /// <summary>A table in Word cannot have more.</summary>
    private const int MaxColumns = 63;

    /// <summary>No text has room for more cells, even if they are empty.</summary>
    private const int MaxCells = 100_000;

    private const int MaxSpan = 65_534;

    /// <summary>Null if the table is too large.</summary>
    public static HtmlTableGrid? Of(IHtmlTableElement table)
    {
        List<List<PlacedCell>> rows = [];
        List<PlacedCell> above = [];
        IElement? group = null;
        var width = 0;
        foreach (var (index, row) in table.Rows.Index())
        {
            var placed = PlaceRow(row, index, above.FindAll(it => it.EndRow > index));

            // Browsers end a span with the header, but word processors leave room for it in the next row.
            if (row.ParentElement != group && WidthOf(placed) > above.Select(it => it.EndColumn).LastOrDefault())
            {
                placed = PlaceRow(row, index, spanning: []);
            }

            if (placed is not [] && IsVisible(row))
            {
                rows.Add(placed);
                width = Math.Max(width, WidthOf(placed));
            }

            if (WidthOf(placed) > MaxColumns || rows.Count * width > MaxCells)
            {
                return null;
            }

            above = placed;
            group = row.ParentElement;
        }

        return new(rows, width);
    }

    private static List<PlacedCell> PlaceRow(IHtmlTableRowElement row, int index, List<PlacedCell> spanning)
    {
        List<PlacedCell> placed = [.. spanning];
        var column = 0;
        var cells = row.Cells.Where(it => !HtmlStyle.TakesNoSpace(it) && !IsSpacer(it, "width"));
        foreach (var cell in cells.Take(MaxColumns + 1))
        {
            while (spanning.Find(it => it.Column <= column && column < it.EndColumn) is { } occupant)
            {
                column = occupant.EndColumn;
            }

            var endColumn = column + ReadSpan(cell, "colspan", ifZero: 1);
            placed.Add(new(cell, column, endColumn, index + ReadSpan(cell, "rowspan", ifZero: MaxSpan)));
            column = endColumn;
        }

        return [.. placed.OrderBy(it => it.Column)];
    }

    private static int WidthOf(List<PlacedCell> row) => row is [.., var last] ? last.Column + 1 : 0;

    private static int ReadSpan(IElement cell, string attribute, int ifZero)
    {
        var digits = string.Concat((cell.GetAttribute(attribute) ?? "").Trim().TakeWhile(char.IsAsciiDigit));
        if (!double.TryParse(digits, CultureInfo.InvariantCulture, out var span))
        {
            return 1;
        }

        return span == 0 ? ifZero : (int)Math.Min(span, MaxSpan);
    }

    private static bool IsVisible(IElement row) =>
        !HtmlStyle.IsHidden(row) && !HtmlStyle.IsHidden(row.ParentElement!) && !IsSpacer(row, "height");

    /// <summary>Word and Excel add an empty row or column without size to a table with merged cells.</summary>
    private static bool IsSpacer(IElement element, string size) =>
        element.GetAttribute(size) == "0" && string.IsNullOrWhiteSpace(element.TextContent);
}
