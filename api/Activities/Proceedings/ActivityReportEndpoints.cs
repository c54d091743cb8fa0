using NetworkBackend.Activities;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Proceedings;

internal static class ActivityReportEndpoints
{
    // csharpier-ignore
    public static void MapReports(this RouteGroupBuilder group)
    {
        group.MapMethods("/{id}/report.md", Endpoints.Read, new Report(ActivityFileFormat.Markdown).Give).Is(ProceedingsOperations.ReportMarkdown)
            .AnswersFile(DocumentTypes.Markdown);
        group.MapMethods("/{id}/report.html", Endpoints.Read, new Report(ActivityFileFormat.Html).Give).Is(ProceedingsOperations.ReportHtml)
            .AnswersFile(DocumentTypes.Html);
        group.MapMethods("/{id}/report.docx", Endpoints.Read, new Report(ActivityFileFormat.Docx).Give).Is(ProceedingsOperations.ReportDocx)
            .AnswersFile(DocumentTypes.Docx);
    }

    private sealed record Report(ActivityFileFormat Format)
    {
        public async Task<FileResult> Give(
            ActivityId id,
            Caller caller,
            IGrainFactory grains,
            CancellationToken cancellation
        ) => (await grains.Proceedings(id).Report(caller.ForActivities(), Format, cancellation)).ToResult(id.Value);
    }
}
