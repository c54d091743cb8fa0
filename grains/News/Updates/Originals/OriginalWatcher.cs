using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>
/// Reads what an <see cref="OriginalComparison"/> needs, and plans its events. One instance for each activation.
/// </summary>
internal sealed class OriginalWatcher(UpdateHistory history, UpdateLookup lookup, TimeProvider clock) : IScoped
{
    /// <summary>
    /// Records a version that the update does not take, and hides the update if that has lost something.
    /// </summary>
    /// <param name="postHistory">Who wrote what in the update.</param>
    /// <param name="update">Its state, with the events that precede these.</param>
    public async Task<Decision<UpdateEvent>> PlanComparison(
        PostHistory postHistory,
        Update update,
        ReadOriginal current,
        CancellationToken cancellation
    )
    {
        if (!update.MayShowText || current.Content.Texts.IsEmpty)
        {
            return Decision.AlreadySo;
        }

        var comparison = await LoadComparison(postHistory, update, current, cancellation);
        var hasLost = comparison.HasLostShownContent();
        var kept = await WithStoredPicturesOnly(update.Owner, comparison, cancellation);
        var isKnown =
            comparison is { IsSameForm: true, Before: { } before } && OriginalComparison.AreSame(before, kept);
        if (isKnown && !hasLost)
        {
            return Decision.AlreadySo;
        }

        var (hashes, texts) = UpdateTexts.ToHashesAndTexts(kept);
        var reading = current.Reading;
        OriginalChanged changed = new(current.Writer, hashes, reading.IsSummary, reading.WasSummary);
        var recorded = Decision.Of<UpdateEvent>(changed).Storing(texts);
        if (!hasLost)
        {
            return recorded;
        }

        return recorded.Then(_ => update.HideForComparison(clock.Now())).Storing(Update.ComparisonReason);
    }

    private async Task<OriginalComparison> LoadComparison(
        PostHistory postHistory,
        Update update,
        ReadOriginal current,
        CancellationToken cancellation
    )
    {
        var reading = current.Reading;
        var versions = postHistory.LatestOriginals.RemoveAll(it => it.Writer != current.Writer);
        var ofSameForm = versions.LastOrDefault(it => (it.IsSummary ?? reading.WasSummary) == reading.IsSummary);
        var previous = ofSameForm ?? versions.LastOrDefault();
        var before = previous is null ? null : await history.ReadContent(previous.Said, cancellation);
        var exported = before is null ? await ReadExportedTexts(postHistory, current, cancellation) : null;
        var shown = await history.ReadContent(update.Hashes, cancellation);
        if (current.Writer == PostWriter.Source)
        {
            // Its pictures and their captions leave the update by themselves.
            shown = PostWords.ContentOf(shown.Texts);
            before = before is null ? null : PostWords.ContentOf(before.Texts);
        }
        else
        {
            // An erased picture can keep its place in the update, and the website can no longer send it.
            var erased = await lookup.MissingPictures(update.Owner, shown.Pictures.Select(it => it.Id), cancellation);
            shown = shown.WithPictures(shown.Pictures.ExceptBy(erased, it => it.Id));
            current = current with { Content = await WithIdsOfShownPictures(current.Content, shown, cancellation) };
        }

        var isSameForm = ofSameForm is not null || exported is not null;
        return new(update, shown, before ?? exported, isSameForm, current);
    }

    /// <summary>
    /// What a mirror's first version is compared with, because a name can have left the website since the export. The
    /// export's pictures have other ids. Null if there is no such text.
    /// </summary>
    private async Task<UpdateContent?> ReadExportedTexts(
        PostHistory postHistory,
        ReadOriginal current,
        CancellationToken cancellation
    )
    {
        var version = postHistory.LatestOriginals.LastOrDefault(it => it.Writer == PostWriter.Export);
        if (current.Writer != PostWriter.Mirror || version is null)
        {
            return null;
        }

        var content = await history.ReadContent(version.Said, cancellation);
        return content.Texts.IsEmpty ? null : PostWords.ContentOf(content.Texts);
    }

    /// <summary>A photo that the website has uploaded again is still the same photo.</summary>
    private async Task<UpdateContent> WithIdsOfShownPictures(
        UpdateContent original,
        UpdateContent shown,
        CancellationToken cancellation
    )
    {
        var sentIds = original.Pictures.Select(it => it.Id).ToList();
        var shownIds = shown.Pictures.Select(it => it.Id).ToList();
        if (!shownIds.Except(sentIds).Any())
        {
            return original;
        }

        var copies = await lookup.FindPicturesWithSamePixels(sentIds.Except(shownIds), cancellation);
        return original.WithPictures(original.Pictures.Select(it => it with { Id = ShownCopyOf(it.Id) }));

        PictureId ShownCopyOf(PictureId sent) => copies[sent].Intersect(shownIds).DefaultIfEmpty(sent).First();
    }

    /// <summary>The caption of a deleted picture could never be erased with it.</summary>
    private async Task<UpdateContent> WithStoredPicturesOnly(
        OrganisationId owner,
        OriginalComparison comparison,
        CancellationToken cancellation
    )
    {
        var content = comparison.ContentToKeep();
        var pictures =
            comparison.Current.Writer == PostWriter.Source ? [] : content.Pictures.Take(UpdatePicture.Most).ToList();
        var missing = await lookup.MissingPictures(owner, pictures.Select(it => it.Id), cancellation);
        return content.WithPictures(pictures.ExceptBy(missing, it => it.Id));
    }
}
