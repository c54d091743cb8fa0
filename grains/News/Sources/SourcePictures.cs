using NetworkBackend.Intake;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Sources;

/// <summary>
/// Copies the leading pictures of imported news. Picture URLs on Facebook expire, and loading them from there would
/// reveal the readers to that server. One instance for each process.
/// </summary>
/// <param name="fetcher">Downloads the pictures.</param>
/// <param name="grains">Store the pictures.</param>
/// <param name="encode">Creates the sizes; null in a process without a gateway, which copies no pictures.</param>
internal sealed class SourcePictures(SourceFetcher fetcher, IGrainFactory grains, PictureEncoding? encode = null)
    : ISingleton
{
    /// <summary>In bytes, the same as for uploads.</summary>
    private const int MaxBytes = 15 * 1024 * 1024;

    /// <summary>In pixels. Narrower pictures are icons or logos.</summary>
    private const int MinWidth = 300;

    /// <summary>The number of pictures to try for each item, because it may begin with icons.</summary>
    private const int MaxCandidates = 3;

    /// <summary>The time limit for all pictures of a poll. News without a picture is better than late news.</summary>
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(20);

    /// <summary>Adds a picture to each new item that has one.</summary>
    /// <param name="centre">The centre of the source.</param>
    /// <param name="source">The URL of the source.</param>
    /// <param name="addresses">The picture URLs of new items, by first key.</param>
    public async Task<ImmutableArray<IncomingItem>> Add(
        OrganisationId centre,
        Uri source,
        ImmutableArray<IncomingItem> items,
        ImmutableDictionary<string, ImmutableArray<string>> addresses
    )
    {
        if (encode is null || addresses.IsEmpty)
        {
            return items;
        }

        using CancellationTokenSource deadline = new(timeout);
        return [.. await Task.WhenAll(items.Select(WithPicture))];

        async Task<IncomingItem> WithPicture(IncomingItem item)
        {
            if (!addresses.TryGetValue(item.Keys[0], out var candidates))
            {
                return item;
            }

            var picture = await CopyLeadingPicture(centre, source, item.Keys[0], candidates, deadline.Token);
            return picture is null ? item : item with { Picture = picture };
        }
    }

    private async Task<PictureId?> CopyLeadingPicture(
        OrganisationId centre,
        Uri source,
        string key,
        ImmutableArray<string> addresses,
        CancellationToken deadline
    )
    {
        // The id is derived from the item, so polling again after a crash creates no second copy.
        PictureId id = new($"pic-{Digest.Of($"{centre}\n{key}", 24)}");
        try
        {
            if ((await grains.Picture(id).Get(deadline)).Succeeded)
            {
                return id;
            }

            // A source on this machine, as in tests, gets no pictures from elsewhere.
            var candidates = addresses.Select(it => new Uri(it)).Where(it => it.IsLoopback || !source.IsLoopback);
            foreach (var address in candidates.Take(MaxCandidates))
            {
                if (await DownloadAndEncodePicture(address, deadline) is [.., { Width: >= MinWidth }] files)
                {
                    Command command = new(Caller.System, $"source:picture:{id}", "");
                    var stored = await grains
                        .Picture(id)
                        .Store(command, centre, new PictureCaption(""), files, CancellationToken.None);
                    return stored.Succeeded ? id : null;
                }
            }
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            // The item is imported without a picture.
        }

        return null;
    }

    private async Task<ImmutableArray<PictureFile>> DownloadAndEncodePicture(Uri address, CancellationToken deadline)
    {
        const string Accept = "image/jpeg, image/png, image/webp, image/gif";
        var fetched = await fetcher.Fetch(
            new FetchRequest(address, ETag: null, LastModified: null, Accept) { MaxBytes = MaxBytes },
            deadline
        );
        return fetched is FetchResult.Content content ? await encode!(content.Body.ToArray(), deadline) : [];
    }
}
