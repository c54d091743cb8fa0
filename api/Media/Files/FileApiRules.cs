using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Files;

internal static class FileApiRules
{
    public static ApiRule FileLimitsAndRetention =>
        new(
            [FileOperations.UploadFile],
            """
            Stores a file, which you then attach by its `id` in the `files` of an update or a page. PDF, Word,
            PowerPoint, Excel, OpenDocument and EPUB files can be up to 100 MiB each. An update or a page can have up to
            20 files. A file that is attached to no update or page is deleted after 30 days.
            """
        );

    public static ApiRule AuthorsOfOfficeFiles =>
        new(
            [FileOperations.UploadFile],
            """
            A Word, PowerPoint, Excel or OpenDocument file is stored without the names of its author, its last editor,
            its manager and the authors of comments and tracked changes, and without its custom properties. `bytes` and
            `sha256` describe the stored file. An `externalId` or an `Idempotency-Key` still recognises the same upload.
            Such a file gets `422 file.other_kind` if it is damaged, and `503` if the server has no time for it.

            A PDF, an EPUB and the submitted file of a joint response keep their bytes, with any author in them.
            """
        );

    public static ApiRule ReplacingAFile =>
        new(
            [FileOperations.UploadFile],
            """
            To replace a file:

            1. Upload the new version with `replaces` set to the `id` of the old version.
            2. `PATCH` the update with the new `id` in `files`. This creates a new revision of the update. If other centres
            co-publish the update, send `newContent: false` for a correction, or `true` if they must accept the update again
            ([consent](/docs/manual/api/updates#consent)).

            The file's `url` stays the same and returns the newest version, so you can put it on a poster. Each version
            also has a `versionUrl`, which returns only that version. A replaced or removed version needs a key of its
            owner, and is downloaded under a name that begins with *gammel versjon* (old version) if a newer one exists.
            To erase it, send `"eraseOldFiles": true` in the same `PATCH`, or in a later one.

            `DELETE /v1/files/{id}` erases a version that is not attached to any update or page.
            """
        );

    public static ApiRule SearchAndPersonalData =>
        new(
            [FileOperations.UploadFile],
            """
            The search indexes roughly the first 100 pages of each file, including headers, cells that contain text, and
            filled-in form fields.

            The server also checks files for personal data. This check covers some parts that the search does not index:
            comments, deletions in tracked changes, long numbers in Excel cells, descriptions of pictures, and the author and
            title in the file's properties. The desk [asks for confirmation](/docs/manual/privacy#the-check-before-publishing)
            before a file with possible personal data becomes public. A program's update is refused only if the file has
            an [identity number](/docs/manual/api/updates#personal-data).
            """
        );

    public static ApiRule TextExtraction =>
        new(
            [FileOperations.UploadFile],
            """
            The response says how much text the server could read for the search and that check:

            | `textRead` | means |
            |---|---|
            | `everything` | the server extracted all of the file's text |
            | `beginning` | the server extracted only a part. The file has more than 500,000 characters, is damaged, has embedded files, or has pages that have no text or are mostly a picture. Blank pages alone do not cause this value |
            | `nothing` | the file has no text (a scan, for example) or is protected by a password, or the server was too busy to extract its text |

            Each server extracts text from one file at a time. Queueing and extraction are limited to 40 seconds in
            total for all files of a request, so the response comes within 50 seconds of the upload's last byte. If the
            time runs out before extraction starts, the file is stored with `textRead: nothing`. To have it searched and
            checked, upload it again later.
            """
        );

    public static ApiRule DownloadAccessAndResuming =>
        new(
            [FileOperations.DownloadFile],
            """
            The server finds the file by its id, whatever `{name}` is, and supports `Range`. Resume an interrupted download
            with `If-Range` or `If-Match`, so that two versions are never mixed.

            A file is public while it is attached to a page, or to the current revision of a public update. A file in
            another update needs a key of an organisation that may read that update. A replaced or removed file needs a
            key of its owner. Browsers download each file, and never open it as a page of this server.
            """
        );
}
