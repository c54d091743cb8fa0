using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Cleaning;

namespace NetworkBackend.Updates;

/// <summary>Updates that are read from a centre's own website.</summary>
/// <remarks>
/// When a website corrects a post, the earlier text stops being public on this server, because the correction may have
/// removed a person's name. The earlier text stays in the database until staff erase it, so that a broken or hijacked
/// feed cannot destroy any data.
/// </remarks>
internal sealed partial record Update
{
    /// <summary>
    /// Imports an item, or its new version. The first version is published unless it is held; later ones are revisions.
    /// Updates that were withdrawn, merged, redacted or edited by staff are not changed. If two sources have the same
    /// item with different texts, only the one that the update came from counts, until that is no longer polled.
    /// </summary>
    public Decision<UpdateEvent> Import(ImportedNews news, ImportedFrom from, ContentHashes hashes, DateTimeOffset now)
    {
        var published = news.Published ?? now;
        var isOtherSource = from.Source != Imported?.Source;

        // A URL is often made from the title, so it can have the name that the correction removes.
        var hasNewLink = from.LinkHash is not null && from.LinkHash != Imported?.LinkHash;
        var newOrigin = isOtherSource || hasNewLink ? from : null;
        var revised = Hashes with { Texts = hashes.Texts };
        var unmarkedHash = StoredTextFactory.Hash(news.Text.Title, ExcerptMark.RemoveFrom(news.Text.Body));
        var wasErased = IsRedacted(from.Said.Hash) || IsRedacted(unmarkedHash);
        return State switch
        {
            UpdateState.Unknown when news.IsHeld => new UpdateDrafted(
                news.Owner,
                hashes,
                published,
                now,
                Imported: from
            ),
            UpdateState.Unknown => ImmutableArray.Create<UpdateEvent>(
                new UpdateDrafted(news.Owner, hashes, published, now, Imported: from),
                new UpdatePublished(published)
            ),
            UpdateState.Withdrawn or UpdateState.Merged or UpdateState.Deleted => Decision.AlreadySo,
            _ when UnredactedTexts.IsEmpty => Decision.AlreadySo,
            _ when Imported is null || (isOtherSource && news.InPlaceOf != Imported.Source) => Decision.AlreadySo,
            UpdateState.Published when hasNewLink && MayReplaceLinkOnly(from) => new UpdateRevised(
                Revision + 1,
                Hashes,
                now,
                AtSource: true,
                from
            ),
            _ when from.Said == Imported.Said || !Hashes.Texts.SequenceEqual([Imported.Said]) || wasErased =>
                Decision.AlreadySo,
            UpdateState.Published => new UpdateRevised(Revision + 1, revised, now, AtSource: true, newOrigin),
            _ => new UpdateEdited(revised, AtSource: true, newOrigin),
        };
    }

    /// <param name="into">The update to merge into.</param>
    /// <param name="isOfTheCentre">
    /// True if that one is published, and this one's owner publishes or co-publishes it.
    /// </param>
    public Decision<UpdateEvent> Merge(UpdateViewer viewer, UpdateId into, bool isOfTheCentre, DateTimeOffset now) =>
        (CheckEditorOfOwner(viewer), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Merged) => MergedInto == into ? Decision.AlreadySo : UpdateRefusals.IsMerged,
            (_, UpdateState.Withdrawn) => UpdateRefusals.IsWithdrawn,
            _ when Imported is null => UpdateRefusals.NotImported,
            _ when !isOfTheCentre => UpdateRefusals.NoTwin,
            _ => new UpdateMerged(into, now),
        };

    /// <summary>
    /// A website keeps a post's URL when its title is corrected, so the name leaves the URL in a later step. Only the
    /// first URL is replaced in this way, because some feeds have new URLs at every poll.
    /// </summary>
    private bool MayReplaceLinkOnly(ImportedFrom from)
    {
        var isSameAtSource = from.Source == Imported?.Source && from.Said == Imported.Said;
        var isUnedited = Hashes.Texts.SequenceEqual([from.Said]);
        return isSameAtSource && isUnedited && Revision > 1 && FormerOrigins.IsEmpty;
    }

    /// <summary>Remembers a replaced URL, so that it is erased with the earlier texts.</summary>
    private Update WithImportOrigin(ImportedFrom? origin) =>
        this with
        {
            Imported = origin,
            FormerOrigins = FormerOriginHashesPlus(Imported?.LinkHash).RemoveAll(it => it == origin?.LinkHash),
        };

    private ImportedFrom? OriginAfterEdit(bool isAtSource, ContentHashes hashes) =>
        isAtSource && Imported is not null ? Imported with { Said = hashes.Texts[0] } : Imported;
}
