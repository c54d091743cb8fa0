using NetworkBackend.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Activities;

internal static class CertificateEndpoints
{
    // csharpier-ignore
    public static void MapCertificates(this RouteGroupBuilder group)
    {
        group.MapMethods("/{id}/registrations/{registration}/certificate.md", Endpoints.Read, new Certificate(ActivityFileFormat.Markdown).Give)
            .Is(ActivityOperations.CertifyMarkdown).AnswersFile(DocumentTypes.Markdown);
        group.MapMethods("/{id}/registrations/{registration}/certificate.html", Endpoints.Read, new Certificate(ActivityFileFormat.Html).Give)
            .Is(ActivityOperations.CertifyHtml).AnswersFile(DocumentTypes.Html);
        group.MapMethods("/{id}/registrations/{registration}/certificate.docx", Endpoints.Read, new Certificate(ActivityFileFormat.Docx).Give)
            .Is(ActivityOperations.CertifyDocx).AnswersFile(DocumentTypes.Docx);
    }

    private sealed record Certificate(ActivityFileFormat Format)
    {
        public async Task<FileResult> Give(
            ActivityId id,
            RegistrationId registration,
            Caller caller,
            IGrainFactory grains,
            CancellationToken cancellation
        )
        {
            var outcome = await grains.Activity(id).Certificate(caller, registration, Format, cancellation);
            return outcome.ToResult("certificate") with { IsSensitive = true };
        }
    }
}
