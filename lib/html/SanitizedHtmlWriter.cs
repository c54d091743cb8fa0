using System.Text;

namespace NetworkBackend.Html;

/// <summary>Writes HTML and escapes all special characters.</summary>
internal sealed class SanitizedHtmlWriter
{
    private const string EmptyParagraph = "<p>";

    private readonly StringBuilder _html = new();
    private bool _lineHasText;

    /// <summary>What is written before the next word, if that comes on the same line.</summary>
    private string _separator = "";

    /// <summary>Ends the line, where a block is removed.</summary>
    public void QueueLineBreak() => _separator = "<br>";

    /// <summary>Ends the word, unless white space does.</summary>
    public void QueueWordSeparator() => _separator = _separator.Length == 0 ? " " : _separator;

    public void OpenElement(string name, IEnumerable<(string Name, string Value)> attributes)
    {
        _lineHasText &= HtmlAllowlist.IsInline(name);
        WritePendingSeparator();
        _html.Append('<').Append(name);
        foreach (var (attribute, value) in attributes)
        {
            _html.Append(' ').Append(attribute).Append("=\"");
            WriteEscaped(value);
            _html.Append('"');
        }

        _html.Append('>');
    }

    /// <summary>Writes the closing tag, except for void elements. Removes an empty paragraph.</summary>
    public void CloseElement(string name)
    {
        _lineHasText &= HtmlAllowlist.IsInline(name);
        if (
            name == "p"
            && _html.Length >= EmptyParagraph.Length
            && _html.ToString(_html.Length - EmptyParagraph.Length, EmptyParagraph.Length) == EmptyParagraph
        )
        {
            _html.Length -= EmptyParagraph.Length;
        }
        else if (name is not ("br" or "hr"))
        {
            _html.Append("</").Append(name).Append('>');
        }
    }

    public void WriteText(string text)
    {
        if (_separator == " " && text is [var first, ..] && !char.IsLetterOrDigit(first))
        {
            _separator = "";
        }

        if (!string.IsNullOrWhiteSpace(text))
        {
            WritePendingSeparator();
            _lineHasText = true;
        }

        WriteEscaped(text);
    }

    private void WritePendingSeparator()
    {
        if (_lineHasText && !(_separator == " " && char.IsWhiteSpace(_html[^1])))
        {
            _html.Append(_separator);
        }

        _separator = "";
    }

    private void WriteEscaped(string text)
    {
        foreach (var c in text)
        {
            _ = c switch
            {
                '&' => _html.Append("&amp;"),
                '<' => _html.Append("&lt;"),
                '>' => _html.Append("&gt;"),
                '"' => _html.Append("&quot;"),
                '\'' => _html.Append("&#39;"),
                '`' => _html.Append("&#96;"),
                '\0' => _html,
                _ => _html.Append(c),
            };
        }
    }

    public override string ToString() => _html.ToString();
}
