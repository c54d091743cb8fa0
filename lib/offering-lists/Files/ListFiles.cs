using System.Text;
using System.Xml;
using NetworkBackend.Lists.Files.Excel;
using NetworkBackend.Lists.Files.Word;
using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Lists.Files;

/// <summary>Why a file cannot be read.</summary>
internal enum ListFileError
{
    /// <summary>It is larger than <see cref="ListFiles.MaxBytes"/>.</summary>
    TooLarge,

    /// <summary>Its parts are larger than <see cref="OfficePackage.MaxUnpackedBytes"/>.</summary>
    TooLargeUnpacked,

    /// <summary>It has more than <see cref="ListFiles.MaxTables"/> sheets or tables.</summary>
    TooManyTables,
    TooManyRows,

    /// <summary>The list has text beyond <see cref="VisibleTable.MaxColumns"/> columns.</summary>
    TooManyColumns,

    /// <summary>The list has more than <see cref="VisibleTable.MaxCharacters"/> characters.</summary>
    TooMuchText,

    /// <summary>Excel or Word before 2007, or a file with a password: they look the same.</summary>
    OldOrLocked,

    /// <summary>A PDF, a picture, or another program's file.</summary>
    OtherFormat,

    /// <summary>A text file in a character set that cannot be read, such as that of an old Mac or of DOS.</summary>
    GarbledLetters,

    /// <summary>An Excel or Word file without any table, or a damaged one.</summary>
    NoTable,
}

/// <summary>Ends the reading of a file, from however deep in it.</summary>
internal sealed class ListFileException(ListFileError error) : Exception(error.ToString())
{
    public ListFileError Error { get; } = error;
}

/// <summary>What a file contains, as text that people can also paste.</summary>
/// <param name="TableText">
/// The table that is the list, with the <see cref="CellMarks"/> for what plain text cannot show.
/// </param>
/// <param name="TableName">The name of its sheet, or the number of its table.</param>
/// <param name="OtherTableNames">The other sheets or tables with text. They are not read.</param>
/// <param name="HiddenParts">What the table has that its author does not see. It is left out.</param>
internal sealed record ListFile(
    string TableText,
    string TableName,
    ImmutableArray<string> OtherTableNames,
    HiddenTableParts HiddenParts
)
{
    /// <summary>The paragraphs around a table in Word. They are not used.</summary>
    public ImmutableArray<string> SurroundingParagraphs { get; init; } = [];
}

/// <summary>Reads files from spreadsheets and Word.</summary>
/// <remarks>
/// <para>Staff can import a list of their centre's offerings (its regular services, such as weekly groups) from Excel
/// or Word. In these files, they strike out offerings that have ended, and hide columns with private notes. With a
/// library that returns only the cells' values, the import would publish the ended offerings and the notes. The files
/// are also compressed, and one of 65 kB can expand to 19 MB of empty rows.</para>
/// <para><c>lib/offering-lists/</c> therefore streams the XML of these files itself, and skips hidden content and empty
/// rows. It converts each file to tab-separated text, in which <c>~~text~~</c> marks struck-out text and <c>←</c> marks
/// a merged cell. A table that staff paste into the form is tab-separated text too, so the same parsing rules apply to
/// both. The server stores nothing between showing a preview of the import and publishing the offerings.</para>
/// <para>Rejected alternative: ExcelDataReader for .xlsx. It reports merged cells, heights of rows and widths of columns,
/// and reads <c>.xls</c>. It does not report fonts, so struck-out rows would be published. Detecting those rows would
/// take a second parser for the same cells, and Word files need a parser of their own anyway.</para>
/// <para>Rejected alternative: The Open XML SDK. It loads at least a whole row, the styles and the shared strings into
/// memory as object trees.</para>
/// <para>Rejected alternative: Putting the parsers in the project <c>grains</c>. <c>web</c> may not reference that
/// project. It would have to call a grain, which would send each file to a silo for work that needs no state.</para>
/// </remarks>
internal static class ListFiles
{
    public const int MaxBytes = 2_000_000;

    public const int MaxTables = 100;

    /// <summary>Reads a file, whatever its name.</summary>
    public static (ListFile? File, ListFileError? Error) Read(byte[] file) =>
        file switch
        {
            { Length: > MaxBytes } => (null, ListFileError.TooLarge),
            [0xD0, 0xCF, 0x11, 0xE0, ..] => (null, ListFileError.OldOrLocked),
            [(byte)'P', (byte)'K', < 8, ..] => ReadOfficePackage(file),
            _ => ReadTextFile(file),
        };

    private static (ListFile? File, ListFileError? Error) ReadTextFile(byte[] file)
    {
        string text;
        try
        {
            text = TextFiles.Decode(file);
        }
        catch (DecoderFallbackException)
        {
            return (null, ListFileError.GarbledLetters);
        }

        if (IsOtherFormat(text))
        {
            return (null, ListFileError.OtherFormat);
        }

        return TextFiles.IsGarbled(file, text)
            ? (null, ListFileError.GarbledLetters)
            : (new(text, "", [], HiddenTableParts.None), null);
    }

    private static bool IsOtherFormat(string text)
    {
        var isBinary =
            text.AsSpan().ContainsAnyInRange('\u0001', '\u0008')
            || text.AsSpan().ContainsAnyInRange('\u000E', '\u001B');
        var isDocument =
            text.StartsWith("%PDF", StringComparison.Ordinal) || text.StartsWith(@"{\rtf", StringComparison.Ordinal);
        return isBinary || isDocument || IsHtmlOrXml(text);
    }

    /// <summary>Excel and Word also save web pages and plain XML.</summary>
    private static bool IsHtmlOrXml(string text) =>
        text.AsSpan().Trim() is ['<', .., '>'] || text.StartsWith("MIME-Version:", StringComparison.OrdinalIgnoreCase);

    private static (ListFile? File, ListFileError? Error) ReadOfficePackage(byte[] file)
    {
        try
        {
            using OfficePackage package = new(file);
            var main = package.MainPartPath();
            return (main is null ? null : package.RootElementName(main)) switch
            {
                "workbook" => ChooseOfferingListTable(ExcelWorkbook.ReadTables(package, main!)),
                "document" => ChooseOfferingListTable(WordTables.ReadAll(package, main!)),
                _ => (null, ListFileError.OtherFormat),
            };
        }
        catch (ListFileException refused)
        {
            return (null, refused.Error);
        }
        catch (Exception e) when (e is InvalidDataException or XmlException or IOException or NotSupportedException)
        {
            return (null, ListFileError.NoTable);
        }
    }

    /// <summary>
    /// The list among the tables: the sheet that was open when the file was saved, else the one with the most known
    /// headings.
    /// </summary>
    private static (ListFile? File, ListFileError? Error) ChooseOfferingListTable(IEnumerable<VisibleTable> tables)
    {
        List<string> names = [];
        (VisibleTable Table, string Text, int Rank)? best = null;
        foreach (var table in tables.Where(it => !it.IsEmpty))
        {
            names.Add(table.Name);
            var text = table.ToTabSeparatedText();
            var known = ListedTable.FindIn(text) is { Rows.IsEmpty: false } list ? list.KnownColumnCount : 0;
            var rank = known > 0 && table.IsActiveSheet ? int.MaxValue : known;
            best = best is null || rank > best.Value.Rank ? (table, text, rank) : best;
        }

        return best switch
        {
            null => (null, ListFileError.NoTable),
            { Table.ExceededLimit: { } limit } => (null, limit),
            var (table, text, _) => (
                new(text, table.Name, [.. names.Where(it => it != table.Name)], table.HiddenParts)
                {
                    SurroundingParagraphs = table.SurroundingParagraphs,
                },
                null
            ),
        };
    }
}
