using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Intake;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Sources;

/// <summary>
/// Copies the leading pictures of imported news. Picture URLs on Facebook expire, and loading them from there would reveal the readers to that server.
/// One instance for each process.
/// </summary>
/// <param name="fetcher">Downloads the pictures.</param>
/// <param name="grains">Store the pictures.</param>
/// <param name="encode">Creates the sizes; null in a process without a gateway, which copies no pictures.</param>
internal sealed class SourcePictures(SourceFetcher fetcher, IGrainFactory grains, PictureEncoding? encode = null)
    : ISingleton
{
    /// <summary>In bytes, the same as for uploads.</summary>
    private const int Largest = 15 * 1024 * 1024;

    /// <summary>In pixels. Narrower pictures are icons or logos.</summary>
    private const int Narrowest = 300;

    /// <summary>The number of pictures to try for each item, because it may begin with icons.</summary>
    private const int MostTried = 3;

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

        using CancellationTokenSource late = new(timeout);
        return
        [
            .. await Task.WhenAll(
                items.Select(async item =>
                    addresses.TryGetValue(item.Keys[0], out var its)
                    && await Copied(centre, source, item.Keys[0], its, late.Token) is { } picture
                        ? item with
                        {
                            Picture = picture,
                        }
                        : item
                )
            ),
        ];
    }

    private async Task<PictureId?> Copied(
        OrganisationId centre,
        Uri source,
        string key,
        ImmutableArray<string> addresses,
        CancellationToken late
    )
    {
        // The id is derived from the item, so polling again after a crash creates no second copy.
        PictureId id = new($"pic-{Digest.Of($"{centre}\n{key}", 24)}");
        try
        {
            if ((await grains.Picture(id).Get(late)).Succeeded)
            {
                return id;
            }

            // only sources on this machine, as in tests, may have pictures on it
            foreach (
                var address in addresses
                    .Select(it => new Uri(it))
                    .Where(it => it.IsLoopback || !source.IsLoopback)
                    .Take(MostTried)
            )
            {
                if (await Files(address, late) is [.., { Width: >= Narrowest }] files)
                {
                    Command command = new(Caller.System, $"source:picture:{id}", "");
                    return (
                        await grains.Picture(id).Store(command, centre, new(""), files, CancellationToken.None)
                    ).Succeeded
                        ? id
                        : null;
                }
            }
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            // The item is imported without a picture.
        }

        return null;
    }

    private async Task<ImmutableArray<PictureFile>> Files(Uri address, CancellationToken late) =>
        await fetcher.Fetch(
            new(address, ETag: null, LastModified: null, "image/jpeg, image/png, image/webp, image/gif")
            {
                Largest = Largest,
            },
            late
        )
            is FetchResult.Content content
            ? await encode!(content.Body.ToArray(), late)
            : [];
}
