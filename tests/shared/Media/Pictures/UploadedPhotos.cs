using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Pictures;

internal static class UploadedPhotos
{
    /// <summary>Returns the id of a new picture.</summary>
    /// <param name="png">The file; null for a photo of which there is no other copy.</param>
    public static async Task<string> UploadPhoto(this Client editor, string owner, byte[]? png = null)
    {
        var stored = await editor.SendPhoto(png ?? Drawings.UniquePng(), $"owner={owner}&alt=Turfolk");
        return stored.IsStatus(201).Text("id");
    }

    public static Task<Reply> SendPhoto(this Client editor, byte[] png, string query) =>
        editor.Send("POST", $"/v1/pictures?{query}", new ByteArrayContent(png), ("Content-Type", "image/png"));
}
