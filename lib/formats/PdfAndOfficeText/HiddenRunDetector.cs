using System.Xml;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>Follows whether Word hides the current run of text, by its own formatting or by a style.</summary>
internal sealed class HiddenRunDetector(HidingStyles styles)
{
    /// <summary>For each open paragraph. Those of a text box are inside another.</summary>
    private readonly Stack<bool> _paragraphs = new();

    /// <summary>Null where the paragraph decides.</summary>
    private bool? _isRunHidden;

    public bool IsHidden => _isRunHidden ?? (_paragraphs.TryPeek(out var isHidden) && isHidden);

    /// <param name="xml">Stands at the element.</param>
    /// <param name="open">The elements around it, from the inside. Tracked changes keep former formatting deeper.</param>
    public void OnElementStart(XmlReader xml, Stack<string> open)
    {
        switch (xml.LocalName)
        {
            case "p" when !xml.IsEmptyElement:
                _paragraphs.Push(false);
                break;
            case "pStyle" when IsPropertyOf("p", open):
                _paragraphs.Pop();
                _paragraphs.Push(styles.IsHiddenBy(xml));
                break;
            case "rStyle" when IsPropertyOf("r", open):
                _isRunHidden ??= styles.IsHiddenBy(xml) ? true : null;
                break;
            case "vanish" when IsPropertyOf("r", open):
                _isRunHidden = HidingStyles.IsSwitchedOn(xml);
                break;
        }
    }

    public void OnElementEnd(string name)
    {
        if (name == "r")
        {
            _isRunHidden = null;
        }
        else if (name == "p")
        {
            _paragraphs.Pop();
        }
    }

    private static bool IsPropertyOf(string element, Stack<string> open) => open.ElementAtOrDefault(1) == element;
}
