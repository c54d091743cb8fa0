using System.Text;
using System.Xml;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>Copies one part of an Office document without the names of its authors.</summary>
/// <remarks>The formats require most elements and attributes that have a name, so these are only emptied.</remarks>
internal sealed class XmlAuthorFilter(XmlReader reader, XmlWriter writer)
{
    private static readonly XmlReaderSettings readerSettings = new()
    {
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
    };

    private static readonly XmlWriterSettings writerSettings = new()
    {
        Encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
        NewLineHandling = NewLineHandling.Entitize,
    };

    /// <summary>The open elements, by their local names.</summary>
    private readonly Stack<string> _open = new();

    /// <summary>Excel lists the authors of its notes first, and begins each note with a name and a colon.</summary>
    private readonly List<string> _noteHeadings = [];

    private bool _hasRemoved;

    /// <summary>Returns false if the part has no names. The output is then of no use.</summary>
    public static bool TryWriteWithoutNames(Stream part, Stream output)
    {
        using var reader = TryOpenAtRoot(part);
        if (reader is null)
        {
            return false;
        }

        using var writer = XmlWriter.Create(output, writerSettings);
        XmlAuthorFilter filter = new(reader, writer);
        while (!reader.EOF)
        {
            filter.CopyNode();
        }

        return filter._hasRemoved;
    }

    /// <summary>Null for a part that is empty, or encrypted with the document's password.</summary>
    private static XmlReader? TryOpenAtRoot(Stream part)
    {
        try
        {
            var xml = XmlReader.Create(part, readerSettings);
            xml.MoveToContent();
            return xml;
        }
        catch (XmlException)
        {
            return null;
        }
    }

    /// <summary>
    /// Word's list of reviewers; the custom properties, to which Outlook and SharePoint add people; and paths, which
    /// have the name of the author's home folder.
    /// </summary>
    private static bool IsLeftOut(string? parent, string element) =>
        (parent, element)
            is
                ("people", "person")
                or
                ("Properties", "property")
                or
                ("meta", "user-defined" or "template")
                or
                (_, "absPath");

    private void CopyNode()
    {
        _open.TryPeek(out var parent);
        switch (reader.NodeType)
        {
            case XmlNodeType.Element when IsLeftOut(parent, reader.LocalName):
                _hasRemoved = true;
                reader.Skip();
                return;
            case XmlNodeType.Element:
                CopyStartTag();
                break;
            case XmlNodeType.EndElement:
                _open.Pop();
                writer.WriteFullEndElement();
                break;
            case XmlNodeType.Text or XmlNodeType.CDATA:
                WriteValue(FilterText(parent, reader.Value));
                break;
            default:
                writer.WriteNode(reader, defattr: false);
                return;
        }

        reader.Read();
    }

    private void CopyStartTag()
    {
        var element = reader.LocalName;
        var isEmpty = reader.IsEmptyElement;
        writer.WriteStartElement(reader.Prefix, element, reader.NamespaceURI);
        while (reader.MoveToNextAttribute())
        {
            writer.WriteStartAttribute(reader.Prefix, reader.LocalName, reader.NamespaceURI);
            WriteValue(FilterAttribute(element, reader.LocalName, reader.Value));
            writer.WriteEndAttribute();
        }

        if (isEmpty)
        {
            writer.WriteEndElement();
        }
        else
        {
            _open.Push(element);
        }
    }

    private void WriteValue(string filtered)
    {
        _hasRemoved |= filtered != reader.Value;
        writer.WriteString(filtered);
    }

    private string FilterAttribute(string element, string attribute, string value) =>
        (element, attribute) switch
        {
            ("bibliography-mark", _) => value, // the author of a cited work
            (_, "author" or "initials" or "userId" or "userName" or "refreshedBy") => "",
            ("author" or "cmAuthor" or "chgData" or "userInfo", "name") => "",
            ("person", "displayName") => "",
            ("Relationship", "Target") when IsLinkToTemplate() => value.Split('/', '\\')[^1],
            _ => value,
        };

    private bool IsLinkToTemplate() =>
        reader.GetAttribute("Type")?.EndsWith("/attachedTemplate", StringComparison.Ordinal) is true;

    private string FilterText(string? element, string text)
    {
        switch (element)
        {
            case "author" when text.StartsWith("tc={", StringComparison.Ordinal):
                return text; // Excel's id of a thread, whose people are in another part
            case "author":
                _noteHeadings.Add($"{text}:");
                return "";
            case "creator" or "initial-creator" or "lastModifiedBy" or "printed-by" or "contributor" or "Manager":
            case "creator-initials" or "sender-initials":
            case "DisplayName" when _open.Contains("UserInfo"):
                return "";
            case "t" when _noteHeadings.Find(it => text.StartsWith(it, StringComparison.Ordinal)) is { } heading:
                return text[heading.Length..];
            default:
                return text;
        }
    }
}
