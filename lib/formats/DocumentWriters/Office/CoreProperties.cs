using System.Globalization;
using System.Xml;
using System.Xml.Linq;
using DocumentFormat.OpenXml.Packaging;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>
/// The core properties of a document (ECMA-376 part 2, section 11). Written by hand, because the library gives the part
/// a random name.
/// </summary>
internal static class CoreProperties
{
    private static readonly XNamespace core = "http://schemas.openxmlformats.org/package/2006/metadata/core-properties";
    private static readonly XNamespace dublin = "http://purl.org/dc/elements/1.1/";
    private static readonly XNamespace terms = "http://purl.org/dc/terms/";
    private static readonly XNamespace schema = "http://www.w3.org/2001/XMLSchema-instance";

    public static void Write(CoreFilePropertiesPart part, DocumentModel model)
    {
        var at = model.DocumentDate.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
        XElement properties = new(
            core + "coreProperties",
            [
                new XAttribute(XNamespace.Xmlns + "cp", core),
                new XAttribute(XNamespace.Xmlns + "dc", dublin),
                new XAttribute(XNamespace.Xmlns + "dcterms", terms),
                new XAttribute(XNamespace.Xmlns + "xsi", schema),
                new XElement(dublin + "title", model.Title),
                .. OptionalElement(dublin + "creator", model.AuthorName),
                new XElement(dublin + "language", model.Phrases.LanguageTag),
                .. OptionalElement(core + "lastModifiedBy", model.AuthorName),
                TimeElement("created", at),
                TimeElement("modified", at),
            ]
        );
        using var stream = part.GetStream(FileMode.Create);
        using var writer = System.Xml.XmlWriter.Create(
            stream,
            new XmlWriterSettings { Encoding = new System.Text.UTF8Encoding(false) }
        );
        properties.Save(writer);
    }

    private static IEnumerable<XElement> OptionalElement(XName name, string value) =>
        value.Length == 0 ? [] : [new XElement(name, value)];

    private static XElement TimeElement(string name, string at) =>
        new(terms + name, new XAttribute(schema + "type", "dcterms:W3CDTF"), at);
}
