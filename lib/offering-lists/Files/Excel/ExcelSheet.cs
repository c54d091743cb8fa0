using System.Xml;
using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Lists.Files.Excel;

/// <summary>
/// Reads the rows of a sheet: without what is hidden, and with a merged cell in each row that it stands beside.
/// </summary>
internal sealed class ExcelSheet(VisibleTable table, SheetLayout layout, ExcelCells values)
{
    /// <summary>The last column stands for all that a list cannot have.</summary>
    private const int Width = VisibleTable.MaxColumns + 1;

    private readonly string[] _cells = new string[Width];

    /// <summary>For each column, the latest merged cell that reaches into it.</summary>
    private readonly (MergedArea Area, string Text)[] _merged = new (MergedArea, string)[Width];
    private int _nextArea;

    public void ReadRowsIntoTable(XmlReader part)
    {
        using var xml = part;
        var number = 0;
        foreach (
            var _ in xml.StepThroughChildren("sheetData")
                .SelectMany(_ => xml.StepThroughChildren("row"))
                .TakeWhile(_ => table.ExceededLimit is null)
        )
        {
            number = xml.NumberAttribute("r") ?? number + 1;
            var isHidden = xml.IsAttributeTrue("hidden") || xml.IsAttributeZero("ht");
            if (ReadCellsAndDetectValues(xml, number, isHidden))
            {
                Add(number, isHidden);
            }
        }
    }

    /// <summary>Returns whether any cell of the row has a value.</summary>
    private bool ReadCellsAndDetectValues(XmlReader xml, int number, bool isRowHidden)
    {
        Array.Fill(_cells, "");
        var column = -1;
        var hasAny = false;
        foreach (var _ in xml.StepThroughChildren("c"))
        {
            column = SheetLayout.ColumnIndexOf(xml.AttributeValue("r")) ?? column + 1;
            var (text, isInvisible) = values.ReadCell(xml, layout.MayOverrideCellBackgrounds);
            if (string.IsNullOrWhiteSpace(text))
            {
                continue;
            }

            if (isInvisible && !isRowHidden)
            {
                table.NoteHiddenTextIn(number);
            }
            else if (column >= VisibleTable.MaxColumns && layout.IsColumnHidden(column))
            {
                table.NoteHiddenColumn(column);
            }
            else if (!isInvisible)
            {
                _cells[Math.Min(column, Width - 1)] = text;
                hasAny = true;
            }
        }

        return hasAny;
    }

    private void Add(int number, bool isHidden)
    {
        BeginMergedAreas(number);
        if (isHidden)
        {
            table.NoteHiddenRow(number, _cells);
            return;
        }

        var seen = new string[Width];
        MergedArea? shownArea = null;
        for (var column = 0; column < Width; column++)
        {
            var (area, text) = _merged[column];
            var isMerged = text is not null && number <= area.Bottom;
            if (column < VisibleTable.MaxColumns && layout.IsColumnHidden(column))
            {
                seen[column] = "";
                if (_cells[column].Length > 0 && !isMerged)
                {
                    table.NoteHiddenColumn(column);
                }
            }
            else if (isMerged)
            {
                // Some programs keep what the covered cells said before they were merged.
                seen[column] = text!.Length > 0 && shownArea == area ? CellMarks.Merged : text;
                shownArea = area;
            }
            else
            {
                seen[column] = _cells[column];
            }
        }

        table.Add(number, seen);
    }

    /// <summary>A merged cell shows the value of its upper left corner, also if that row or column is hidden.</summary>
    private void BeginMergedAreas(int number)
    {
        for (; _nextArea < layout.MergedAreas.Count && layout.MergedAreas[_nextArea].Top <= number; _nextArea++)
        {
            var area = layout.MergedAreas[_nextArea];
            for (var column = area.Left; column <= Math.Min(area.Right, VisibleTable.MaxColumns - 1); column++)
            {
                _merged[column] = (area, area.Top == number ? _cells[area.Left] : "");
            }
        }
    }
}
