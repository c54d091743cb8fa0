using System.Globalization;
using System.Text;
using System.Xml;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>
/// Reads one part of a document, and sorts its text: what is there to be read, and what readers can find besides.
/// </summary>
/// <param name="part">Its kind.</param>
/// <param name="isEmbedded">True in a document within another one. Nothing of it is searched.</param>
/// <param name="styles">Those of its document.</param>
/// <param name="output">Takes the text.</param>
internal sealed class XmlTextExtractor(DocumentPart part, bool isEmbedded, HidingStyles styles, FileTextOutput output)
{
    /// <summary>Shorter numbers identify nobody. A telephone number has eight digits.</summary>
    private const double MinNumber = 1e7;

    /// <summary>Beyond this, a spreadsheet has lost digits.</summary>
    private const double MaxNumber = 1e15;

    /// <summary>The open elements, by their local names.</summary>
    private readonly Stack<string> _open = new();

    /// <summary>
    /// The paragraph before tracked changes, with hidden words. The check needs whole sentences: a name, and what is
    /// said of the person.
    /// </summary>
    private readonly StringBuilder _original = new();

    private readonly PictureDetector _pictures = new();
    private readonly HiddenRunDetector _runs = new(styles);
    private bool _hasHiddenWords;
    private bool _hasText;
    private string? _cellType;

    private FileTextKind CurrentTextKind =>
        isEmbedded || part == DocumentPart.Remarks || _open.Any(it => it is "annotation" or "tracked-changes")
            ? FileTextKind.Unsearched
            : FileTextKind.Searched;

    public void WriteText(XmlReader xml)
    {
        while (!output.IsFull && xml.Read())
        {
            switch (xml.NodeType)
            {
                case XmlNodeType.Element:
                    OnElementStart(xml);
                    break;
                case XmlNodeType.EndElement:
                    OnElementEnd(_open.Pop());
                    break;
                case XmlNodeType.Text
                or XmlNodeType.CDATA
                or XmlNodeType.Whitespace
                or XmlNodeType.SignificantWhitespace when _open.Count > 0:
                    WriteElementText(xml.Value, _open.Peek());
                    break;
            }
        }

        output.HasPicture |= _pictures.HasAnyPicture;
        if (
            part != DocumentPart.Remarks
            && (
                _pictures.HasLargePicture
                || (_pictures.HasAnyPicture && !_hasText && part is DocumentPart.Page or DocumentPart.Html)
            )
        )
        {
            output.MarkIncomplete();
        }
    }

    private void OnElementStart(XmlReader xml)
    {
        var name = xml.LocalName;
        var isEmpty = xml.IsEmptyElement;
        _pictures.OnElementStart(xml);
        _cellType = name == "c" ? xml.GetAttribute("t") : _cellType;
        _runs.OnElementStart(xml, _open);
        while (xml.MoveToNextAttribute())
        {
            WriteTextOfAttribute(name, xml.LocalName, xml.Value);
        }

        if (
            name is "br" or "cr" or "tab" or "ptab" or "line-break"
            || (name == "s" && part == DocumentPart.OpenDocument)
        )
        {
            WriteBodyText(name == "s" ? " " : "\n");
        }

        if (name == "noBreakHyphen")
        {
            WriteBodyText("-");
        }

        SeparateWordsAtBlock(name);

        // A comment, a footnote or a text box: its first number must not run together with the date or the mark before
        // it.
        if (name == "p" && _open.Any(it => it is "p" or "h"))
        {
            WriteBodyText("\n");
        }

        if (!isEmpty)
        {
            _open.Push(name);
        }
    }

    private void OnElementEnd(string name)
    {
        _pictures.OnElementEnd(name);
        SeparateWordsAtBlock(name);
        _runs.OnElementEnd(name);
        if (IsLineEndingElement(name) && part != DocumentPart.Properties)
        {
            output.Write(CurrentTextKind, "\n");
            output.WriteLine(FileTextKind.Unsearched, _hasHiddenWords ? _original.ToString() : null);
            _original.Clear();
            _hasHiddenWords = false;
        }
    }

    private static bool IsLineEndingElement(string name) =>
        name is "p" or "h" or "si" or "is" or "text" or "li" or "td" or "th" or "div" or "title"
        || name is ['h', >= '1' and <= '6'];

    /// <summary>
    /// In HTML, words can stand directly before and after a block. So can the mark of a footnote in OpenDocument.
    /// </summary>
    private void SeparateWordsAtBlock(string name)
    {
        var isBlock =
            name
            is "p"
                or "div"
                or "ul"
                or "ol"
                or "dt"
                or "dd"
                or "blockquote"
                or "pre"
                or "hr"
                or "table"
                or "caption"
                or "figcaption"
                or "section"
                or "article"
                or "aside"
                or "header"
                or "footer"
                or "address"
                or "body"
                or ['h', >= '1' and <= '6'];
        if ((part == DocumentPart.Html && isBlock) || name == "note-citation")
        {
            WriteBodyText("\n");
        }
    }

    private void WriteElementText(string text, string element)
    {
        switch (part, element)
        {
            case (DocumentPart.Properties, "creator"):
                output.WriteDocumentProperty(FileTextKind.Author, text);
                break;
            case (DocumentPart.Properties, "title"):
                output.WriteDocumentProperty(isEmbedded ? FileTextKind.Unsearched : FileTextKind.Title, text);
                break;
            case (DocumentPart.Properties, "subject" or "description" or "keywords" or "keyword" or "Company"):
            case (DocumentPart.OpenDocument, "desc" or "title") when _open.Contains("frame"):
                output.WriteLine(FileTextKind.Unsearched, text);
                break;
            case (DocumentPart.Shown or DocumentPart.Remarks, "v"):
                WriteCellValue(text);
                break;
            case (
                DocumentPart.Shown,
                "oddHeader"
                    or "oddFooter"
                    or "evenHeader"
                    or "evenFooter"
                    or "firstHeader"
                    or "firstFooter"
            ):
                output.WriteLine(
                    CurrentTextKind,
                    text.Replace("&L", "\n", StringComparison.Ordinal)
                        .Replace("&C", "\n", StringComparison.Ordinal)
                        .Replace("&R", "\n", StringComparison.Ordinal)
                ); // the codes for left, centre and right
                break;
            case (
                DocumentPart.Page
                    or DocumentPart.Shown
                    or DocumentPart.Remarks,
                "t"
                    or "delText"
                    or "instrText"
                    or "delInstrText"
                    or "text"
            ):
            case (DocumentPart.OpenDocument, not "binary-data") when _open.Any(it => it is "p" or "h"):
            case (DocumentPart.Html, not ("script" or "style")):
                WriteBodyText(text.Replace(Hyphenation.SoftHyphen, "", StringComparison.Ordinal));
                break;
        }
    }

    private void WriteBodyText(string words)
    {
        var isHidden = _runs.IsHidden || _open.Any(it => it is "del" or "moveFrom" or "instrText");
        _hasHiddenWords |= isHidden;
        if (isHidden || !_open.Any(it => it is "ins" or "moveTo"))
        {
            _original.Append(words);
        }

        if (!isHidden)
        {
            output.Write(CurrentTextKind, words);
            _hasText |= !string.IsNullOrWhiteSpace(words) && !_open.Contains("head");
        }
    }

    /// <summary>
    /// The value of a cell or of a chart. Of the type <c>s</c> it is only the index of a shared text.
    /// </summary>
    private void WriteCellValue(string value)
    {
        if (_cellType == "str" || _open.Contains("strCache"))
        {
            output.WriteLine(CurrentTextKind, value);
        }
        else if (_cellType is null or "n")
        {
            WriteCellNumber(value);
        }
    }

    /// <summary>
    /// A spreadsheet stores a typed identity or telephone number as a number: without a first zero or plus, and in some
    /// programs with an exponent. Whole thousands are amounts.
    /// </summary>
    private void WriteCellNumber(string value)
    {
        if (
            !double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            || number is < MinNumber or >= MaxNumber
            || !double.IsInteger(number)
        )
        {
            return;
        }

        var digits = number.ToString("0", CultureInfo.InvariantCulture);
        var typed = digits.Length switch
        {
            8 when digits.EndsWith("000", StringComparison.Ordinal) => null,
            10 when digits.StartsWith("47", StringComparison.Ordinal) => $"+{digits}",
            10 => $"0{digits}",
            _ => digits,
        };

        // The semicolon keeps the numbers of several cells from being read as one.
        output.WriteLine(FileTextKind.Unsearched, typed is null ? null : $"{typed};");
    }

    private void WriteTextOfAttribute(string element, string name, string value)
    {
        switch (element, name)
        {
            case ("table-cell", "value") or ("n", "v"):
                WriteCellNumber(value);
                break;
            case (_, "descr" or "alt" or "current-value") or ("sheet", "name") or ("s", "v"):
            case (_, "Target" or "href")
                when value.StartsWith("mailto:", StringComparison.Ordinal)
                    || value.StartsWith("tel:", StringComparison.Ordinal):
                output.WriteLine(FileTextKind.Unsearched, value);
                break;
        }
    }
}
