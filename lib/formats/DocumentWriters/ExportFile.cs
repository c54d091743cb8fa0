using System.Text;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>The file formats of exports.</summary>
internal enum ExportFormat
{
    Markdown,
    Html,
    Docx,
}

/// <summary>Renders a document as a file. The same document always gives the same bytes.</summary>
internal static class ExportFile
{
    public static byte[] Render(DocumentModel model, ExportFormat format) =>
        format switch
        {
            ExportFormat.Markdown => Encoding.UTF8.GetBytes(MarkdownExport.Render(model)),
            ExportFormat.Html => Encoding.UTF8.GetBytes(HtmlExport.Render(model)),
            _ => OfficeExport.Render(model),
        };
}
