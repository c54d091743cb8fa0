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
    private const int MostRows = 10 * ListedTable.MostRows;

    /// <summary>Word allows no more cells in a row.</summary>
    private const int MostCells = 63;

    private const int WidestCell = 1000;
    private const int MostRowsInCell = 10;
    private const int MostParagraphs = 200;
    private const int LongestParagraph = 500;

    /// <summary>So many paragraphs before a table can be about its rows.</summary>
    private const int MostCaptions = 5;

    private readonly List<Table> tables = [];
    private readonly List<string> paragraphs = [];
    private string[] captions = [];
    private int keptRows;

    /// <summary>The tables. Those with the same first row are one list, which goes on after a page break or a heading.</summary>
    public static IEnumerable<SeenTable> In(OfficePackage package, string main)
    {
        WordTables document = new(WordStyles.Read(package.OpenRelated(package.RelationsOf(main), "styles")));
        using (var xml = package.Open(main))
        {
            document.ReadBlocks(xml);
        }

        return document
            .tables.Index()
            .GroupBy(
                it => string.Join('\t', it.Item.Rows[0].Cells.Select(cell => cell.Text)),
                StringComparer.OrdinalIgnoreCase
            )
            .Select(same =>
                document.Joined(
                    string.Create(CultureInfo.InvariantCulture, $"tabell {same.First().Index + 1}"),
                    same.Select(it => it.Item)
                )
            );
    }

    private SeenTable Joined(string name, IEnumerable<Table> parts)
    {
        SeenTable seen = new(name);
        List<string> taken = [];
        var above = 0;
        foreach (var table in parts)
        {
            // With a table for each day, the day stands above it. So does "Partallsuker", which the preview then shows.
            var isFirst = above == 0;
            foreach (
                var caption in table.Captions.Where(
                    (it, index) => IsAboutRows(it) || (!isFirst && index == table.Captions.Length - 1)
                )
            )
            {
                seen.Add(++above, [caption]);
                taken.Add(caption);
            }

            WordGrid grid = new(table.Rows.MaxBy(it => it.Cells.Length)!.Cells);
            foreach (var row in table.Rows)
            {
                if (row.IsHidden)
                {
                    seen.HideRow(above + row.Number, row.Cells.Select(it => it.Text));
                    continue;
                }

                seen.Add(above + row.Number, grid.TextsOf(row.Cells));
                if (row.HasHiddenText)
                {
                    seen.HideTextIn(above + row.Number);
                }
            }

            above += table.Rows[^1].Number;
        }

        seen.Around =
        [
            .. paragraphs
                .Except(taken)
                .Select(it => ListText.Tidy(CellMarks.WithoutStruck(it)))
                .Where(it => it.Any(char.IsLetterOrDigit)),
        ];
        return seen;
    }

    private static bool IsAboutRows(string caption) =>
        WhenInWords.IsAboutRowsBelow(caption)
        || CellWords.CalledOffInHeading(caption) is not null
        || CellWords.PriceIn(caption) is not null
        || CellWords.NamesIn(caption, hasFirst: false).Any();

    private void Keep(string paragraph)
    {
        var caption = paragraph.Length > LongestParagraph ? $"{paragraph[..LongestParagraph]}…" : paragraph;
        captions = [.. captions.TakeLast(MostCaptions - 1), caption];
        if (paragraphs.Count < MostParagraphs)
        {
            paragraphs.Add(caption);
        }
    }

    private void ReadBlocks(XmlReader xml)
    {
        foreach (var element in xml.Children())
        {
            if (element is "p" or "tbl")
            {
                WordText text = new(styles, ReadTable);
                text.Read(xml);
                if (element == "p" && text.ToString() is { Length: > 0 } caption)
                {
                    Keep(caption);
                }
            }
            else
            {
                ReadBlocks(xml);
            }
        }
    }

    /// <summary>Keeps a table, and returns its text for the cell that it may stand in.</summary>
    private string ReadTable(XmlReader xml)
    {
        Table table = new(captions, []);
        captions = [];
        WordCell[] above = [];
        foreach (var (index, _) in Within(xml, "tr").Index())
        {
            if (ReadRow(xml, index + 1, ref above) is { } row)
            {
                keptRows++;
                if (keptRows > MostRows)
                {
                    throw new ListFileException(ListFileError.TooManyRows);
                }

                table.Rows.Add(row);
            }
        }

        if (table.Rows.Count > 0)
        {
            if (tables.Count >= ListFiles.MostTables)
            {
                throw new ListFileException(ListFileError.TooManyTables);
            }

            tables.Add(table);
        }

        // A larger one is a list of its own, and the table around it only lays out the page.
        if (table.Rows.Count > MostRowsInCell || (table.Rows.Count > 1 && table.Rows.Exists(it => it.Cells.Length > 2)))
        {
            return "";
        }

        var visibleRows = table.Rows.Where(it => !it.IsHidden);
        return string.Join('\n', visibleRows.Select(row => string.Join(' ', row.Cells.Select(it => it.Text))));
    }

    /// <summary>Reads a row; null if it has no text of its own, or was deleted with tracked changes.</summary>
    private Row? ReadRow(XmlReader xml, int number, ref WordCell[] above)
    {
        List<WordCell> cells = [];
        var column = 0;
        var isDeleted = false;
        var isHidden = false;
        var hasText = false;
        var hasHiddenText = false;
        foreach (var element in Within(xml, "tc", "trPr").Take(MostCells + 1))
        {
            if (element == "trPr")
            {
                foreach (var property in xml.Children())
                {
                    column = property == "gridBefore" ? Math.Clamp(xml.Number("val") ?? 0, 0, WidestCell) : column;
                    isDeleted = isDeleted || property == "del";
                    isHidden = isHidden || (property == "hidden" && xml.IsOn());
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
                cells[^1] = cells[^1] with { End = column };
            }
            else
            {
                var shown =
                    merge == "vMerge"
                        ? above.FirstOrDefault(it => it.Start <= start && start < it.End).Text ?? ""
                        : own;
                cells.Add(new(shown, start, column));
            }
        }

        above = [.. cells];
        return isDeleted || !(hasText || hasHiddenText)
            ? null
            : new(number, above, isHidden || !hasText, hasHiddenText);
    }

    /// <summary>Reads a cell: its text, its width in columns, and the property by which it goes on from another cell.</summary>
    private (WordText Text, int Span, string? From) ReadCell(XmlReader xml)
    {
        WordText text = new(styles, ReadTable);
        var span = 1;
        string? from = null;
        foreach (var element in xml.Children())
        {
            if (element != "tcPr")
            {
                text.Read(xml);
                continue;
            }

            foreach (var property in xml.Children())
            {
                span = property == "gridSpan" ? Math.Clamp(xml.Number("val") ?? 1, 1, WidestCell) : span;
                from = property is "vMerge" or "hMerge" && xml.Attribute("val") != "restart" ? property : from;
            }
        }

        return (text, span, from);
    }

    /// <summary>The children with these names. Rows and cells can also stand in the fields of a form.</summary>
    private static IEnumerable<string> Within(XmlReader xml, params string[] names) =>
        xml.Children()
            .SelectMany(child =>
                child switch
                {
                    _ when names.Contains(child) => [child],
                    "sdt" or "sdtContent" or "customXml" => Within(xml, names),
                    _ => [],
                }
            );

    private sealed record Row(int Number, WordCell[] Cells, bool IsHidden, bool HasHiddenText);

    private sealed record Table(string[] Captions, List<Row> Rows);
}
