using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Files;

internal static class FileOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the file's owner");

    public static Operation UploadFile { get; } = Operation.CreateWrite("uploadFile", "Uploads a file for a centre, or a new version of one.", "files.write", 201)
        .WithAccess(editors) with { MayBeThere = true, MayBeGone = true };
    public static Operation GetFile { get; } = Operation.CreateRead("getFile", "Returns a file's name, size and URL.");
    public static Operation DeleteFile { get; } = Operation.CreateWrite("deleteFile", "Erases a version of a file that no update shows.", "files.write", 204)
        .WithAccess(editors);
    public static Operation DownloadFile { get; } = Operation.CreateRead("downloadFile", "Returns the newest version of a file, or the one in `versjon`.")
        with { HasRanges = true };
}
