using Microsoft.AspNetCore.Http;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>The model of the question before a photo is erased.</summary>
/// <param name="Picture">The copy that staff chose.</param>
/// <param name="Uses">The items that have any of the organisation's copies.</param>
public sealed record PhotoToErase(ShownPicture Picture, ImmutableArray<PhotoUse> Uses);

/// <summary>Shows staff their pictures, also those that are not public, and uploads and erases single ones.</summary>
internal sealed class DeskPictures(IGrainFactory grains, PageRenderer renderer, PictureUploads uploads) : IDeskSection
{
    /// <summary>The hidden field which says that the page has shown items that use the photo.</summary>
    public const string Everywhere = "overalt";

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
                renderer.CreateShowPageHandler<ErasePicturePage, PhotoToErase>(FindOwnPicture)
            ),
            new("erasePicture", "POST", DeskLinks.Routes.ErasePicture(new("{id}")), Role.Editor, Erase),
        ];

    /// <summary>
    /// Answers the desk's script with the id of the picture, with a message for staff, or with the value that confirms
    /// an erased photo.
    /// </summary>
    private async Task<DeskResponse> Upload(DeskRequest request, CancellationToken cancellation)
    {
        var storedRequest = await uploads.StoreUploads(request, cancellation);
        if (storedRequest.ReadTextOrNull(PictureUploads.ErasedPictures) is { } pixels)
        {
            return new()
            {
                PageContent = pixels,
                MediaType = "text/plain; charset=utf-8",
                StatusCode = StatusCodes.Status409Conflict,
            };
        }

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

        bool? everywhere = request.ReadTextOrNull(Everywhere) is null ? null : true;
        var erased = await grains.Picture(picture.Picture.Id).Remove(request.CreateCommand(), everywhere, cancellation);
        return erased.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Updates, SharedMessages.PictureErased)
            : await renderer.RenderDeskPage<ErasePicturePage>(request.Context.WithError(erased.Refusal), picture);
    }

    private async Task<PhotoToErase?> FindOwnPicture(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<PictureId>() is not { } id)
        {
            return null;
        }

        var picture = (await grains.Picture(id).GetForCaller(request.By, cancellation)).Value;
        if (picture is null || picture.Owner != request.Organisation)
        {
            return null;
        }

        var uses = await grains.Picture(id).ListUsesOfCopies(request.By, cancellation);
        return uses.Succeeded ? new(picture.Picture, uses.Value) : null;
    }

    private async Task<DeskResponse> ServePicture(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<PictureId>() is { } id
        && request.RouteNumber("bredde") is { } width
        && (await grains.Picture(id).GetForCaller(request.By, cancellation)).Succeeded
        && await grains.PictureQueries.GetFile(id, width, cancellation) is { } file
            ? new() { FileContent = file.Content, MediaType = "image/jpeg" }
            : new()
            {
                PageContent = "",
                MediaType = "text/plain",
                StatusCode = 404,
            };
}
