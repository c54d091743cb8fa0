using System.Text;
using System.Xml;
using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Lists.Files.Word;

/// <summary>Collects the text of a cell or a paragraph as its author sees it, with tracked changes accepted.</summary>
/// <param name="styles">The document's styles.</param>
/// <param name="readTable">Reads a table within the text, and returns what it says.</param>
internal sealed class WordText(WordStyles styles, Func<XmlReader, string> readTable)
{
    private readonly StringBuilder text = new();

    public bool HasHiddenText { get; private set; }

    public override string ToString() => text.ToString().Trim();

    /// <summary>Adds the element that the reader stands on.</summary>
    public void AppendCurrentElement(XmlReader xml, TextFormatting look = default)
    {
        switch (xml.LocalName)
        {
            case "t":
                Add(xml.ReadText(), look);
                break;
            case "tab" or "ptab":
                Add(" ", look);
                break;
            case "br" or "cr":
                Add("\n", look);
                break;
            case "noBreakHyphen":
                Add("-", look);
                break;
            case "sym":
                Add(ReadSymbol(xml), look);
                break;
            case "tbl":
                Add($"{readTable(xml)}\n", default);
                break;
            case "del" or "moveFrom" or "sdtPr": // Deleted text, and the settings of a field.
            case "Fallback": // The copy of a text box for older versions of Word.
                break;
            case "sdt":
                AppendFormField(xml, look);
                break;
            default:
                AppendChildElements(xml, look);
                break;
        }
    }

    private void AppendChildElements(XmlReader xml, TextFormatting look)
    {
        var isParagraph = xml.LocalName == "p";
        foreach (var element in xml.StepThroughChildren())
        {
            switch (element)
            {
                case "pPr":
                    look = styles.FormattingOfStyle(
                        xml.StepThroughChildren("pStyle").Select(_ => xml.AttributeValue("val")).FirstOrDefault()
                    );
                    break;
                case "rPr":
                    look = styles.ReadRunFormatting(xml).InheritFrom(look);
                    break;
                default:
                    AppendCurrentElement(xml, look);
                    break;
            }
        }

        if (isParagraph)
        {
            Add("\n", look: default);
        }
    }

    /// <summary>A field of a form that nobody has filled in says "Klikk her for å skrive inn tekst".</summary>
    private void AppendFormField(XmlReader xml, TextFormatting look)
    {
        var isPrompt = false;
        foreach (var element in xml.StepThroughChildren())
        {
            isPrompt |= element == "sdtPr" && xml.StepThroughChildren("showingPlcHdr").Any(_ => xml.IsSwitchedOn());
            if (element == "sdtContent" && !isPrompt)
            {
                AppendChildElements(xml, look);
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

    private void Add(string part, TextFormatting look)
    {
        if (look.IsHidden == true)
        {
            HasHiddenText |= !string.IsNullOrWhiteSpace(part);
            return;
        }

        var isLeadingSpace = text.Length == 0 && string.IsNullOrWhiteSpace(part);
        if (text.Length <= VisibleTable.MostCharacters && !isLeadingSpace)
        {
            text.Append(look.IsStruckOut == true ? CellMarks.MarkAsStruck(part) : part);
        }
    }
}
