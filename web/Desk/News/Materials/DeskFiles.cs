using System.Globalization;
using NetworkBackend.Files;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Web.Desk.Materials;

/// <summary>The files that an organisation's staff may see, also those that are not public.</summary>
internal sealed class DeskFiles(IGrainFactory grains) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
        [new("deskFile", "GET", DeskLinks.Routes.HomePath + FileUrls.Folder + "/{id}/{navn}", Role.Reader, ServeFile)];

    private async Task<DeskResponse> ServeFile(DeskRequest request, CancellationToken cancellation)
    {
        var hasVersion = int.TryParse(
            request.Query[FileUrls.Version],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var wanted
        );
        int? number = hasVersion ? wanted : null;
        return
            request.RouteId<FileId>() is { } id
            && await grains.FileQueries.GetServedFile(request.By, id, number, cancellation) is { } file
            ? new() { StreamedFile = file }
            : new()
            {
                PageContent = "",
                MediaType = "text/plain",
                StatusCode = 404,
            };
    }
}
