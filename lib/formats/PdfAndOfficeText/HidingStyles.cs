using System.Xml;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>The styles of a Word document, as far as they hide text.</summary>
internal sealed class HidingStyles
{
    /// <summary>A damaged file can have styles that are based on each other.</summary>
    private const int MaxChainLength = 20;

    private readonly Dictionary<string, bool> _isHiding = [];
    private readonly Dictionary<string, string?> _basedOn = [];

    /// <summary>True unless an element such as <c>vanish</c> says that it is off.</summary>
    public static bool IsSwitchedOn(XmlReader element) =>
        ReadAttribute(element, "val") is not ("0" or "false" or "off");

    /// <summary>Adds the styles in <c>word/styles.xml</c>.</summary>
    public void Read(XmlReader xml)
    {
        // The properties of a style's text are at depth 3. Deeper ones are former, or for a part of a table.
        var id = "";
        while (xml.Read())
        {
            switch (xml.NodeType, xml.LocalName, xml.Depth)
            {
                case (XmlNodeType.Element, "style", 1):
                    id = ReadAttribute(xml, "styleId") ?? "";
                    break;
                case (XmlNodeType.Element, "basedOn", 2):
                    _basedOn[id] = ReadAttribute(xml, "val");
                    break;
                case (XmlNodeType.Element, "vanish", 3):
                    _isHiding[id] = IsSwitchedOn(xml);
                    break;
            }
        }
    }

    /// <summary>True if the style that an element names hides text, itself or by the style that it is based on.</summary>
    public bool IsHiddenBy(XmlReader reference)
    {
        var id = ReadAttribute(reference, "val");
        for (var step = 0; step < MaxChainLength && id is not null; step++)
        {
            if (_isHiding.TryGetValue(id, out var isHiding))
            {
                return isHiding;
            }

            id = _basedOn.GetValueOrDefault(id);
        }

        return false;
    }

    private static string? ReadAttribute(XmlReader element, string name) =>
        element.GetAttribute(name, element.NamespaceURI);
}
