using System.Collections.Concurrent;
using NetworkBackend.Callers;
using NetworkBackend.Imports;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Finds pictures that an earlier import gave to a post which may not have shown them. Thread-safe.</summary>
internal sealed class WrongPictures(IGrainFactory grains, ImportedSite site, Uploads uploads)
{
    private readonly ConcurrentBag<(ImportedText Post, UpdateId Update, PictureId Picture)> _wrong = [];
    private readonly ConcurrentDictionary<PictureId, bool> _shownByAnyPost = [];
    private readonly ConcurrentDictionary<PictureId, string> _restrictions = [];

    /// <summary>
    /// Returns the wrong pictures of a post, and remembers them and its right ones for <see cref="AddToImportReport"/>.
    /// </summary>
    /// <remarks>Looks at all revisions, so that every import reports a picture until it is erased.</remarks>
    public async Task<List<PictureId>> FindAndRememberForReport(
        ImportedText post,
        PostCopy? update,
        CancellationToken cancellation
    )
    {
        // An export of posts alone does not say what their galleries showed.
        if (uploads.All.Count == 0)
        {
            return [];
        }

        var knownOwner = update?.View.Owner ?? site.OwnerOf(post.Item);
        if (knownOwner is not { } owner)
        {
            return [];
        }

        HashSet<PictureId> shownByThisPost = [];
        foreach (var picture in PostPicture.AllShownInPost(post, uploads))
        {
            if (uploads.RestrictionReason(picture.Upload) is { } restriction)
            {
                _restrictions[site.PictureIdOf(picture.Upload, owner)] = restriction;
                continue;
            }

            shownByThisPost.Add(new PictureId($"pic-{site.UniqueHashOf(picture.Upload, owner.Value)}"));
            shownByThisPost.Add(new PictureId($"pic-{site.UniqueHashOf(picture.Upload, owner.Value, isOld: true)}"));
        }

        foreach (var picture in shownByThisPost)
        {
            _shownByAnyPost[picture] = true;
        }

        List<PictureId> wrong = [];
        var imported = update?.History.PicturesFromExports ?? [];
        foreach (var picture in imported.Except(shownByThisPost))
        {
            if ((await grains.Picture(picture).Get(cancellation)).Succeeded)
            {
                wrong.Add(picture);
                _wrong.Add((post, update!.Id, picture));
            }
        }

        return wrong;
    }

    public async Task AddToImportReport(SkippedItems skipped, CancellationToken cancellation)
    {
        foreach (var (post, update, picture) in _wrong)
        {
            var published = (await grains.Update(update).Get(Caller.Public, cancellation)).Value;
            var isPublic = published?.Content.Pictures.Any(it => it.Id == picture) == true;
            if (isPublic && _restrictions.TryGetValue(picture, out var why))
            {
                var question = $"Should it stay public? If not, erase it with DELETE /v1/pictures/{picture}";
                skipped.AddWrongPicture(post, $"/nyheter/{update} still shows {picture}, but {why}. {question}");
                continue;
            }

            var state = isPublic ? "still shows" : "no longer shows";
            var advice = _shownByAnyPost.ContainsKey(picture)
                ? "another post did show it, so it need not be erased"
                : $"erase it with DELETE /v1/pictures/{picture}";
            var finding = $"an earlier import took the picture {picture}, which the post may not have shown";
            skipped.AddWrongPicture(post, $"{finding}; /nyheter/{update} {state} it; {advice}");
        }
    }
}
