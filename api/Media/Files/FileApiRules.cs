using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Files;

internal static class FileApiRules
{
    public static ApiRule Download =>
        new(
            [FileOperations.DownloadFile],
            """
            The server finds the file by its id, whatever `{name}` is, and supports `Range`. Resume an interrupted download
            with `If-Range` or `If-Match`, so that two versions are never mixed.

            A file is public while it is attached to a page, or to the current or an earlier revision of a public update. To
            download any other file, you need a key of its owner, or of an organisation that may read the update. Browsers
            download each file, and never open it as a page of this server.
            """
        );

    public static ApiRule Extraction =>
        new(
            [FileOperations.UploadFile],
            """
            | `textRead` | means |
            |---|---|
            | `everything` | the server extracted all of the file's text |
            | `beginning` | the server extracted only a part. The file has more than 500,000 characters, is damaged, has embedded files, or has pages that have no text or are mostly a picture. Blank pages alone do not cause this value |
            | `nothing` | the file has no text (a scan, for example) or is protected by a password, or the server was too busy to extract its text |

            Each server extracts text from one file at a time. Queueing and extraction are limited to 40 seconds in total
            for all files of a request, so the response comes within 50 seconds of the upload's last byte. If the time runs
            out before extraction starts, the file is stored with `textRead: nothing`. To have it searched and checked,
            upload it again later.
            """
        );

    public static ApiRule Limits =>
        new(
            [FileOperations.UploadFile],
            """
            PDF, Word, PowerPoint, Excel, OpenDocument and EPUB files can be up to 100 MiB each. An update or a page can
            have up to 20 files. A file that is attached to no update or page is deleted after 30 days.
            """
        );
}
