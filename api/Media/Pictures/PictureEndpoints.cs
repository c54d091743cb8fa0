using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Pictures;

internal sealed class PictureEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Pictures", "Pictures that centres upload, for updates, activities and the centres' own pages.");

    private const string MediaType = "image/jpeg";

    /// <summary>
    /// Browsers and proxies keep the file and ask each time whether it is still there, so that a deleted picture
    /// disappears at once.
    /// </summary>
    private const string ForEverybody = "public, no-cache";

    /// <summary>As for files: no copy outlasts a membership or a role.</summary>
    private const string ForStaffAndMembers = "private, no-store";

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/pictures").InChapter(Chapter);
        group.MapPost("", Upload).WithOperation(PictureOperations.UploadPicture);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(PictureOperations.GetPicture);
        group.MapPatch("/{id}", ChangeDescription).WithOperation(PictureOperations.DescribePicture);
        group.MapDelete("/{id}", Delete).WithOperation(PictureOperations.DeletePicture);
        routes
            .Files.MapMethods("/pictures/{id}-{width}.jpg", Endpoints.GetAndHeadMethods, ServeImageIfVisible)
            .WithOperation(PictureOperations.GetPictureFile)
            .ProducesFile(MediaType)
            .InChapter(Chapter);
    }

    private static async Task<ApiResult<PictureResponse>> Upload(
        PictureUpload upload,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var stored = await grains
            .Picture(upload.Made)
            .Store(upload.Command!, upload.Owner, upload.Caption, upload.Files, cancellation);
        if (stored.Refusal?.Kind == RefusalKind.Gone && !upload.HasExternalId)
        {
            stored = await DescribeErasedCopy(upload, grains, cancellation) ?? stored;
        }

        var result = stored.ToResult(PictureResponse.From);
        var isNew = stored.Position > 0;
        if (!isNew)
        {
            return result with { Status = StatusCodes.Status200OK };
        }

        return result with
        {
            Location = $"/v1/pictures/{upload.Made}",
        };
    }

    /// <summary>
    /// Only programs that send external ids expect a refusal. Others would stop, so they get an id that posts ignore.
    /// </summary>
    private static async Task<Outcome<PictureView>?> DescribeErasedCopy(
        PictureUpload upload,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var files = upload.Files;
        if (await grains.PictureQueries.GetErasedCopy(Photo.Of(upload.Owner, files), cancellation) is not { } id)
        {
            return null;
        }

        ShownPicture picture = new(id, upload.Caption, [.. files.Select(it => it.Width)], files[^1].Height);
        return new PictureView(upload.Owner, Version: 0, picture) { IsErased = true };
    }

    private static async Task<ApiResult<PictureResponse>> Get(
        PictureId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Picture(id).GetForCaller(PublicIfLackingPictureScope(caller), cancellation)).ToResult(
            PictureResponse.From
        );

    private static async Task<ApiResult<PictureResponse>> ChangeDescription(
        PictureId id,
        Write<PicturePatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var current = await grains.Picture(id).GetForCaller(write.Command.By, cancellation);
        if (!current.Succeeded)
        {
            return current.Refusal.ToProblem();
        }

        var caption = write.Body.ApplyToCaption(current.Value.Picture.Caption);
        var outcome = await grains.Picture(id).SetCaption(write.Command, caption, cancellation);
        return outcome.ToResult(PictureResponse.From);
    }

    private static async Task<ApiResult<NoContent>> Delete(
        PictureId id,
        PictureDeletion deletion,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var command = deletion.AddToFingerprint(write.Command);
        var removed = await grains.Picture(id).Remove(command, deletion.Everywhere, cancellation);
        if (removed.Refusal is not { Code: "picture.copy_in_use" } refusal)
        {
            return removed.ToResult(_ => NoContent.Instance);
        }

        var uses = await grains.Picture(id).ListUsesOfCopies(command.By, cancellation);
        return uses.Succeeded ? PictureDeletion.AddUses(refusal.ToProblem(), uses.Value) : uses.Refusal.ToProblem();
    }

    private static async Task ServeImageIfVisible(
        PictureId id,
        int width,
        PicturePass pass,
        PictureCache cache,
        IGrainFactory grains,
        HttpContext http
    )
    {
        var isPublic = await cache.AudienceOf(id, http.RequestAborted) == PictureAudience.Everybody;
        var isSeen = isPublic || await IsVisibleToCaller(id, pass, grains, http);
        if (!isSeen || await cache.FindFileClosestToWidth(id, width, http.RequestAborted) is not { } picture)
        {
            await NotFound.ExecuteAsync(http);
            return;
        }

        SecurityHeaders.WriteForUntrustedDocument(http);
        await picture.SendOrNotModified(http, isPublic ? ForEverybody : ForStaffAndMembers);
    }

    private static async Task<bool> IsVisibleToCaller(
        PictureId id,
        PicturePass pass,
        IGrainFactory grains,
        HttpContext http
    )
    {
        var caller = http.Caller();
        if (pass.Text is not null && !http.HasValidCredential())
        {
            caller = await grains.PicturePasses.GetPassHolder(id, pass.Text, http.RequestAborted);
        }

        if (caller.Role == Role.None)
        {
            return false;
        }

        var seen = await grains.Picture(id).GetForCaller(PublicIfLackingPictureScope(caller), http.RequestAborted);
        return seen.Succeeded;
    }

    /// <summary>A key without a scope for pictures, updates or activities sees what the public sees.</summary>
    private static Caller PublicIfLackingPictureScope(Caller caller) =>
        PictureOperations.DescribePicture.IsWithinScopesOf(caller)
        || caller.MayReadUpdates()
        || ActivityOperations.ProposeActivity.IsWithinScopesOf(caller)
            ? caller
            : Caller.Public;

    private static Problem NotFound => Explanations.ProblemForCode("picture.not_found");
}
