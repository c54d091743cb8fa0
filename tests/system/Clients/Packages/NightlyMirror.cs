using NetworkBackend.ApiClient;

namespace NetworkBackend.Tests.Clients.Packages;

internal sealed record PostImage(string Url, string Alt, byte[] Content);

internal sealed record Post(string Id, string Title, string Body, string Url, DateTimeOffset Date, PostImage? Image);

/// <summary>The mirror of docs/api/mirror.md.</summary>
internal static class NightlyMirror
{
    public static async Task Mirror(NetworkClient client, string owner, Post[] posts)
    {
        foreach (var (id, title, body, url, date, image) in posts)
        {
            var picture = image is null ? null : await client.Uploads.PictureAsync(image.Content, new(owner, image.Alt, image.Url));
            ExternalPost post = new([new("nb", title, body)]) { Picture = picture?.Id, OriginalUrl = url, OriginalDate = date };
            await client.ExternalUpdates.PutAsync(owner, id, post);
        }

        var sent = await client.ExternalUpdates.ListAsync(owner).Select(it => it.ExternalId).ToListAsync();
        foreach (var id in sent.Except(posts.Select(it => it.Id)))
        {
            await client.ExternalUpdates.DeleteAsync(owner, id);
        }
    }
}
