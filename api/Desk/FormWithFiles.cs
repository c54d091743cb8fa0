using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Files;
using NetworkBackend.Web.Desk.Materials;

namespace NetworkBackend.Api.Desk;

/// <summary>
/// Reads a form of the desk whose files are stored as they arrive. The other fields are read into memory, as in all
/// forms.
/// </summary>
internal static class FormWithFiles
{
    /// <summary>
    /// The largest body: several files, and one that is too large and is read to its end, so that everything else in
    /// the form is kept. Beyond that, the connection ends.
    /// </summary>
    private const long MaxBytes = 10 * FileIntake.Largest;

    /// <param name="by">An editor of the organisation.</param>
    /// <param name="maxBytes">The maximum size of everything besides the files, in bytes.</param>
    public static async Task<(IFormCollection Form, Problem? Problem)> ReadFieldsAndStoreFiles(
        HttpContext http,
        Caller by,
        OrganisationId organisation,
        int maxBytes
    )
    {
        if (
            !MediaTypeHeaderValue.TryParse(http.Request.ContentType, out var type)
            || HeaderUtilities.RemoveQuotes(type.Boundary) is not { Length: > 0 } boundary
        )
        {
            return (FormCollection.Empty, GatewayProblems.MediaType);
        }

        await using StreamedBody body = new(http, MaxBytes);
        var uploads = http.RequestServices.GetRequiredService<FileUploads>();
        KeyValueAccumulator fields = new();
        FormFileCollection files = [];
        ReadingTime time = new();
        try
        {
            MultipartReader parts = new(boundary.ToString(), body);
            while (await parts.ReadNextSectionAsync(http.RequestAborted) is { } part)
            {
                if (!ContentDispositionHeaderValue.TryParse(part.ContentDisposition, out var disposition))
                {
                    continue;
                }

                var field = HeaderUtilities.RemoveQuotes(disposition.Name).ToString();
                if (disposition.IsFileDisposition() && FileUploads.IsUploadField(field))
                {
                    if (FileNameOf(disposition) is { Length: > 0 } name)
                    {
                        var stored = await uploads.StoreFileAsFormField(
                            by,
                            organisation,
                            new UploadedFormFile(field, name, part.Body),
                            time,
                            http.RequestAborted
                        );
                        fields.Append(stored.Key, stored.Value.ToString());
                    }

                    continue;
                }

                MemoryStream content = new();
                var room = disposition.IsFileDisposition() ? maxBytes - BodyReader.MaxBytes : maxBytes;
                if (!await TryCopyWithinLimit(part.Body, content, room, http.RequestAborted))
                {
                    if (disposition.IsFileDisposition())
                    {
                        // The form asks for this picture again, and keeps the text and the other pictures.
                        fields.Append(FileUploads.Wrong, $"no-room {FileNameOf(disposition)}");
                        continue;
                    }

                    return (FormCollection.Empty, GatewayProblems.BodyTooLargeProblem(maxBytes));
                }

                maxBytes -= (int)content.Length;
                if (disposition.IsFileDisposition())
                {
                    files.Add(
                        new FormFile(content, 0, content.Length, field, FileNameOf(disposition))
                        {
                            Headers = new HeaderDictionary(part.Headers ?? []),
                        }
                    );
                }
                else
                {
                    fields.Append(
                        field,
                        System.Text.Encoding.UTF8.GetString(content.GetBuffer(), 0, (int)content.Length)
                    );
                }
            }

            return await body.ReacquireRequestSlot() is { } overloaded
                ? (FormCollection.Empty, overloaded)
                : (new FormCollection(fields.GetResults(), files), null);
        }
        catch (OperationCanceledException) when (body.ReadProblem is { } problem)
        {
            return (FormCollection.Empty, problem);
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            return (FormCollection.Empty, GatewayProblems.Request);
        }
    }

    private static string FileNameOf(ContentDispositionHeaderValue disposition) =>
        HeaderUtilities
            .RemoveQuotes(
                StringSegment.IsNullOrEmpty(disposition.FileNameStar) ? disposition.FileName : disposition.FileNameStar
            )
            .ToString();

    /// <summary>Copies a stream; false if it is longer than allowed.</summary>
    private static async Task<bool> TryCopyWithinLimit(
        Stream from,
        MemoryStream to,
        int maxBytes,
        CancellationToken cancellation
    )
    {
        var buffer = new byte[16 * 1024];
        while (await from.ReadAsync(buffer, cancellation) is > 0 and var count)
        {
            if (to.Length + count > maxBytes)
            {
                return false;
            }

            to.Write(buffer, 0, count);
        }

        to.Position = 0;
        return true;
    }
}
