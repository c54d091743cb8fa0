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

    public static ApiRule UploadingAnErasedPhoto =>
        new(
            [PictureOperations.UploadPicture, PictureOperations.DeletePicture],
            """
            A photo that its owner has erased everywhere is not stored again. An upload with an `externalId` gets
            `410 picture.erased`. Any other gets `200` with `erased: true` and the `id` of an erased copy. An update, an
            activity or a profile that names such an id is saved, and shows no picture in its place. Only staff can
            upload the photo again, at the desk.
            """
        );

    public static ApiRule PictureVisibility =>
        new(
            [PictureOperations.GetPictureFile, PictureOperations.UploadPicture],
            """
            A picture is public only while a published update, a confirmed activity or a centre shows it, or while it is
            the `logo` of a centre, member or network. Otherwise, reading it needs a key of the owner, or of an
            organisation that may read the draft or the members-only update that shows it.

            Feed readers load pictures without their key. The picture URLs in the RSS, Atom, JSON Feed and HTML of a
            members' feed therefore have a `pass`. It opens one picture, and only while the API key that fetched the
            feed may read it.
            """
        );

    public static ApiRule EffectsOfDeletingAPicture =>
        new(
            [PictureOperations.DeletePicture],
            """
            The owner's other pictures with the same pixels are erased too, whatever their descriptions. The server does
            not recognise a cropped, resized or recompressed version. To take a picture out of one item only, change
            that item.

            A picture is in use while the current version of an item has it, also of a draft. Deleting an unused picture
            whose copy is in use gets `409 picture.copy_in_use`, with the ids of those items in `errors`. Repeat the
            request with `everywhere=true` to erase all copies. `everywhere=false` always deletes only this picture, and
            the photo can be uploaded again.

            The change log has `picture.removed` for each copy that its readers could see. Captions and credits are
            erased in all revisions of all updates, which report that as `update.redacted`. In an update with several
            pictures, the next one takes its place. Other items keep the id.
            """
        );
}
