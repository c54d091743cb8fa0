using System.Globalization;
using System.Text;
using System.Xml;

namespace NetworkBackend.Lists.Files;

/// <summary>
/// Walks through XML without keeping it. Names are compared without their namespaces, which programs write in several
/// ways.
/// </summary>
internal static class XmlWalking
{
    /// <summary>The reader keeps every open element, and the readers of tables recurse.</summary>
    private const int MaxDepth = 200;

    /// <summary>
    /// The names of the children of the current element. At each, the reader stands on that child; the caller may read
    /// it or not.
    /// </summary>
    public static IEnumerable<string> StepThroughChildren(this XmlReader xml)
    {
        var depth = xml.Depth;
        var isEmpty = xml.IsEmptyElement;
        while (!isEmpty && TryReadNextDescendant(xml, depth))
        {
            if (xml.NodeType == XmlNodeType.Element && xml.Depth == depth + 1)
            {
                yield return xml.LocalName;
            }
        }
    }

    /// <summary>Stops at each child of this name.</summary>
    public static IEnumerable<string> StepThroughChildren(this XmlReader xml, string name) =>
        xml.StepThroughChildren().Where(it => it == name);

    /// <summary>Reads the text in the current element.</summary>
    public static string ReadText(this XmlReader xml)
    {
        StringBuilder text = new();
        var depth = xml.Depth;
        var isEmpty = xml.IsEmptyElement;
        while (!isEmpty && TryReadNextDescendant(xml, depth))
        {
            text.Append(xml.Value);
        }

        return text.ToString();
    }

    public static string? AttributeValue(this XmlReader xml, string name)
    {
        string? value = null;
        for (var has = xml.MoveToFirstAttribute(); has && value is null; has = xml.MoveToNextAttribute())
        {
            value = xml.LocalName == name && xml.Prefix != "xmlns" ? xml.Value : null;
        }

        xml.MoveToElement();
        return value;
    }

    public static int? NumberAttribute(this XmlReader xml, string name) =>
        int.TryParse(xml.AttributeValue(name), CultureInfo.InvariantCulture, out var number) ? number : null;

    public static bool IsAttributeZero(this XmlReader xml, string name) =>
        double.TryParse(xml.AttributeValue(name), CultureInfo.InvariantCulture, out var number) && number == 0;

    public static bool IsAttributeTrue(this XmlReader xml, string name) => xml.AttributeValue(name) is "1" or "true";

    /// <summary>An element such as <c>strike</c> switches something on, unless its value says the opposite.</summary>
    public static bool IsSwitchedOn(this XmlReader xml) => xml.AttributeValue("val") is not ("0" or "false" or "off");

    private static bool TryReadNextDescendant(XmlReader xml, int depth) =>
        xml.Read() && (xml.Depth <= MaxDepth ? xml.Depth > depth : throw new ListFileException(ListFileError.NoTable));
}
