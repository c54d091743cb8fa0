using System.Runtime.InteropServices;
using NetworkBackend.Formats.DocumentWriters;

namespace NetworkBackend.Activities;

/// <summary>Renders documents about activities as files.</summary>
internal static class ActivityFiles
{
    /// <summary>Renders the file on the thread pool, so that the calling grain can serve others meanwhile.</summary>
    public static async Task<ActivityFile> Render(
        DocumentModel sheet,
        ActivityFileFormat format,
        CancellationToken cancellation
    )
    {
        var content = await Task.Run(() => ExportFile.Render(sheet, ToExportFormat(format)), cancellation);
        return new(format, ImmutableCollectionsMarshal.AsImmutableArray(content));
    }

    private static ExportFormat ToExportFormat(ActivityFileFormat format) =>
        format switch
        {
            ActivityFileFormat.Markdown => ExportFormat.Markdown,
            ActivityFileFormat.Html => ExportFormat.Html,
            _ => ExportFormat.Docx,
        };
}
