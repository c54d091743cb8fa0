using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Pictures;

internal static class PictureApiRules
{
    public static ApiRule Erasure => new([PictureOperations.DeletePicture], """
        Its captions and credits are erased in all revisions of all updates, which report that as `update.redacted`. In
        an update with several pictures, the next one takes its place.
        """);

    public static ApiRule Limits => new([PictureOperations.UploadPicture], """
        A picture can have up to 15 MiB and 50 million pixels in general. A JPEG can have 210 million pixels, or 40
        million if it is progressive. The server removes the metadata about location, time and camera.
        """);
}
