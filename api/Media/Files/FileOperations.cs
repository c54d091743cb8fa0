using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Files;

internal static class FileOperations
{
    private static readonly Access editors = Access.Of(Role.Editor, "the file's owner");

    public static Operation UploadFile { get; } = Operation.Write("uploadFile", "Uploads a file for a centre, or a new version of one.", "files.write", 201)
        .For(editors) with { MayBeThere = true, MayBeGone = true };
    public static Operation GetFile { get; } = Operation.Read("getFile", "Returns a file's name, size and URL.");
    public static Operation DeleteFile { get; } = Operation.Write("deleteFile", "Erases a version of a file that no update shows.", "files.write", 204)
        .For(editors);
    public static Operation DownloadFile { get; } = Operation.Read("downloadFile", "Returns the newest version of a file, or the one in `versjon`.")
        with { HasRanges = true };
}
