using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Callers;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Pictures;

internal sealed class PictureEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Pictures", "Pictures that centres upload, for updates, activities and the centres' own pages.");

    private const string MediaType = "image/jpeg";

    /// <summary>Browsers and proxies keep the file and ask each time whether it is still there, so that a deleted picture disappears at once.</summary>
    private const string ForEverybody = "public, no-cache";

    /// <summary>The same, but not for proxies.</summary>
    private const string ForMembers = "private, no-cache";

    private const string ForStaff = "private, no-store";

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/pictures").Under(Chapter);
        group.MapPost("", Upload).Is(PictureOperations.UploadPicture);
        group.MapMethods("/{id}", Endpoints.Read, Get).Is(PictureOperations.GetPicture);
        group.MapPatch("/{id}", Describe).Is(PictureOperations.DescribePicture);
        group.MapDelete("/{id}", Delete).Is(PictureOperations.DeletePicture);
        routes
            .Files.MapMethods("/pictures/{id}-{width}.jpg", Endpoints.Read, GetFile)
            .Is(PictureOperations.GetPictureFile)
            .AnswersFile(MediaType)
            .Under(Chapter);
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

    private static async Task<ApiResult<PictureResponse>> Get(
        PictureId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Picture(id).See(ForPictures(caller), cancellation)).ToResult(PictureResponse.From);

    private static async Task<ApiResult<PictureResponse>> Describe(
        PictureId id,
        Write<PicturePatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var current = await grains.Picture(id).See(write.Command.By, cancellation);
        if (!current.Succeeded)
        {
            return current.Refusal.ToProblem();
        }

        var caption = write.Body.Of(current.Value.Picture.Caption);
        var outcome = await grains.Picture(id).Describe(write.Command, caption, cancellation);
        return outcome.ToResult(PictureResponse.From);
    }

    private static async Task<ApiResult<NoContent>> Delete(
        PictureId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Picture(id).Remove(write.Command, cancellation)).ToResult(_ => NoContent.It);

    private static async Task GetFile(
        PictureId id,
        int width,
        PictureCache cache,
        IGrainFactory grains,
        HttpContext http
    )
    {
        var audience = await cache.AudienceOf(id, http.RequestAborted);
        var isSeen =
            audience >= PictureAudience.Members
            || (
                http.HasCredential()
                && (await grains.Picture(id).See(ForPictures(http.Caller()), http.RequestAborted)).Succeeded
            );
        if (!isSeen || await cache.Find(id, width, http.RequestAborted) is not { } picture)
        {
            await NotFound.ExecuteAsync(http);
            return;
        }

        SecurityHeaders.WriteForDocument(http);
        await picture.Serve(
            http,
            audience switch
            {
                PictureAudience.Everybody => ForEverybody,
                PictureAudience.Members => ForMembers,
                _ => ForStaff,
            }
        );
    }

    /// <summary>A key without a scope for pictures, updates or activities sees what the public sees.</summary>
    private static Caller ForPictures(Caller caller) =>
        PictureOperations.DescribePicture.IsWithin(caller)
        || caller.MayReadUpdates()
        || ActivityOperations.ProposeActivity.IsWithin(caller)
            ? caller
            : Caller.Public;

    private static Problem NotFound => Explanations.Problem("picture.not_found");
}
