using NetworkBackend.Activities;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http;

namespace NetworkBackend.Api.Minutes;

internal static class ActivityReportEndpoints
{
    // csharpier-ignore
    public static void MapReports(this RouteGroupBuilder group)
    {
        group.MapMethods("/{id}/report.md", Endpoints.GetAndHeadMethods, new Report(ActivityFileFormat.Markdown).Download)
            .WithOperation(MinutesOperations.ReportMarkdown)
            .ProducesFile(DocumentMediaTypes.Markdown);
        group.MapMethods("/{id}/report.html", Endpoints.GetAndHeadMethods, new Report(ActivityFileFormat.Html).Download)
            .WithOperation(MinutesOperations.ReportHtml)
            .ProducesFile(DocumentMediaTypes.Html);
        group.MapMethods("/{id}/report.docx", Endpoints.GetAndHeadMethods, new Report(ActivityFileFormat.Docx).Download)
            .WithOperation(MinutesOperations.ReportDocx)
            .ProducesFile(DocumentMediaTypes.Docx);
    }

    private sealed record Report(ActivityFileFormat Format)
    {
        public async Task<FileResult> Download(
            ActivityId id,
            Caller caller,
            IGrainFactory grains,
            CancellationToken cancellation
        ) =>
            (
                await grains.Minutes(id).GetReportFile(caller.PublicIfLackingActivityScope(), Format, cancellation)
            ).ToFileResult(id.Value);
    }
}
