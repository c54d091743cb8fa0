using System.Security.Cryptography;
using NetworkBackend.Intake;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Fetching;
using NetworkBackend.Sources.Recognising;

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

    /// <summary>The time limit for all pictures of a poll. News without a picture is better than late news.</summary>
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(20);

    /// <summary>Downloads the pictures that a poll has found, and adds them to its items and its record.</summary>
    /// <param name="centre">The centre of the source.</param>
    /// <param name="source">The URL of the source.</param>
    public async Task<SourcePollResult> Add(OrganisationId centre, Uri source, SourcePollResult poll)
    {
        if (poll.NewOrChangedItems.IsEmpty)
        {
            return poll;
        }

        using CancellationTokenSource deadline = new(timeout);
        var recorded = poll.NextPollRecord.Pictures;
        var copied = await Task.WhenAll(poll.PictureUrlsByKey.Select(it => Download(it.Key, it.Value)));
        var pictures = (recorded ?? []).SetItems(copied);
        return poll with
        {
            NewOrChangedItems = [.. poll.NewOrChangedItems.Select(WithPicture)],
            NextPollRecord = poll.NextPollRecord with { Pictures = recorded is null ? null : pictures },
        };

        async Task<KeyValuePair<string, PolledPictures>> Download(string key, ImmutableArray<string> urls)
        {
            var copy = encode is null ? null : await CopyLeadingPicture(centre, source, key, urls, deadline.Token);
            var ofItem = recorded?[key] ?? PolledPictures.Of(urls);
            return new(key, ofItem with { Copy = copy });
        }

        IncomingItem WithPicture(IncomingItem item) =>
            pictures.TryGetValue(item.Keys[0], out var ofItem)
                ? item with
                {
                    Picture = ofItem.Copy?.Id,
                    HasLostPicture = ofItem.HasLostPicture,
                }
                : item;
    }

    private async Task<CopiedPicture?> CopyLeadingPicture(
        OrganisationId centre,
        Uri source,
        string key,
        ImmutableArray<string> addresses,
        CancellationToken deadline
    )
    {
        try
        {
            // A source on this machine, as in tests, gets no pictures from elsewhere.
            var candidates = addresses.Where(it => new Uri(it).IsLoopback || !source.IsLoopback);
            foreach (var address in candidates.Take(PolledPictures.MaxCandidates))
            {
                if (await DownloadAndEncodePicture(new Uri(address), deadline) is [.., { Width: >= MinWidth }] files)
                {
                    var stored = await Store(centre, key, files);
                    return stored is { } id ? new(id, PictureUrlDigest.Compute(address)) : null;
                }
            }
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            // The item is imported without a picture.
        }

        return null;
    }

    /// <summary>
    /// The id is derived from the item and the image. A replacement thus gets a new one, while neither a picture that
    /// returns nor a poll that is repeated after a crash creates a second copy.
    /// </summary>
    /// <returns>Null if that picture was erased.</returns>
    private async Task<PictureId?> Store(OrganisationId centre, string key, ImmutableArray<PictureFile> files)
    {
        var image = Convert.ToHexStringLower(SHA256.HashData(files[^1].Content.AsSpan()));
        PictureId id = new($"pic-{Digest.Of($"{centre}\n{key}\n{image}", 24)}");
        var picture = grains.Picture(id);
        var stored = await picture.Get(CancellationToken.None);
        if (!stored.Succeeded)
        {
            Command command = new(Caller.System, $"source:picture:{id}", "");
            stored = await picture.Store(command, centre, new PictureCaption(""), files, CancellationToken.None);
        }

        return stored.Succeeded ? id : null;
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
