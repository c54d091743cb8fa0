using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Lists.Files.Word;

/// <summary>A cell of a table in Word.</summary>
/// <param name="Text">What it says; for a cell that goes on from the row above, what that one says.</param>
/// <param name="StartColumn">Its first column in the table's grid, from 0.</param>
/// <param name="EndColumn">The column after its last one.</param>
internal readonly record struct WordCell(string Text, int StartColumn, int EndColumn);

/// <summary>
/// Finds the columns that the author of a table sees. Word's grid has more of them as soon as somebody has dragged the
/// border of one cell, so the row with the most cells says which there are.
/// </summary>
internal sealed class WordGrid(WordCell[] widest)
{
    public string[] TextsByColumn(WordCell[] row)
    {
        if (row.Length == widest.Length)
        {
            return [.. row.Select(it => it.Text)];
        }

        var cells = widest
            .Select(column =>
                row.Where(it => OverlapWidth(it, column) > 0)
                    .DefaultIfEmpty(new WordCell("", 0, 0))
                    .MaxBy(it => OverlapWidth(it, column))
            )
            .ToArray();
        var texts = cells.Select(
            (cell, column) =>
                column > 0 && cell == cells[column - 1] && cell.Text.Length > 0 ? CellMarks.Merged : cell.Text
        );

        // A cell under no column is not lost: the preview says that it stands outside them.
        return [.. texts, .. row.Except(cells).Select(it => it.Text)];
    }

    private static int OverlapWidth(WordCell cell, WordCell column) =>
        Math.Min(cell.EndColumn, column.EndColumn) - Math.Max(cell.StartColumn, column.StartColumn);
}
