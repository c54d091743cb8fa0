using System.Collections.Immutable;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Callers;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>Shows staff their pictures, also those that are not public, and uploads and erases single ones.</summary>
internal sealed class DeskPictures(IGrainFactory grains, PageRenderer renderer, PictureUploads uploads) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("deskPicture", "GET", DeskLinks.Routes.Pictures + "/{id}-{bredde}.jpg", Role.Reader, Show),
            new("addPicture", "POST", DeskLinks.Routes.Pictures, Role.Editor, Upload) { KeepsNothing = true },
            new(
                "erasePicturePage",
                "GET",
                DeskLinks.Routes.ErasePicture(new("{id}")),
                Role.Editor,
                renderer.Shows<ErasePicturePage, PictureView>(Own)
            ),
            new("erasePicture", "POST", DeskLinks.Routes.ErasePicture(new("{id}")), Role.Editor, Erase),
        ];

    /// <summary>Answers the desk's script with the id of the picture, or with a message for staff.</summary>
    private async Task<DeskResponse> Upload(DeskRequest request, CancellationToken cancellation)
    {
        var stored = await uploads.Store(request, cancellation);
        var id = stored.TextOrNull(PictureUploads.Id);
        return new()
        {
            Page = id ?? stored.At.Error ?? request.At.Words.UnreadablePicture,
            MediaType = "text/plain; charset=utf-8",
            Status = id is null ? StatusCodes.Status422UnprocessableEntity : StatusCodes.Status200OK,
        };
    }

    private async Task<DeskResponse> Erase(DeskRequest request, CancellationToken cancellation)
    {
        if (await Own(request, cancellation) is not { } found)
        {
            return request.ToSection();
        }

        var erased = await grains.Picture(found.Picture.Id).Remove(request.Command(), cancellation);
        return erased.Succeeded
            ? DeskResponse.To(request.At.Links.Updates, SharedMessages.Deleted)
            : await renderer.Desk<ErasePicturePage>(request.At.With(erased.Refusal), found);
    }

    private async Task<PictureView?> Own(DeskRequest request, CancellationToken cancellation)
    {
        var found = request.Id<PictureId>() is { } id
            ? (await grains.Picture(id).See(request.By, cancellation)).Value
            : null;
        return found?.Owner == request.Organisation ? found : null;
    }

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        request.Id<PictureId>() is { } id
        && request.NumberInPath("bredde") is { } width
        && (await grains.Picture(id).See(request.By, cancellation)).Succeeded
        && await grains.PictureQueries.File(id, width, cancellation) is { } file
            ? new() { File = file.Content, MediaType = "image/jpeg" }
            : new()
            {
                Page = "",
                MediaType = "text/plain",
                Status = 404,
            };
}
