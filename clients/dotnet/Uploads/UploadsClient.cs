using System.Text.Json;

namespace NetworkBackend.ApiClient;

/// <summary>
/// Pictures and files. An upload gives null if the one with its external id was erased: go on without it.
/// </summary>
public sealed class UploadsClient
{
    private readonly Transport _transport;

    internal UploadsClient(Transport transport) => _transport = transport;

    public Task<UploadedPicture?> PictureAsync(
        byte[] content,
        NewPicture picture,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => UploadAsync<UploadedPicture>($"/v1/pictures?{QueryOf(picture)}", content, idempotencyKey, cancellationToken);

    public Task<UploadedFile?> FileAsync(
        byte[] content,
        NewFile file,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => UploadAsync<UploadedFile>($"/v1/files?{QueryOf(file)}", content, idempotencyKey, cancellationToken);

    /// <summary>
    /// Erases a picture and the owner's other copies of it permanently, also where they are shown. With
    /// <paramref name="everywhere"/> false, it erases only this picture. An unused picture whose copy is in use needs
    /// true or false, and otherwise gets <c>picture.copy_in_use</c>.
    /// </summary>
    public Task ErasePictureAsync(
        string id,
        bool? everywhere = null,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    )
    {
        var query = everywhere switch
        {
            true => "?everywhere=true",
            false => "?everywhere=false",
            null => "",
        };
        return _transport.SendAsync(
            new(HttpMethod.Delete, $"/v1/pictures/{Urls.Segment(id)}{query}", Body: null, idempotencyKey),
            cancellationToken
        );
    }

    /// <summary>Erases a version of a file that nothing shows.</summary>
    public Task EraseFileAsync(
        string id,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync(
            new(HttpMethod.Delete, $"/v1/files/{Urls.Segment(id)}", Body: null, idempotencyKey),
            cancellationToken
        );

    private async Task<T?> UploadAsync<T>(
        string path,
        byte[] content,
        string? idempotencyKey,
        CancellationToken cancellationToken
    )
    {
        using ByteArrayContent body = new(content) { Headers = { ContentType = new("application/octet-stream") } };
        try
        {
            return await _transport
                .SendAsync<T>(new(HttpMethod.Post, path, body, idempotencyKey), cancellationToken)
                .ConfigureAwait(false);
        }
        catch (ApiException refusal) when (refusal.Code is "picture.erased" or "file.erased")
        {
            return default;
        }
    }

    private static string QueryOf(object details)
    {
        var fields = JsonSerializer.SerializeToElement(details, ApiObject.JsonOptions).EnumerateObject();
        return string.Join('&', fields.Select(it => $"{it.Name}={Uri.EscapeDataString(it.Value.ToString())}"));
    }
}
