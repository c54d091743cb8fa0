using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Files;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Web.Desk.Materials;

/// <summary>The files that an organisation's staff may see, also those that are not public.</summary>
internal sealed class DeskFiles(IGrainFactory grains) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages => [new("deskFile", "GET", "/desk/{organisation}/filer/{id}/{navn}", Role.Reader, Show)];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        int? number = int.TryParse(
            it.Query[FileUrls.Version],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var wanted
        )
            ? wanted
            : null;
        return it.Id<FileId>() is { } id && await grains.FileQueries.Serve(it.By, id, number, cancellation) is { } file
            ? new() { Attached = file }
            : new()
            {
                Page = "",
                MediaType = "text/plain",
                Status = 404,
            };
    }
}
