using System.IO.Compression;
using System.Text;

namespace NetworkBackend.Tests.Lists;

/// <summary>Writes the smallest files that Excel and Word open.</summary>
internal static class OfficeFiles
{
    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string Sheets = "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";
    private const string Words = "xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main'";

    /// <summary>Style 1 is struck out, 2 white, 3 white on black, and 4 has the format for numbers.</summary>
    public static byte[] Excel(
        string sheet,
        string format = "",
        string other = "",
        int open = 0,
        string properties = ""
    ) =>
        Zip(
            ("_rels/.rels", Related(("officeDocument", "/xl/workbook.xml"))),
            (
                "xl/_rels/workbook.xml.rels",
                Related(
                    ("worksheet", "one.xml"),
                    ("worksheet", "../xl/two.xml"),
                    ("styles", "styles.xml"),
                    ("sharedStrings", "none.xml")
                )
            ),
            (
                "xl/workbook.xml",
                $"""
                <workbook {Sheets} xmlns:r='{Relations}'><workbookPr {properties}/><bookViews><workbookView activeTab='{open}'/></bookViews>
                <sheets><sheet name='Høst' sheetId='1' r:id='r0'/><sheet name='Vår' sheetId='2' r:id='r1'/></sheets></workbook>
                """
            ),
            (
                "xl/styles.xml",
                $"""
                <styleSheet {Sheets}><numFmts><numFmt numFmtId='164' formatCode='{format}'/></numFmts>
                <fonts><font><strike val='0'/></font><font><strike/></font><font><color theme='0'/></font></fonts>
                <fills><fill><patternFill patternType='none'/></fill><fill><patternFill patternType='solid'><fgColor theme='1'/></patternFill></fill></fills>
                <cellXfs><xf/><xf fontId='1'/><xf fontId='2'/><xf fontId='2' fillId='1'/>
                <xf numFmtId='{(int.TryParse(format, out var id) && id > 0 ? id : 164)}'/></cellXfs>
                <dxfs><dxf><font><strike/></font></dxf></dxfs></styleSheet>
                """
            ),
            ("xl/one.xml", $"<worksheet {Sheets}>{sheet}</worksheet>"),
            ("xl/two.xml", $"<worksheet {Sheets}>{other}</worksheet>")
        );

    public static string Data(params string[] rows) => $"<sheetData>{string.Concat(rows)}</sheetData>";

    /// <summary>A row of a sheet. Its cells are texts between semicolons, or XML.</summary>
    public static string Row(string cells, string attributes = "", int style = 0)
    {
        var content = string.Concat(
            cells
                .Split(';')
                .Select(it => it.StartsWith('<') ? it : $"<c t='inlineStr' s='{style}'><is><t>{it}</t></is></c>")
        );
        return $"<row {attributes}>{content}</row>";
    }

    public static string Merged(params string[] areas) =>
        $"<mergeCells>{string.Concat(areas.Select(it => $"<mergeCell ref='{it}'/>"))}</mergeCells>";

    /// <summary>The style "Ute" is struck out through the one that it is based on.</summary>
    public static byte[] Word(string body) =>
        Zip(
            ("_rels/.rels", Related(("officeDocument", "word/document.xml"))),
            ("word/_rels/document.xml.rels", Related(("styles", "styles.xml"))),
            (
                "word/styles.xml",
                $"""
                <w:styles {Words}><w:style w:styleId='Strek'><w:rPr><w:strike/></w:rPr></w:style>
                <w:style w:styleId='Skjult'><w:rPr><w:vanish/></w:rPr></w:style>
                <w:style w:styleId='Ute'><w:basedOn w:val='Strek'/></w:style></w:styles>
                """
            ),
            ("word/document.xml", $"<w:document {Words}><w:body>{body}</w:body></w:document>")
        );

    public static string Table(params string[] rows) => $"<w:tbl>{string.Concat(rows)}</w:tbl>";

    /// <summary>A row of a table. Its cells are texts between semicolons, or the XML of what is in them.</summary>
    public static string TableRow(string cells, string look = "", string properties = "")
    {
        var content = string.Concat(
            cells.Split(';').Select(it => $"<w:tc>{(it.StartsWith('<') ? it : $"<w:p>{Run(it, look)}</w:p>")}</w:tc>")
        );
        return $"<w:tr><w:trPr>{properties}</w:trPr>{content}</w:tr>";
    }

    public static string Run(string text, string look = "") => $"<w:r><w:rPr>{look}</w:rPr><w:t>{text}</w:t></w:r>";

    public static string Wide(string text, int span) =>
        $"<w:tcPr><w:gridSpan w:val='{span}'/></w:tcPr><w:p>{Run(text)}</w:p>";

    private static string Related(params (string Kind, string Target)[] all) =>
        $"<Relationships>{string.Concat(all.Select((it, index) => $"<Relationship Id='r{index}' Type='{Relations}/{it.Kind}' Target='{it.Target}'/>"))}</Relationships>";

    private static byte[] Zip(params (string Path, string Xml)[] parts)
    {
        using MemoryStream file = new();
        using (ZipArchive zip = new(file, ZipArchiveMode.Create))
        {
            foreach (var (path, xml) in parts)
            {
                using var part = zip.CreateEntry(path, CompressionLevel.Fastest).Open();
                part.Write(Encoding.UTF8.GetBytes(xml));
            }
        }

        return file.ToArray();
    }
}
