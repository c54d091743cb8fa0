using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Pictures;

internal static class PictureOperations
{
    private static readonly Access editors = Access.Of(Role.Editor, "the picture's owner");

    public static Operation UploadPicture { get; } = Operation.Write("uploadPicture", "Uploads a picture for a centre.", "pictures.write", 201).For(editors)
        with { MayBeThere = true, MayBeGone = true };
    public static Operation GetPicture { get; } = Operation.Read("getPicture", "Returns a picture's description and URLs.");
    public static Operation GetPictureFile { get; } = Operation.Read(
        "getPictureFile", "Returns a picture as JPEG, in the available size closest to the given width.");
    public static Operation DescribePicture { get; } = Operation.Write("describePicture", "Changes a picture's description.", "pictures.write").For(editors);
    public static Operation DeletePicture { get; } = Operation.Write(
        "deletePicture",
        "Deletes a picture, also where it is used. Its id stays there, and the change log has `picture.removed`.", "pictures.write", 204).For(editors);
}
