using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Pictures;

internal static class PictureOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the picture's owner");

    public static Operation UploadPicture { get; } = Operation.CreateWrite("uploadPicture", "Uploads a picture for a centre.", "pictures.write", 201)
        .WithAccess(editors)
        with { MayBeThere = true, MayBeGone = true };
    public static Operation GetPicture { get; } = Operation.CreateRead("getPicture", "Returns a picture's description and URLs.");
    public static Operation GetPictureFile { get; } = Operation.CreateRead(
        "getPictureFile", "Returns a picture as JPEG, in the available size closest to the given width.");
    public static Operation DescribePicture { get; } = Operation.CreateWrite("describePicture", "Changes a picture's description.", "pictures.write")
        .WithAccess(editors);
    public static Operation DeletePicture { get; } = Operation.CreateWrite(
        "deletePicture",
        "Erases a picture and its owner's other copies of the same photo, wherever they are used.", "pictures.write", 204).WithAccess(editors);
}
