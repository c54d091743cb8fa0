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
    public void Read(XmlReader xml, TextLook look = default)
    {
        switch (xml.LocalName)
        {
            case "t":
                Add(xml.Text(), look);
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
                Add(SymbolOf(xml), look);
                break;
            case "tbl":
                Add($"{readTable(xml)}\n", default);
                break;
            case "del" or "moveFrom" or "sdtPr": // Deleted text, and the settings of a field.
            case "Fallback": // The copy of a text box for older versions of Word.
                break;
            case "sdt":
                ReadField(xml, look);
                break;
            default:
                ReadChildren(xml, look);
                break;
        }
    }

    private void ReadChildren(XmlReader xml, TextLook look)
    {
        var isParagraph = xml.LocalName == "p";
        foreach (var element in xml.Children())
        {
            switch (element)
            {
                case "pPr":
                    look = styles.Named(xml.Children("pStyle").Select(_ => xml.Attribute("val")).FirstOrDefault());
                    break;
                case "rPr":
                    look = styles.LookOf(xml).Over(look);
                    break;
                default:
                    Read(xml, look);
                    break;
            }
        }

        if (isParagraph)
        {
            Add("\n", look: default);
        }
    }

    /// <summary>A field of a form that nobody has filled in says "Klikk her for å skrive inn tekst".</summary>
    private void ReadField(XmlReader xml, TextLook look)
    {
        var isPrompt = false;
        foreach (var element in xml.Children())
        {
            isPrompt |= element == "sdtPr" && xml.Children("showingPlcHdr").Any(_ => xml.IsOn());
            if (element == "sdtContent" && !isPrompt)
            {
                ReadChildren(xml, look);
            }
        }
    }

    /// <summary>Ticks, dashes and arrows from the fonts with symbols; other symbols are decoration.</summary>
    private static string SymbolOf(XmlReader xml) =>
        xml.Attribute("char")?.ToUpperInvariant() switch
        {
            "F0FC" or "F0FE" => "✓",
            "F02D" or "F0BE" or "F0E0" or "F0E8" or "F0AE" => "–",
            _ => " ",
        };

    private void Add(string part, TextLook look)
    {
        if (look.IsHidden == true)
        {
            HasHiddenText |= !string.IsNullOrWhiteSpace(part);
            return;
        }

        var isLeadingSpace = text.Length == 0 && string.IsNullOrWhiteSpace(part);
        if (text.Length <= SeenTable.MostCharacters && !isLeadingSpace)
        {
            text.Append(look.IsStruck == true ? CellMarks.Struck(part) : part);
        }
    }
}
