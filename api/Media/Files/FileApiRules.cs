using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Files;

internal static class FileApiRules
{
    public static ApiRule Download => new([FileOperations.DownloadFile], """
        The server finds the file by its id, whatever `{name}` is, and supports `Range`. Resume an interrupted download
        with `If-Range` or `If-Match`, so that two versions are never mixed.
        """);

    public static ApiRule Extraction => new([FileOperations.UploadFile], """
        | `textRead` | means |
        |---|---|
        | `everything` | the server extracted all of the file's text |
        | `beginning` | the server extracted only a part. The file has more than 500,000 characters, is damaged, has embedded files, or has pages that have no text or are mostly a picture. Blank pages alone do not cause this value |
        | `nothing` | the file has no text (a scan, for example) or is protected by a password, or the server was too busy to extract its text |

        Each server extracts text from one file at a time. Queueing and extraction are limited to 40 seconds in total
        for all files of a request, so the response comes within 50 seconds of the upload's last byte. If the time runs
        out before extraction starts, the file is stored with `textRead: nothing`. To have it searched and checked,
        upload it again later.
        """);
}
