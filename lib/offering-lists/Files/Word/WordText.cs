using System.Text;
using System.Xml;
using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Lists.Files.Word;

/// <summary>Collects the text of a cell or a paragraph as its author sees it, with tracked changes accepted.</summary>
/// <param name="readTable">Reads a table within the text, and returns what it says.</param>
internal sealed class WordText(WordStyles styles, Func<XmlReader, string> readTable)
{
    private readonly StringBuilder _text = new();

    public bool HasHiddenText { get; private set; }

    public override string ToString() => _text.ToString().Trim();

    /// <summary>Adds the element that the reader stands on.</summary>
    public void AppendCurrentElement(XmlReader xml, TextFormatting formatting = default)
    {
        switch (xml.LocalName)
        {
            case "t":
                Add(xml.ReadText(), formatting);
                break;
            case "tab" or "ptab":
                Add(" ", formatting);
                break;
            case "br" or "cr":
                Add("\n", formatting);
                break;
            case "noBreakHyphen":
                Add("-", formatting);
                break;
            case "sym":
                Add(ReadSymbol(xml), formatting);
                break;
            case "tbl":
                Add($"{readTable(xml)}\n", default);
                break;
            case "del" or "moveFrom" or "sdtPr": // Deleted text, and the settings of a field.
            case "Fallback": // The copy of a text box for older versions of Word.
                break;
            case "sdt":
                AppendFormField(xml, formatting);
                break;
            default:
                AppendChildElements(xml, formatting);
                break;
        }
    }

    private void AppendChildElements(XmlReader xml, TextFormatting formatting)
    {
        var isParagraph = xml.LocalName == "p";
        foreach (var element in xml.StepThroughChildren())
        {
            switch (element)
            {
                case "pPr":
                    formatting = styles.FormattingOfStyle(
                        xml.StepThroughChildren("pStyle").Select(_ => xml.AttributeValue("val")).FirstOrDefault()
                    );
                    break;
                case "rPr":
                    formatting = styles.ReadRunFormatting(xml).InheritFrom(formatting);
                    break;
                default:
                    AppendCurrentElement(xml, formatting);
                    break;
            }
        }

        if (isParagraph)
        {
            Add("\n", formatting: default);
        }
    }

    /// <summary>A field of a form that nobody has filled in says "Klikk her for å skrive inn tekst".</summary>
    private void AppendFormField(XmlReader xml, TextFormatting formatting)
    {
        var isPrompt = false;
        foreach (var element in xml.StepThroughChildren())
        {
            isPrompt |= element == "sdtPr" && xml.StepThroughChildren("showingPlcHdr").Any(_ => xml.IsSwitchedOn());
            if (element == "sdtContent" && !isPrompt)
            {
                AppendChildElements(xml, formatting);
            }
        }
    }

    /// <summary>Ticks, dashes and arrows from the fonts with symbols; other symbols are decoration.</summary>
    private static string ReadSymbol(XmlReader xml) =>
        xml.AttributeValue("char")?.ToUpperInvariant() switch
        {
            "F0FC" or "F0FE" => "✓",
            "F02D" or "F0BE" or "F0E0" or "F0E8" or "F0AE" => "–",
            _ => " ",
        };

    private void Add(string part, TextFormatting formatting)
    {
        if (formatting.IsHidden == true)
        {
            HasHiddenText |= !string.IsNullOrWhiteSpace(part);
            return;
        }

        var isLeadingSpace = _text.Length == 0 && string.IsNullOrWhiteSpace(part);
        if (_text.Length <= VisibleTable.MaxCharacters && !isLeadingSpace)
        {
            _text.Append(formatting.IsStruckOut == true ? CellMarks.MarkAsStruck(part) : part);
        }
    }
}
