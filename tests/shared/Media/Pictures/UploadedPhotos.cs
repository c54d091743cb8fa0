using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Pictures;

internal static class UploadedPhotos
{
    /// <summary>Returns the id of a new picture.</summary>
    public static async Task<string> UploadPhoto(this Client editor, string owner)
    {
        ByteArrayContent file = new(Drawings.Png(64, 64));
        var stored = await editor.Send(
            "POST",
            $"/v1/pictures?owner={owner}&alt=Turfolk",
            file,
            ("Content-Type", "image/png")
        );
        return stored.IsStatus(201).Text("id");
    }
}
