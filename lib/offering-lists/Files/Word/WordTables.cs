using System.Globalization;
using System.Xml;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Tables;
using NetworkBackend.Lists.Times;

namespace NetworkBackend.Lists.Files.Word;

/// <summary>Reads the tables of a Word document as a stream. It keeps only rows with text.</summary>
internal sealed class WordTables(WordStyles styles)
{
    /// <summary>In all tables together.</summary>
    private const int MaxRows = 10 * ListedTable.MaxRows;

    /// <summary>Word allows no more cells in a row.</summary>
    private const int MaxCells = 63;

    private const int MaxColumnSpan = 1000;
    private const int MaxRowsInCell = 10;
    private const int MaxParagraphs = 200;
    private const int MaxParagraphLength = 500;

    /// <summary>So many paragraphs before a table can be about its rows.</summary>
    private const int MaxCaptions = 5;

    private readonly List<WordTable> _tables = [];
    private readonly List<string> _paragraphs = [];
    private string[] _captions = [];
    private int _keptRows;

    /// <summary>
    /// The tables. Those with the same first row are one list, which goes on after a page break or a heading.
    /// </summary>
    public static IEnumerable<VisibleTable> ReadAll(OfficePackage package, string main)
    {
        WordTables document = new(WordStyles.Read(package.OpenRelatedPart(package.RelationsOf(main), "styles")));
        using (var xml = package.OpenPart(main))
        {
            document.ReadBlocks(xml);
        }

        return document
            ._tables.Index()
            .GroupBy(
                it => string.Join('\t', it.Item.Rows[0].Cells.Select(cell => cell.Text)),
                StringComparer.OrdinalIgnoreCase
            )
            .Select(same =>
                document.JoinTables(
                    string.Create(CultureInfo.InvariantCulture, $"tabell {same.First().Index + 1}"),
                    same.Select(it => it.Item)
                )
            );
    }

    private VisibleTable JoinTables(string name, IEnumerable<WordTable> parts)
    {
        VisibleTable visibleTable = new(name);
        List<string> taken = [];
        var above = 0;
        foreach (var table in parts)
        {
            // With a table for each day, the day stands above it. So does "Partallsuker", which the preview then shows.
            var isFirst = above == 0;
            foreach (
                var caption in table.Captions.Where(
                    (it, index) => IsCaptionRelevantToRows(it) || (!isFirst && index == table.Captions.Length - 1)
                )
            )
            {
                visibleTable.Add(++above, [caption]);
                taken.Add(caption);
            }

            WordGrid grid = new(table.Rows.MaxBy(it => it.Cells.Length)!.Cells);
            foreach (var row in table.Rows)
            {
                if (row.IsHidden)
                {
                    visibleTable.NoteHiddenRow(above + row.Number, row.Cells.Select(it => it.Text));
                    continue;
                }

                visibleTable.Add(above + row.Number, grid.TextsByColumn(row.Cells));
                if (row.HasHiddenText)
                {
                    visibleTable.NoteHiddenTextIn(above + row.Number);
                }
            }

            above += table.Rows[^1].Number;
        }

        visibleTable.SurroundingParagraphs =
        [
            .. _paragraphs
                .Except(taken)
                .Select(it => ListTextSplitter.NormaliseCell(CellMarks.WithoutStruckText(it)))
                .Where(it => it.Any(char.IsLetterOrDigit)),
        ];
        return visibleTable;
    }

    private static bool IsCaptionRelevantToRows(string caption) =>
        ParsedSchedule.AffectsTimesOfRowsBelow(caption)
        || CellTextParser.FindCancellationInHeading(caption) is not null
        || CellTextParser.FindPrice(caption) is not null
        || CellTextParser.PossibleTownNames(caption, hasFirst: false).Any();

    private void KeepParagraphAsCaption(string paragraph)
    {
        var caption = paragraph.Length > MaxParagraphLength ? $"{paragraph[..MaxParagraphLength]}…" : paragraph;
        _captions = [.. _captions.TakeLast(MaxCaptions - 1), caption];
        if (_paragraphs.Count < MaxParagraphs)
        {
            _paragraphs.Add(caption);
        }
    }

    private void ReadBlocks(XmlReader xml)
    {
        foreach (var element in xml.StepThroughChildren())
        {
            if (element is "p" or "tbl")
            {
                WordText text = new(styles, CollectTableAndReturnText);
                text.AppendCurrentElement(xml);
                if (element == "p" && text.ToString() is { Length: > 0 } caption)
                {
                    KeepParagraphAsCaption(caption);
                }
            }
            else
            {
                ReadBlocks(xml);
            }
        }
    }

    /// <summary>Keeps a table, and returns its text for the cell that it may stand in.</summary>
    private string CollectTableAndReturnText(XmlReader xml)
    {
        WordTable table = new(_captions, []);
        _captions = [];
        WordCell[] above = [];
        foreach (var (index, _) in ChildrenIncludingFormFields(xml, "tr").Index())
        {
            if (ReadRow(xml, index + 1, ref above) is { } row)
            {
                _keptRows++;
                if (_keptRows > MaxRows)
                {
                    throw new ListFileException(ListFileError.TooManyRows);
                }

                table.Rows.Add(row);
            }
        }

        if (table.Rows.Count > 0)
        {
            if (_tables.Count >= ListFiles.MaxTables)
            {
                throw new ListFileException(ListFileError.TooManyTables);
            }

            _tables.Add(table);
        }

        // A larger one is a list of its own, and the table around it only lays out the page.
        if (table.Rows.Count > MaxRowsInCell || (table.Rows.Count > 1 && table.Rows.Exists(it => it.Cells.Length > 2)))
        {
            return "";
        }

        var visibleRows = table.Rows.Where(it => !it.IsHidden);
        return string.Join('\n', visibleRows.Select(row => string.Join(' ', row.Cells.Select(it => it.Text))));
    }

    /// <summary>Reads a row; null if it has no text of its own, or was deleted with tracked changes.</summary>
    private WordTableRow? ReadRow(XmlReader xml, int number, ref WordCell[] above)
    {
        List<WordCell> cells = [];
        var column = 0;
        var isDeleted = false;
        var isHidden = false;
        var hasText = false;
        var hasHiddenText = false;
        foreach (var element in ChildrenIncludingFormFields(xml, "tc", "trPr").Take(MaxCells + 1))
        {
            if (element == "trPr")
            {
                foreach (var property in xml.StepThroughChildren())
                {
                    column =
                        property == "gridBefore"
                            ? Math.Clamp(xml.NumberAttribute("val") ?? 0, 0, MaxColumnSpan)
                            : column;
                    isDeleted = isDeleted || property == "del";
                    isHidden = isHidden || (property == "hidden" && xml.IsSwitchedOn());
                }

                continue;
            }

            var (text, span, merge) = ReadCell(xml);
            var start = column;
            var own = text.ToString();
            column += span;
            hasText = hasText || (merge is null && own.Length > 0);
            hasHiddenText = hasHiddenText || text.HasHiddenText;
            if (merge == "hMerge" && cells.Count > 0)
            {
                cells[^1] = cells[^1] with { EndColumn = column };
            }
            else
            {
                var shown =
                    merge == "vMerge"
                        ? above.FirstOrDefault(it => it.StartColumn <= start && start < it.EndColumn).Text ?? ""
                        : own;
                cells.Add(new(shown, start, column));
            }
        }

        above = [.. cells];
        return isDeleted || !(hasText || hasHiddenText)
            ? null
            : new(number, above, isHidden || !hasText, hasHiddenText);
    }

    /// <summary>
    /// Reads a cell: its text, its width in columns, and the property by which it goes on from another cell.
    /// </summary>
    private (WordText Text, int Span, string? From) ReadCell(XmlReader xml)
    {
        WordText text = new(styles, CollectTableAndReturnText);
        var span = 1;
        string? from = null;
        foreach (var element in xml.StepThroughChildren())
        {
            if (element != "tcPr")
            {
                text.AppendCurrentElement(xml);
                continue;
            }

            foreach (var property in xml.StepThroughChildren())
            {
                span = property == "gridSpan" ? Math.Clamp(xml.NumberAttribute("val") ?? 1, 1, MaxColumnSpan) : span;
                from = property is "vMerge" or "hMerge" && xml.AttributeValue("val") != "restart" ? property : from;
            }
        }

        return (text, span, from);
    }

    /// <summary>The children with these names. Rows and cells can also stand in the fields of a form.</summary>
    private static IEnumerable<string> ChildrenIncludingFormFields(XmlReader xml, params string[] names) =>
        xml.StepThroughChildren()
            .SelectMany(child =>
                child switch
                {
                    _ when names.Contains(child) => [child],
                    "sdt" or "sdtContent" or "customXml" => ChildrenIncludingFormFields(xml, names),
                    _ => [],
                }
            );

    private sealed record WordTableRow(int Number, WordCell[] Cells, bool IsHidden, bool HasHiddenText);

    private sealed record WordTable(string[] Captions, List<WordTableRow> Rows);
}
