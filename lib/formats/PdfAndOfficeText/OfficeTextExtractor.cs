using System.IO.Compression;
using System.Net;
using System.Text.RegularExpressions;
using System.Xml;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>
/// Finds the parts with text in documents that are archives of XML: Word, PowerPoint, Excel, OpenDocument and EPUB.
/// </summary>
internal static partial class OfficeTextExtractor
{
    private static readonly XmlReaderSettings settings = new()
    {
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
        IgnoreComments = true,
        CloseInput = true,
    };

    /// <param name="file">The archive.</param>
    /// <param name="output">Takes the text.</param>
    /// <param name="isEmbedded">True for a document in another one, such as the workbook behind a chart.</param>
    public static void WriteText(Stream file, FileTextOutput output, bool isEmbedded = false)
    {
        using ZipArchive archive = new(file);
        var styles = ReadWordStyles(archive, output);
        var parts =
            from entry in archive.Entries
            let part = PartKindOf(entry.FullName)
            where part is not null
            orderby part, entry.FullName.Length, entry.FullName
            select (Entry: entry, Part: part.Value);
        foreach (var (entry, part) in parts.TakeWhile(_ => !output.IsFull))
        {
            try
            {
                WriteText(entry, part, styles, output, isEmbedded);
            }
            catch (Exception error) when (error is XmlException or InvalidDataException)
            {
                output.MarkIncomplete(); // the other parts can be intact
            }

            output.Flush();
        }
    }

    private static HidingStyles ReadWordStyles(ZipArchive archive, FileTextOutput output)
    {
        HidingStyles styles = new();
        try
        {
            if (archive.GetEntry("word/styles.xml") is { } entry)
            {
                using var xml = XmlReader.Create(entry.Open(), settings);
                styles.Read(xml);
            }
        }
        catch (Exception error) when (error is XmlException or InvalidDataException)
        {
            output.MarkIncomplete();
        }

        return styles;
    }

    private static void WriteText(
        ZipArchiveEntry entry,
        DocumentPart part,
        HidingStyles styles,
        FileTextOutput output,
        bool isEmbedded
    )
    {
        if (part != DocumentPart.Embedded)
        {
            using var xml =
                part == DocumentPart.Html
                    ? XmlReader.Create(ReadWithoutHtmlEntities(entry), settings)
                    : XmlReader.Create(entry.Open(), settings);
            new XmlTextExtractor(part, isEmbedded, styles, output).WriteText(xml);
        }
        else if (isEmbedded)
        {
            output.MarkIncomplete();
        }
        else
        {
            using var embedded = entry.Open();
            WriteText(embedded, output, isEmbedded: true);
        }
    }

    /// <summary>XML knows none of the names that HTML has for characters, such as <c>&amp;nbsp;</c>.</summary>
    private static StringReader ReadWithoutHtmlEntities(ZipArchiveEntry entry)
    {
        using StreamReader reader = new(entry.Open());
        return new(HtmlEntityPattern().Replace(reader.ReadToEnd(), Decode));

        static string Decode(Match entity)
        {
            var decoded = WebUtility.HtmlDecode(entity.Value);
            return decoded != entity.Value ? decoded : " ";
        }
    }

    private static DocumentPart? PartKindOf(string name) =>
        Enum.GetValues<DocumentPart>()
            .Select(it => (DocumentPart?)it)
            .FirstOrDefault(it => PartPathPattern().Match(name).Groups[$"{it}"].Success);

    /// <summary>The groups have the names of <see cref="DocumentPart"/>.</summary>
    [GeneratedRegex(
        """
            \A(?: (?<Properties> docProps/(core|app)\.xml | meta\.xml | .+\.opf )
              | (?<Page> word/document\d*\.xml | ppt/slides/[^/]+\.xml )
              | (?<Shown> word/(footnotes|endnotes|header\d*|footer\d*)\.xml | ppt/notesSlides/[^/]+\.xml | xl/sharedStrings\.xml
                  | xl/(worksheets|drawings)/[^/]+\.xml | (word|ppt|xl)/diagrams/data\d*\.xml )
              | (?<OpenDocument> (.+/)?(content|styles)\.xml (?<!(word|xl|ppt)/styles\.xml) (?<!glossary/styles\.xml) )
              | (?<Html> .+\.x?html? )
              | (?<Remarks> (word|xl)/comments\d*\.xml | (ppt|xl)/(comments|threadedComments)/[^/]+\.xml
                  | (word|ppt|xl)/charts/chart[^/]*\.xml | ppt/slide(Master|Layout)s/[^/]+\.xml | xl/workbook\.xml | xl/pivotCache/[^/]+\.xml | .+\.rels )
              | (?<Embedded> (word|ppt|xl)/embeddings/.*[^/] | word/afchunk[^/]* | Object\ \d+ ) )\z
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant
    )]
    private static partial Regex PartPathPattern();

    [GeneratedRegex("&(?!(?:amp|lt|gt|quot|apos);)[A-Za-z][A-Za-z0-9]*;")]
    private static partial Regex HtmlEntityPattern();
}

/// <summary>The kinds of parts of a document, in the order of reading.</summary>
internal enum DocumentPart
{
    /// <summary>Author, title and the like.</summary>
    Properties,

    /// <summary>The text of a Word document, or a slide.</summary>
    Page,

    /// <summary>What else Word, PowerPoint and Excel show: headers, notes, cells and diagrams.</summary>
    Shown,

    /// <summary>The content of OpenDocument, and its styles with headers and footers.</summary>
    OpenDocument,

    /// <summary>A chapter of an EPUB.</summary>
    Html,

    /// <summary>
    /// Comments, templates of slides, names of sheets, the data behind charts and tables, and where links lead.
    /// </summary>
    Remarks,

    /// <summary>Another file. Documents are read, and all others count as missed.</summary>
    Embedded,
}
