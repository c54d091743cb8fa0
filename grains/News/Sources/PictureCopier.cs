using System.Security.Cryptography;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Imports;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Sources.Fetching;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Sources;

/// <summary>The item that a picture is copied for.</summary>
/// <param name="Key">Its first key.</param>
/// <param name="TakesNewPictures">False if its update would not show a new one, which is then not stored.</param>
internal sealed record PictureOwner(PolledSource Source, string Key, bool TakesNewPictures);

/// <summary>The result of copying a picture.</summary>
/// <param name="Copy">Null if none of its URLs gave a photo that the update may show.</param>
/// <param name="IsInterrupted">True if a later attempt may succeed.</param>
internal sealed record CopyResult(CopiedPicture? Copy, bool IsInterrupted)
{
    /// <summary>True if the website may show a photo that has no copy. False for an icon or a broken link.</summary>
    public bool IsMissing { get; init; }
}

/// <summary>
/// Copies a picture of imported news. Picture URLs on Facebook expire, and loading them from there would reveal the
/// readers to that server. One instance for each process.
/// </summary>
/// <param name="encode">Creates the sizes; null in a process without a gateway, which copies no pictures.</param>
internal sealed class PictureCopier(
    SourceFetcher fetcher,
    KnownItems knownItems,
    LostItems lost,
    IGrainFactory grains,
    PictureEncoding? encode = null
) : ISingleton
{
    /// <summary>In pixels. Narrower pictures are icons or logos.</summary>
    public const int MinWidth = 300;

    /// <summary>In bytes, the same as for uploads.</summary>
    private const int MaxBytes = 15 * 1024 * 1024;

    private const int AltDigestLength = 16;

    public async Task<PictureOwner> FindOwner(PolledSource source, string key)
    {
        var updates = await knownItems.UpdateIdsByKey(source.Centre, [key], CancellationToken.None);
        var takesNewPictures =
            !updates.TryGetValue(key, out var update)
            || await grains.Update(update).CanImportPictures(CancellationToken.None);
        return new(source, key, takesNewPictures);
    }

    /// <summary>Copies the first of some URLs that gives a photo.</summary>
    public async Task<CopyResult> CopyFirst(PictureOwner owner, ImmutableArray<string> urls, CancellationToken deadline)
    {
        // A source on this machine, as in tests, gets no pictures from elsewhere.
        var isLoopback = new Uri(owner.Source.Settings.Address).IsLoopback;
        var candidates = encode is null ? [] : urls.Where(it => new Uri(it).IsLoopback || !isLoopback);
        var isInterrupted = false;
        var urlsWithoutPhoto = 0;
        try
        {
            foreach (var url in candidates.Take(PolledPictures.MaxCandidates))
            {
                var fetched = await Download(url, deadline);
                isInterrupted |= fetched is FetchResult.Failed { Failure.IsTemporary: true };
                var files = fetched is FetchResult.Content content
                    ? await encode!(content.Body.ToArray(), deadline)
                    : [];
                if (files is [.., { Width: >= MinWidth }])
                {
                    var stored = await Store(owner, files);
                    CopiedPicture? copy = stored is { } id ? new(id, PictureUrlDigest.Compute(url)) : null;
                    return new(copy, IsInterrupted: false) { IsMissing = copy is null };
                }

                urlsWithoutPhoto += !files.IsEmpty || IsBrokenOrDrawing(fetched) ? 1 : 0;
            }
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            isInterrupted = true;
        }

        return new(Copy: null, isInterrupted) { IsMissing = urls.IsEmpty || urlsWithoutPhoto < urls.Length };
    }

    /// <summary>Gives a copy its original's alternative text, unless staff have written their own.</summary>
    public async Task<CopiedPicture> Describe(PictureOwner owner, CopiedPicture copy, HtmlFigure? figure)
    {
        var alt = figure is null ? null : UsableAltOf(figure);
        if (alt is null || DigestOfAlt(alt) == copy.AltDigest)
        {
            return copy;
        }

        var picture = grains.Picture(copy.Id);
        var stored = (await picture.Get(CancellationToken.None)).Value?.Picture.Caption;
        if (stored is not null && DigestOfAlt(stored.Alt) == copy.AltDigest)
        {
            // An update that takes nothing new still loses words that its original has dropped.
            var caption = stored with { Alt = owner.TakesNewPictures ? alt : "" };
            var command = Command.Internal(Caller.System, $"source:picture:{copy.Id}:{Guid.CreateVersion7()}");
            await picture.SetCaption(command, caption, CancellationToken.None);
        }

        return copy with
        {
            AltDigest = DigestOfAlt(alt),
        };
    }

    private static bool IsBrokenOrDrawing(FetchResult fetched) =>
        fetched switch
        {
            FetchResult.Gone => true,
            FetchResult.Failed failed => failed.Failure == FetchFailure.NotFound,
            FetchResult.Content content => content.ContentType?.Contains("svg", StringComparison.Ordinal) == true,
            _ => false,
        };

    /// <summary>Empty for none, and for the name of the file, which WordPress can fill in.</summary>
    private static string UsableAltOf(HtmlFigure figure)
    {
        var alt = figure.Alt ?? "";
        var fileName = Path.GetFileName(Uri.UnescapeDataString(new Uri(figure.Url).AbsolutePath));
        var isFileName =
            alt.AsSpan().ContainsAny('-', '_') && fileName.StartsWith(alt, StringComparison.OrdinalIgnoreCase);
        return isFileName || alt.Length > PictureCaptionLimits.Alt ? "" : alt;
    }

    private static string? DigestOfAlt(string alt) => alt.Length == 0 ? null : Digest.Of(alt, AltDigestLength);

    /// <summary>
    /// The id is derived from the item and the image. A replacement thus gets a new one, while neither a picture that
    /// returns nor a poll that is repeated after a crash creates a second copy.
    /// </summary>
    /// <returns>Null if that picture was erased, or is new to an update that takes none.</returns>
    private async Task<PictureId?> Store(PictureOwner owner, ImmutableArray<PictureFile> files)
    {
        var centre = owner.Source.Centre;
        var image = Convert.ToHexStringLower(SHA256.HashData(files[^1].Content.AsSpan()));
        PictureId id = new($"pic-{Digest.Of($"{centre}\n{owner.Key}\n{image}", 24)}");
        if (await lost.IsErasedPictureOrFile(id.Value, CancellationToken.None))
        {
            return null;
        }

        var picture = grains.Picture(id);
        var stored = await picture.Get(CancellationToken.None);
        if (!stored.Succeeded && owner.TakesNewPictures)
        {
            var command = Command.Internal(Caller.System, $"source:picture:{id}");
            stored = await picture.Store(command, centre, new PictureCaption(""), files, CancellationToken.None);
        }

        return stored.Succeeded ? id : null;
    }

    private Task<FetchResult> Download(string url, CancellationToken deadline)
    {
        const string Accept = "image/jpeg, image/png, image/webp, image/gif";
        FetchRequest request = new(new Uri(url), ETag: null, LastModified: null, Accept) { MaxBytes = MaxBytes };
        return fetcher.Fetch(request, deadline);
    }
}
