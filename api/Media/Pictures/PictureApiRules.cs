using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Pictures;

internal static class PictureApiRules
{
    public static ApiRule Limits => new([PictureOperations.UploadPicture], """
        A picture can have up to 15 MiB and 50 million pixels in general. A JPEG can have 210 million pixels, or 40
        million if it is progressive. The server removes the metadata about location, time and camera.
        """);
}
