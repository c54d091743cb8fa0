using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Pictures;

internal static class PictureApiRules
{
    public static ApiRule PicturesInUpdates =>
        new(
            [PictureOperations.UploadPicture],
            """
            Stores a picture, which you then use by its `id`, for example in an update's `picture` or `pictures`. When
            another centre agrees to co-publish the update, its [consent](/docs/manual/api/updates#consent) also covers
            the captions, credits and byline.

            `DELETE /v1/pictures/{id}` erases a picture everywhere. [Redacting](/docs/manual/api/updates#redact) a
            revision of an update in all languages also erases that revision's pictures, unless they are used elsewhere.
            """
        );

    public static ApiRule PictureLimitsAndRetention =>
        new(
            [PictureOperations.UploadPicture],
            """
            A picture can have up to 15 MiB and 50 million pixels in general. A JPEG can have 210 million pixels, or 40
            million if it is progressive. The server removes the metadata about location, time and camera.

            A picture that nothing has ever used is deleted after a year.
            """
        );

    public static ApiRule PictureVisibility =>
        new(
            [PictureOperations.GetPictureFile, PictureOperations.UploadPicture],
            """
            A picture is public only while a published update, a confirmed activity or a centre shows it, or while it is the
            `logo` of a centre, member or network. Otherwise, reading it needs a key of the owner, or of a centre that may
            read the draft. A picture in a published members-only update is public too: everybody who knows its URL can open
            it.
            """
        );

    public static ApiRule EffectsOfDeletingAPicture =>
        new(
            [PictureOperations.DeletePicture],
            """
            Its captions and credits are erased in all revisions of all updates, which report that as `update.redacted`. In
            an update with several pictures, the next one takes its place.
            """
        );
}
