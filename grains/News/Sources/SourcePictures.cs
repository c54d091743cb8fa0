using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Imports;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Sources.WordPress;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>
/// Adds pictures to the items of a poll: all photos of a post from WordPress's API, and the leading one of any other.
/// Other sources get no more, because nothing tells when a photo leaves one of their older posts. An item that
/// lacks pictures is marked, so that readers are told.
/// </summary>
internal sealed class SourcePictures(PictureCopier copier) : ISingleton
{
    /// <summary>An hour of polls. After so many without any new picture, the usual interval is soon enough.</summary>
    public const int MaxQuickPolls = 12;

    /// <summary>The time limit for all pictures of a poll. News without a picture is better than late news.</summary>
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(20);

    /// <summary>Downloads the pictures that a poll has found, and adds them to its items and its record.</summary>
    public async Task<SourcePollResult> Add(PolledSource source, SourcePollResult poll)
    {
        if (poll.NewOrChangedItems.IsEmpty)
        {
            return poll with { NextPollRecord = poll.NextPollRecord with { PollsWithoutPictures = 0 } };
        }

        using CancellationTokenSource deadline = new(timeout);
        var results = await Task.WhenAll(
            poll.NewOrChangedItems.Select(item =>
                poll.PhotosByKey.ContainsKey(item.Keys[0])
                    ? AddPhotos(source, poll, item, deadline.Token)
                    : AddLeadingPicture(source, poll, item, deadline.Token)
            )
        );
        var isInterrupted = results.Any(it => it.IsInterrupted);
        var nextRecord = results.Aggregate(poll.NextPollRecord, (record, it) => it.AddTo(record));

        var hasProgress = !isInterrupted || results.Any(it => it.HasNewCopies);
        var pollsWithoutPictures = hasProgress ? 0 : poll.NextPollRecord.PollsWithoutPictures + 1;
        var isStuck = pollsWithoutPictures >= MaxQuickPolls;
        return poll with
        {
            NewOrChangedItems = [.. results.Select(it => it.Item)],
            NextPollRecord = nextRecord with { PollsWithoutPictures = pollsWithoutPictures },
            IsUnfinished = poll.IsUnfinished || (isInterrupted && !isStuck),
        };
    }

    private async Task<ItemWithPictures> AddLeadingPicture(
        PolledSource source,
        SourcePollResult poll,
        IncomingItem item,
        CancellationToken deadline
    )
    {
        var key = item.Keys[0];
        var urls = poll.PictureUrlsByKey.GetValueOrDefault(key, []);
        var recorded = poll.NextPollRecord.Pictures?.GetValueOrDefault(key);
        if (!poll.CleanItemsByKey.TryGetValue(key, out var clean) || item.IsProtected)
        {
            return new(item);
        }

        if (urls.IsEmpty && recorded?.Copy is null)
        {
            bool? lacksPictures = clean.PictureUrls.IsEmpty ? false : null;
            return new(item with { HasLostPicture = recorded?.HasLostPicture ?? false, LacksPictures = lacksPictures });
        }

        var owner = await copier.FindOwner(source, key);
        var pictures = recorded ?? PolledPictures.Of(urls);
        var result = urls.IsEmpty
            ? new CopyResult(pictures.Copy, IsInterrupted: false)
            : await copier.CopyFirst(owner, urls, deadline);
        if (result.Copy is not { } copy)
        {
            return new(item with { HasLostPicture = pictures.HasLostPicture, LacksPictures = result.IsMissing })
            {
                Leading = pictures with { Copy = null, IsWaiting = result.IsInterrupted },
                IsInterrupted = result.IsInterrupted,
            };
        }

        var figure = clean.Figures.FirstOrDefault(it => PictureUrlDigest.Compute(it.Url) == copy.UrlDigest);
        var described = await copier.Describe(owner, copy, figure);
        ImportedPhoto photo = new(copy.Id, figure?.Caption ?? "");
        return new(item with { Photos = [photo], LacksPictures = HasPhotosAfter(copy, clean) })
        {
            Leading = pictures with { Copy = described },
            HasNewCopies = !urls.IsEmpty,
        };
    }

    /// <summary>The pictures before the leading one were tried, and gave no photo.</summary>
    private static bool HasPhotosAfter(CopiedPicture leading, CleanItem item)
    {
        var fromLeading = item.PhotoUrls.SkipWhile(it => PictureUrlDigest.Compute(it) != leading.UrlDigest);
        return fromLeading.DistinctBy(WantedPhoto.DigestOf).Skip(1).Any();
    }

    /// <summary>A post that lacks a photo after a time-out is read again, and keeps the copies that it has.</summary>
    private async Task<ItemWithPictures> AddPhotos(
        PolledSource source,
        SourcePollResult poll,
        IncomingItem item,
        CancellationToken deadline
    )
    {
        var key = item.Keys[0];
        var post = poll.NextPollRecord.WordPress!.Posts[key];
        var earlierCopies = post.Photos ?? [];
        var owner = await copier.FindOwner(source, key);
        List<(CopiedPicture Copy, ImportedPhoto Photo)> photos = [];
        var isInterrupted = false;
        var lacksPictures = false;
        foreach (var wanted in poll.PhotosByKey[key])
        {
            if (photos.Count == UpdatePicture.Most)
            {
                lacksPictures = true;
                break;
            }

            var result = earlierCopies.FirstOrDefault(it => it.UrlDigest == wanted.UrlDigest) is { } earlier
                ? new CopyResult(earlier, IsInterrupted: false)
                : await copier.CopyFirst(owner, wanted.Urls, deadline);
            isInterrupted |= result.IsInterrupted;
            lacksPictures |= result.IsMissing && wanted.Figure?.IsIcon != true;
            if (result.Copy is { } copy)
            {
                var described = await copier.Describe(owner, copy with { UrlDigest = wanted.UrlDigest }, wanted.Figure);
                var caption = wanted.Figure is { } figure ? figure.Caption ?? "" : null;
                photos.Add((described, new ImportedPhoto(copy.Id, caption)));
            }
        }

        ImmutableArray<CopiedPicture> copies = [.. photos.Select(it => it.Copy)];
        ImmutableArray<ImportedPhoto> arrived = [.. photos.Select(it => it.Photo).DistinctBy(it => it.Id)];
        return new(item with { Photos = arrived, LacksPictures = lacksPictures })
        {
            Post = post with { Photos = copies, Stamp = isInterrupted ? null : post.Stamp },
            IsInterrupted = isInterrupted,
            HasNewCopies = copies.Select(it => it.Id).Except(earlierCopies.Select(it => it.Id)).Any(),
        };
    }

    /// <summary>An item with its pictures, and what the next poll must know of them.</summary>
    private sealed record ItemWithPictures(IncomingItem Item)
    {
        public PolledPictures? Leading { get; init; }

        public FollowedPost? Post { get; init; }

        public bool IsInterrupted { get; init; }

        public bool HasNewCopies { get; init; }

        public PollRecord AddTo(PollRecord record)
        {
            var key = Item.Keys[0];
            if (Post is not null && record.WordPress is { } site)
            {
                return record with { WordPress = site with { Posts = site.Posts.SetItem(key, Post) } };
            }

            return Leading is null ? record : record with { Pictures = record.Pictures?.SetItem(key, Leading) };
        }
    }
}
