using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters.Passages;
using Paragraph = DocumentFormat.OpenXml.Wordprocessing.Paragraph;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>Renders a table. Its header repeats on each page, and short rows do not break across pages.</summary>
internal sealed class OfficeTable(OfficeInlines inlines)
{
    /// <summary>The width between the margins, in twentieths of a point.</summary>
    private const int TextWidth = 9072;

    /// <summary>The maximum number of columns in Word. The last column contains all further cells.</summary>
    private const int MaxColumns = 63;

    /// <summary>Word cuts off a row that is higher than the page, unless it may break.</summary>
    private const int MaxLinesKeptTogether = 15;

    private const int CharactersAcrossPage = 80;

    /// <summary>The table, and an empty paragraph that separates it from a following table.</summary>
    public IEnumerable<OpenXmlElement> RenderWithSpacerParagraph(TableBlock table, BlockNesting nesting)
    {
        var columns = Math.Min(table.Rows[0].Length, MaxColumns);
        var widths = ColumnWidths(table.Caption is not null, columns, TextWidth - nesting.Indent);
        return
        [
            new Table([
                TablePropertiesFor(table.Caption, table.HasHeader, nesting.Indent, widths.Sum()),
                new TableGrid(widths.Select(it => new GridColumn { Width = FormatNumber(it) })),
                .. table.Rows.Select(
                    (row, index) =>
                        RenderRow(
                            MergeExcessColumns(row),
                            widths,
                            table.HasHeader && index == 0,
                            table.AllowsLongCells && IsLong(row)
                        )
                ),
            ]),
            OfficeParagraphs.CreateStyled("AfterTable", ""),
        ];
    }

    /// <summary>
    /// In tables of verdicts, names and positions are wider than the date, which just fits on one line.
    /// </summary>
    private static ImmutableArray<int> ColumnWidths(bool named, int columns, int all) =>
        named && columns == 3
            ? [all * 40 / 100, all * 32 / 100, all * 28 / 100]
            : [.. Enumerable.Repeat(all / columns, columns)];

    private static ImmutableArray<ImmutableArray<Inline>> MergeExcessColumns(
        ImmutableArray<ImmutableArray<Inline>> row
    ) =>
        row.Length <= MaxColumns
            ? row
            :
            [
                .. row.Take(MaxColumns - 1),
                [.. row.Skip(MaxColumns - 1).SelectMany(it => it.Add(new TextInline(" ")))],
            ];

    private static TableProperties TablePropertiesFor(string? caption, bool hasHeader, int right, int width) =>
        new(
            new OpenXmlElement?[]
            {
                new TableStyle { Val = "ResponseTable" },
                new TableWidth { Width = FormatNumber(width), Type = TableWidthUnitValues.Dxa },
                right > 0
                    ? new TableIndentation { Width = right, Type = TableWidthUnitValues.Dxa }
                    : null,
                new TableLayout { Type = TableLayoutValues.Fixed },
                new TableLook
                {
                    Val = hasHeader ? "0020" : "0000",
                    FirstRow = hasHeader,
                    LastRow = false,
                    FirstColumn = caption is not null,
                    LastColumn = false,
                    NoHorizontalBand = true,
                    NoVerticalBand = true,
                },
                caption is null
                    ? null
                    : new TableCaption { Val = caption },
            }.OfType<OpenXmlElement>()
        );

    private static bool IsLong(ImmutableArray<ImmutableArray<Inline>> row) =>
        row.Any(cell =>
        {
            var wrappedLines = PlainText.Of(cell).Length * row.Length / CharactersAcrossPage;
            return wrappedLines + cell.Count(it => it is LineBreak) > MaxLinesKeptTogether;
        });

    private static TableRowProperties RowPropertiesFor(bool header, bool mayBreak)
    {
        if (mayBreak)
        {
            return new();
        }

        return header ? new(new CantSplit(), new TableHeader()) : new(new CantSplit());
    }

    private TableRow RenderRow(
        ImmutableArray<ImmutableArray<Inline>> cells,
        ImmutableArray<int> widths,
        bool header,
        bool mayBreak
    ) =>
        new([
            RowPropertiesFor(header, mayBreak),
            .. cells.Select(
                (cell, column) =>
                    new TableCell(
                        new TableCellProperties(
                            new TableCellWidth { Width = FormatNumber(widths[column]), Type = TableWidthUnitValues.Dxa }
                        ),
                        new Paragraph([
                            new ParagraphProperties(
                                new ParagraphStyleId { Val = header ? "TableHeading" : "TableText" }
                            ),
                            .. inlines.Render(cell),
                        ])
                    )
            ),
        ]);

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);
}
