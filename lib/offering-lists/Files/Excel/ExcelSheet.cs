using System.Xml;
using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Lists.Files.Excel;

/// <summary>Reads the rows of a sheet: without what is hidden, and with a merged cell in each row that it stands beside.</summary>
internal sealed class ExcelSheet(SeenTable table, SheetLayout layout, ExcelCells values)
{
    /// <summary>The last column stands for all that a list cannot have.</summary>
    private const int Width = SeenTable.MostColumns + 1;

    private readonly string[] cells = new string[Width];

    /// <summary>For each column, the latest merged cell that reaches into it.</summary>
    private readonly (MergedArea Area, string Text)[] merged = new (MergedArea, string)[Width];
    private int nextArea;

    public void Read(XmlReader part)
    {
        using var xml = part;
        var number = 0;
        foreach (
            var _ in xml.Children("sheetData")
                .SelectMany(_ => xml.Children("row"))
                .TakeWhile(_ => table.Exceeded is null)
        )
        {
            number = xml.Number("r") ?? number + 1;
            var isHidden = xml.Flag("hidden") || xml.IsZero("ht");
            if (ReadCells(xml, number, isHidden))
            {
                Add(number, isHidden);
            }
        }
    }

    /// <summary>Returns whether any cell of the row has a value.</summary>
    private bool ReadCells(XmlReader xml, int number, bool isRowHidden)
    {
        Array.Fill(cells, "");
        var column = -1;
        var hasAny = false;
        foreach (var _ in xml.Children("c"))
        {
            column = SheetLayout.ColumnOf(xml.Attribute("r")) ?? column + 1;
            var (text, isInvisible) = values.Read(xml, layout.HasOtherColours);
            if (string.IsNullOrWhiteSpace(text))
            {
                continue;
            }

            if (isInvisible && !isRowHidden)
            {
                table.HideTextIn(number);
            }
            else if (column >= SeenTable.MostColumns && layout.Hides(column))
            {
                table.HideColumn(column);
            }
            else if (!isInvisible)
            {
                cells[Math.Min(column, Width - 1)] = text;
                hasAny = true;
            }
        }

        return hasAny;
    }

    private void Add(int number, bool isHidden)
    {
        BeginAreas(number);
        if (isHidden)
        {
            table.HideRow(number, cells);
            return;
        }

        var seen = new string[Width];
        MergedArea? shown = null;
        for (var column = 0; column < Width; column++)
        {
            var (area, text) = merged[column];
            var isMerged = text is not null && number <= area.Bottom;
            if (column < SeenTable.MostColumns && layout.Hides(column))
            {
                seen[column] = "";
                if (cells[column].Length > 0 && !isMerged)
                {
                    table.HideColumn(column);
                }
            }
            else if (isMerged)
            {
                // Some programs keep what the covered cells said before they were merged.
                seen[column] = text!.Length > 0 && shown == area ? CellMarks.Merged : text;
                shown = area;
            }
            else
            {
                seen[column] = cells[column];
            }
        }

        table.Add(number, seen);
    }

    /// <summary>A merged cell shows the value of its upper left corner, also if that row or column is hidden.</summary>
    private void BeginAreas(int number)
    {
        for (; nextArea < layout.Merged.Count && layout.Merged[nextArea].Top <= number; nextArea++)
        {
            var area = layout.Merged[nextArea];
            for (var column = area.Left; column <= Math.Min(area.Right, SeenTable.MostColumns - 1); column++)
            {
                merged[column] = (area, area.Top == number ? cells[area.Left] : "");
            }
        }
    }
}
