using NetworkBackend.ApiClient;

namespace NetworkBackend.Tests.Clients.Packages;

internal sealed record PostImage(string Url, string Alt, byte[] Content);

internal sealed record Post(string Id, string Title, string Body, string Url, DateTimeOffset Date, PostImage? Image);

/// <summary>The mirror of clients/dotnet/README.md.</summary>
internal static class NightlyMirror
{
    public static async Task Mirror(NetworkClient client, string owner, Post[] posts, int total)
    {
        // An empty list is more often a fault in your website than a website without posts.
        if (posts.Length == 0)
        {
            throw new InvalidOperationException("There is nothing to send, so nothing was withdrawn.");
        }

        // A post that a partial list lacks has not been deleted.
        var count = posts.DistinctBy(it => it.Id).Count();
        var isComplete = count == total;
        List<string> failures = isComplete ? [] : [$"The list has {count} of {total} posts, so nothing was withdrawn."];
        HashSet<string> sentUpdates = [];

        // Deletions come first, because somebody may have asked for them.
        await DeleteMissing(locked: false);
        foreach (var post in posts)
        {
            await Attempt(post.Id, () => Send(post));
        }

        // What staff have edited cannot return, so it waits in case it has only got a new id.
        await DeleteMissing(locked: true);
        if (failures.Count > 0)
        {
            throw new InvalidOperationException(string.Join('\n', failures));
        }

        // A post whose id is erased is known only by its update, so every post must have been sent first.
        await foreach (var erased in client.ExternalUpdates.ListErasedAsync(owner))
        {
            if (!sentUpdates.Contains(erased.Id))
            {
                await client.ExternalUpdates.DeleteAsync(owner, erased.ExternalId);
            }
        }

        async Task DeleteMissing(bool locked)
        {
            if (!isComplete)
            {
                return;
            }

            var sent = await client.ExternalUpdates.ListAsync(owner).Where(it => it.Locked == locked).ToListAsync();
            foreach (var id in sent.Select(it => it.ExternalId).Except(posts.Select(it => it.Id)))
            {
                await Attempt(id, () => client.ExternalUpdates.DeleteAsync(owner, id));
            }
        }

        async Task Send(Post post)
        {
            var picture = post.Image is { } image
                ? await client.Uploads.PictureAsync(image.Content, new(owner, image.Alt, image.Url))
                : null;
            var update = await client.ExternalUpdates.PutAsync(
                owner,
                post.Id,
                new([new("nb", post.Title, post.Body)])
                {
                    Picture = picture?.Id,
                    OriginalUrl = post.Url,
                    OriginalDate = post.Date,
                }
            );
            sentUpdates.Add(update.Id);
            if (update.Result == "ignored")
            {
                await Console.Error.WriteLineAsync($"Post {post.Id} was ignored: see {update.Id}.");
            }
        }

        async Task Attempt(string id, Func<Task> step)
        {
            try
            {
                await step();
            }
            catch (Exception error)
            {
                failures.Add($"Post {id}: {error.Message}");
            }
        }
    }
}
