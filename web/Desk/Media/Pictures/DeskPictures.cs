using Microsoft.AspNetCore.Http;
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
            new("deskPicture", "GET", DeskLinks.Routes.Pictures + "/{id}-{bredde}.jpg", Role.Reader, ServePicture),
            new("addPicture", "POST", DeskLinks.Routes.Pictures, Role.Editor, Upload)
            {
                SkipsKeepingUnsavedText = true,
            },
            new(
                "erasePicturePage",
                "GET",
                DeskLinks.Routes.ErasePicture(new("{id}")),
                Role.Editor,
                renderer.CreateShowPageHandler<ErasePicturePage, PictureView>(FindOwnPicture)
            ),
            new("erasePicture", "POST", DeskLinks.Routes.ErasePicture(new("{id}")), Role.Editor, Erase),
        ];

    /// <summary>Answers the desk's script with the id of the picture, or with a message for staff.</summary>
    private async Task<DeskResponse> Upload(DeskRequest request, CancellationToken cancellation)
    {
        var storedRequest = await uploads.StoreUploads(request, cancellation);
        var id = storedRequest.ReadTextOrNull(PictureUploads.Id);
        return new()
        {
            PageContent = id ?? storedRequest.Context.ErrorMessage ?? request.Context.Words.UnreadablePicture,
            MediaType = "text/plain; charset=utf-8",
            StatusCode = id is null ? StatusCodes.Status422UnprocessableEntity : StatusCodes.Status200OK,
        };
    }

    private async Task<DeskResponse> Erase(DeskRequest request, CancellationToken cancellation)
    {
        if (await FindOwnPicture(request, cancellation) is not { } picture)
        {
            return request.RedirectToSectionList();
        }

        var erased = await grains.Picture(picture.Picture.Id).Remove(request.CreateCommand(), cancellation);
        return erased.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Updates, SharedMessages.PictureErased)
            : await renderer.RenderDeskPage<ErasePicturePage>(request.Context.WithError(erased.Refusal), picture);
    }

    private async Task<PictureView?> FindOwnPicture(DeskRequest request, CancellationToken cancellation)
    {
        var picture = request.RouteId<PictureId>() is { } id
            ? (await grains.Picture(id).See(request.By, cancellation)).Value
            : null;
        return picture?.Owner == request.Organisation ? picture : null;
    }

    private async Task<DeskResponse> ServePicture(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<PictureId>() is { } id
        && request.RouteNumber("bredde") is { } width
        && (await grains.Picture(id).See(request.By, cancellation)).Succeeded
        && await grains.PictureQueries.File(id, width, cancellation) is { } file
            ? new() { FileContent = file.Content, MediaType = "image/jpeg" }
            : new()
            {
                PageContent = "",
                MediaType = "text/plain",
                StatusCode = 404,
            };
}
