using NetworkBackend.Activities;
using NetworkBackend.Api.Http;

namespace NetworkBackend.Api.Activities;

internal static class CertificateEndpoints
{
    // csharpier-ignore
    public static void MapCertificates(this RouteGroupBuilder group)
    {
        group.MapMethods("/{id}/registrations/{registration}/certificate.md", Endpoints.GetAndHeadMethods, new Certificate(ActivityFileFormat.Markdown).Download)
            .WithOperation(ActivityOperations.CertifyMarkdown).ProducesFile(DocumentMediaTypes.Markdown);
        group.MapMethods("/{id}/registrations/{registration}/certificate.html", Endpoints.GetAndHeadMethods, new Certificate(ActivityFileFormat.Html).Download)
            .WithOperation(ActivityOperations.CertifyHtml).ProducesFile(DocumentMediaTypes.Html);
        group.MapMethods("/{id}/registrations/{registration}/certificate.docx", Endpoints.GetAndHeadMethods, new Certificate(ActivityFileFormat.Docx).Download)
            .WithOperation(ActivityOperations.CertifyDocx).ProducesFile(DocumentMediaTypes.Docx);
    }

    private sealed record Certificate(ActivityFileFormat Format)
    {
        public async Task<FileResult> Download(
            ActivityId id,
            RegistrationId registration,
            Caller caller,
            IGrainFactory grains,
            CancellationToken cancellation
        )
        {
            var outcome = await grains
                .Activity(id)
                .GetCertificate(caller, new CertificateQuery(registration, Format), cancellation);
            return outcome.ToFileResult("certificate") with { IsSensitive = true };
        }
    }
}
