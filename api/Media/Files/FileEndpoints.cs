using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Files;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Files;

internal sealed class FileEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Files", "Reports, booklets and guides that centres attach to updates and pages.");

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/files").InChapter(Chapter);
        group.MapPost("", Upload).WithOperation(FileOperations.UploadFile);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(FileOperations.GetFile);
        group.MapDelete("/{id}", Delete).WithOperation(FileOperations.DeleteFile);
        routes
            .Files.MapMethods("/filer/{id}/{name}", Endpoints.GetAndHeadMethods, Download)
            .WithOperation(FileOperations.DownloadFile)
            .ProducesFile([.. FileKind.All.Select(it => it.MediaType).Distinct()])
            .InChapter(Chapter);
    }

    private static async Task<ApiResult<StoredFileResponse>> Upload(
        FileUpload upload,
        IGrainFactory grains,
        FileIntake intake,
        CancellationToken cancellation
    )
    {
        var id = await upload.DeriveFileId(grains, cancellation);
        var stored = await grains.File(id).Store(upload.Command!, upload.Draft!, cancellation);

        // A refused or repeated request has left parts that belong to no file. Those of a stored one stay.
        await intake.Discard(upload.Draft!.Parts);
        var result = stored.ToResult(StoredFileResponse.From);
        var isNew = stored.Position > 0;
        return isNew ? result with { Location = $"/v1/files/{id}" } : result with { Status = StatusCodes.Status200OK };
    }

    private static async Task<ApiResult<StoredFileResponse>> Get(
        FileId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.File(id).GetForCaller(PublicIfLackingFileScope(caller), cancellation)).ToResult(
            StoredFileResponse.From
        );

    private static async Task<ApiResult<NoContent>> Delete(
        FileId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.File(id).Remove(write.Command, cancellation)).ToResult(_ => NoContent.Instance);

    /// <param name="id">Any version.</param>
    /// <param name="name">For people and browsers; printed links have an old one.</param>
    /// <param name="wanted">The number of an earlier version.</param>
    /// <param name="grains">Find the file.</param>
    /// <param name="http">The request.</param>
    private static async Task Download(
        FileId id,
        string name,
        FileVersion wanted,
        IGrainFactory grains,
        HttpContext http
    )
    {
        if (
            await grains.FileQueries.GetServedFile(
                PublicIfLackingFileScope(http.Caller()),
                id,
                wanted.Number,
                http.RequestAborted
            ) is
            { } file
        )
        {
            await new FileDownload(file, grains).Send(http);
        }
        else
        {
            await Explanations.ProblemForCode("file.not_found").ExecuteAsync(http);
        }
    }

    /// <summary>A key without a scope for files or updates sees what the public sees.</summary>
    private static Caller PublicIfLackingFileScope(Caller caller) =>
        FileOperations.DeleteFile.IsWithinScopesOf(caller) || caller.MayReadUpdates() ? caller : Caller.Public;
}
