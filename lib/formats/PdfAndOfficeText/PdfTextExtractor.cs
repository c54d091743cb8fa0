using System.Xml;
using System.Xml.Linq;
using UglyToad.PdfPig;
using UglyToad.PdfPig.AcroForms;
using UglyToad.PdfPig.AcroForms.Fields;
using UglyToad.PdfPig.Annotations;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.DocumentLayoutAnalysis.TextExtractor;
using UglyToad.PdfPig.Tokens;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>Reads what readers can see in a PDF: pages, filled fields, comments and properties.</summary>
internal static class PdfTextExtractor
{
    private const string DublinCore = "http://purl.org/dc/elements/1.1/";

    /// <summary>
    /// A blank page can have a background and a few lines. Letters that were drawn as shapes are more.
    /// </summary>
    private const int MaxShapesOnBlankPage = 4;

    public static void WriteText(byte[] file, FileTextOutput output)
    {
        using var pdf = PdfDocument.Open(
            file,
            new ParsingOptions { UseLenientParsing = true, SkipMissingFonts = true }
        );
        List<string> typed = [];
        ReadOrMarkIncomplete(output, () => WriteProperties(pdf, output));
        ReadOrMarkIncomplete(output, () => typed.AddRange(ReadFormFieldValues(pdf, output)));
        output.WriteLine(FileTextKind.Searched, string.Join('\n', typed));
        var filled = typed.ToHashSet();
        for (var number = 1; number <= pdf.NumberOfPages && !output.IsFull; number++)
        {
            ReadOrMarkIncomplete(output, () => WritePage(pdf, pdf.GetPage(number), filled, output));
        }
    }

    /// <summary>The other parts of a damaged file can be intact.</summary>
    private static void ReadOrMarkIncomplete(FileTextOutput output, Action read)
    {
        try
        {
            read();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            output.MarkIncomplete();
        }

        output.Flush();
    }

    /// <summary>A PDF can have its properties twice: in the document information, and as XMP.</summary>
    private static void WriteProperties(PdfDocument pdf, FileTextOutput output)
    {
        output.WriteDocumentProperty(FileTextKind.Author, pdf.Information.Author);
        output.WriteDocumentProperty(FileTextKind.Title, pdf.Information.Title);
        output.WriteLine(FileTextKind.Unsearched, pdf.Information.Subject);
        output.WriteLine(FileTextKind.Unsearched, pdf.Information.Keywords);
        if (pdf.Advanced.TryGetEmbeddedFiles(out var attached) && attached.Count > 0)
        {
            output.MarkIncomplete();
        }

        if (!pdf.TryGetXmpMetadata(out var xmp))
        {
            return;
        }

        // PdfPig's own parser takes XMP for Latin-1.
        using var xml = XmlReader.Create(new MemoryStream(xmp.GetXmlMemory().TrimEnd((byte)0).ToArray()));
        foreach (var property in XDocument.Load(xml).Descendants().Where(it => it.Name.NamespaceName == DublinCore))
        {
            foreach (var value in property.DescendantsAndSelf().Where(it => !it.HasElements).Select(it => it.Value))
            {
                WriteDocumentProperty(property.Name.LocalName, value, output);
            }
        }
    }

    private static void WriteDocumentProperty(string name, string value, FileTextOutput output)
    {
        if (name is "creator" or "title")
        {
            output.WriteDocumentProperty(name == "creator" ? FileTextKind.Author : FileTextKind.Title, value);
        }
        else if (name is "description" or "subject")
        {
            output.WriteLine(FileTextKind.Unsearched, value);
        }
    }

    private static IEnumerable<string> ReadFormFieldValues(PdfDocument pdf, FileTextOutput output)
    {
        if (!pdf.TryGetForm(out var form))
        {
            return [];
        }

        if (form.Dictionary.Data.ContainsKey("XFA"))
        {
            output.MarkIncomplete(); // the values of such forms are in a format of their own
        }

        return form.GetFields().SelectMany(FieldValuesOf);
    }

    private static IEnumerable<string> FieldValuesOf(AcroFieldBase field) =>
        field switch
        {
            AcroTextField { Value: { } typed } => [typed],
            AcroComboBoxField chosen => chosen.SelectedOptions,
            AcroListBoxField chosen => chosen.SelectedOptions,
            _ => [],
        };

    private static void WritePage(PdfDocument pdf, Page page, HashSet<string> filled, FileTextOutput output)
    {
        var text = Hyphenation.JoinDividedWords(ContentOrderTextExtractor.GetText(page));
        output.WriteLine(FileTextKind.Searched, text);

        // Without text, a page with anything on it is a picture, or has letters that were drawn as shapes.
        if (string.IsNullOrWhiteSpace(text) ? !IsBlank(page) : IsMostlyPicture(page))
        {
            output.MarkIncomplete();
        }

        foreach (var annotation in page.GetAnnotations())
        {
            WriteAnnotation(pdf, annotation, filled, output);
        }
    }

    private static bool IsBlank(Page page) =>
        page.NumberOfImages == 0 && page.Paths.Count(it => !it.IsClipping) <= MaxShapesOnBlankPage;

    /// <summary>Some scanners cut a page into strips, so the pictures count together.</summary>
    private static bool IsMostlyPicture(Page page) =>
        page.GetImages().Sum(it => it.BoundingBox.Area) > page.Width * page.Height / 2;

    /// <summary>
    /// In a field, <c>T</c> is its name. In all other annotations it is who wrote them (ISO 32000, 12.5.6.2).
    /// </summary>
    private static void WriteAnnotation(
        PdfDocument pdf,
        Annotation annotation,
        HashSet<string> filled,
        FileTextOutput output
    )
    {
        output.WriteLine(FileTextKind.Unsearched, annotation.Content);
        if (annotation.Type is AnnotationType.FileAttachment or AnnotationType.Stamp or AnnotationType.Ink)
        {
            output.MarkIncomplete();
        }

        if (annotation.Type != AnnotationType.Widget)
        {
            output.WriteDocumentProperty(
                FileTextKind.Author,
                DictionaryEntryText(pdf, annotation.AnnotationDictionary, "T")
            );
        }
        else if (DictionaryEntryText(pdf, annotation.AnnotationDictionary, "V") is { } typed && !filled.Contains(typed))
        {
            output.WriteLine(FileTextKind.Searched, typed); // merged files can have fields that their form does not list
        }
    }

    private static string? DictionaryEntryText(PdfDocument pdf, DictionaryToken dictionary, string key)
    {
        var token = dictionary.Data.GetValueOrDefault(key);
        return (token is IndirectReferenceToken reference ? pdf.Structure.GetObject(reference.Data).Data : token) switch
        {
            StringToken text => text.Data,
            HexToken text => text.Data,
            _ => null,
        };
    }
}
