using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>The erasure of what an update no longer says or shows.</summary>
internal sealed partial record Update
{
    /// <summary>Changes with everything that the plan of an erasure or a comparison is made from.</summary>
    [JsonIgnore]
    public (int, UpdateState, int, int, int, bool) PlanningBasis =>
        (WriteCount, State, Redactions.Length, ErasedDraftHashes.Length, Originals.Length, IsTakenOver);

    /// <summary>Those who are asked to remove their copies after an erasure.</summary>
    /// <param name="erasedBy">Null for the owner.</param>
    public IEnumerable<OrganisationId> PublishersToNotify(OrganisationId? erasedBy)
    {
        var mayHaveCopies = Published is not null && !ErasureNotices.CoversWholeUpdate;
        return mayHaveCopies ? ConsentingCentres.Append(Owner).Except([erasedBy ?? Owner]) : [];
    }

    /// <summary>True if something was erased here that copies which were merged into this update can still have.</summary>
    public bool ErasesMergedCopies() => Published is not null && !Redactions.IsEmpty;

    /// <summary>
    /// A mirrored copy is only erased with a withdrawn update: an erasure takes the external id along, which the mirror
    /// needs to delete the post.
    /// </summary>
    public bool ErasesMergedCopy(bool isMirrored) => !isMirrored || State == UpdateState.Withdrawn;

    /// <summary>Erases the texts of a revision.</summary>
    public Decision<UpdateEvent> RedactRevision(
        UpdateViewer viewer,
        RedactionRequest redaction,
        RedactionContext context,
        DateTimeOffset now
    )
    {
        var refusal = CheckEditorOfOwner(viewer) ?? CheckRedaction(redaction, context);
        if (refusal is not null)
        {
            return refusal;
        }

        var texts = context.TextsToErase.RemoveAll(it => IsRedacted(it.Hash));
        var stillCurrent = Hashes.Texts.Where(it => texts.Any(text => text.Hash == it.Hash)).ToArray();
        if (redaction.Revision != Revision && stillCurrent.Length > 0)
        {
            return UpdateRefusals.TextStillInUse(string.Join(", ", stillCurrent.Select(it => it.Language)));
        }

        // A concurrent edit can add a text that must be redacted, too.
        if (WriteCount != context.SearchedWritingCount)
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        var reason = StoredTextFactory.FromBody(redaction.Reason);
        Decision<UpdateEvent> decision = texts.IsEmpty
            ? Decision.AlreadySo
            : MarkAsNews(CreateRedactedEvent(redaction, texts, context, reason.Hash, now));
        return decision.Storing(reason).Erasing(context.AllHashesToErase());
    }

    private static TextsRedacted CreateRedactedEvent(
        RedactionRequest redaction,
        ImmutableArray<TextHash> texts,
        RedactionContext context,
        string reasonHash,
        DateTimeOffset now
    ) =>
        new(
            redaction.Revision,
            Languages: [.. texts.Select(it => it.Language).Distinct()],
            Hashes:
            [
                .. texts.Select(it => it.Hash).Distinct(),
                .. context.OriginsToErase,
                .. context.AttachmentHashesToErase,
            ],
            reasonHash,
            now,
            Pictures: context.PicturesToErase.IsEmpty ? null : context.PicturesToErase,
            Files: context.FilesToErase.IsEmpty ? null : context.FilesToErase
        );

    /// <summary>Marks an erasure as news if co-publishers can have shared something that it erases.</summary>
    /// <param name="published">Every content that readers have seen.</param>
    public TextsRedacted MarkAsNewsIfShared(TextsRedacted erasure, ImmutableArray<ContentHashes> published)
    {
        var texts = published.SelectMany(it => it.Texts).Select(it => it.Hash);
        var captions = published.SelectMany(it => it.CaptionHashes());
        var attachments = published.Select(it => it.Attached).OfType<string>();
        var erasesText = texts.Concat(captions).Concat(attachments).Intersect(erasure.Hashes).Any();
        var pictures = published
            .SelectMany(it => it.PictureIds())
            .Except(Redactions.SelectMany(it => it.Pictures ?? []));
        var erasesPicture = pictures.Intersect(erasure.Pictures ?? []).Any();
        return erasesText || erasesPicture ? MarkAsNews(erasure) : erasure;
    }

    /// <summary>A removed co-publisher may still have copies, and hears of no withdrawal.</summary>
    private TextsRedacted MarkAsNews(TextsRedacted erasure)
    {
        ImmutableArray<OrganisationId> removed = [.. CoPublisherConsents.Where(it => it.IsRemoved).Select(it => it.Id)];
        if (Published is not null && !removed.IsEmpty)
        {
            return erasure with { IsNews = true, FormerPublishers = removed };
        }

        return PublishersToNotify(erasure.ErasedBy).Any() ? erasure with { IsNews = true } : erasure;
    }

    private Refusal? CheckRedaction(RedactionRequest redaction, RedactionContext context)
    {
        if (string.IsNullOrWhiteSpace(redaction.Reason))
        {
            return UpdateRefusals.NoReason;
        }

        if (redaction.Revision < 1 || redaction.Revision > Revision)
        {
            return UpdateRefusals.NoRevision;
        }

        return context.TextsToErase.IsEmpty
            ? UpdateRefusals.NoSuchText
            : CommandTextFields.RedactionReason.Check(redaction.Reason);
    }

    /// <summary>Refuses a caller who may not erase, and a revision that does not exist.</summary>
    public Decision<UpdateEvent> CheckCanEraseRevision(UpdateViewer viewer, int? revision)
    {
        if (CheckEditorOfOwner(viewer) is { } refusal)
        {
            return refusal;
        }

        if (Published is not null && !viewer.By.MayPublishUpdates())
        {
            return UpdateRefusals.PublishOutOfScope;
        }

        return revision < 1 || revision > Revision ? UpdateRefusals.NoRevision : Decision.AlreadySo;
    }

    /// <summary>
    /// The event that follows the deletion of a picture; null if no gallery has anything of it, and nobody is notified.
    /// </summary>
    /// <param name="writings">Every content that the update has had.</param>
    /// <param name="published">Those that readers have seen; empty to notify nobody.</param>
    /// <param name="reasonHash">The hash of the reason's text.</param>
    public TextsRedacted? RedactionEventForDeletedPicture(
        PictureId picture,
        IEnumerable<ContentHashes> writings,
        ImmutableArray<ContentHashes> published,
        string reasonHash,
        DateTimeOffset now
    )
    {
        var uses = writings.SelectMany(it => it.Pictures()).Where(it => it.Id == picture);
        ImmutableArray<string> captions =
        [
            .. uses.Select(it => it.Hash).OfType<string>().Distinct().Where(it => !IsRedacted(it)),
        ];
        var isInGallery = (Hashes.Gallery ?? []).Any(it => it.Id == picture);
        var erasure = MarkAsNewsIfShared(new(Revision, Languages: [], captions, reasonHash, now, [picture]), published);
        return isInGallery || !captions.IsEmpty || erasure.IsNews is true ? erasure : null;
    }

    /// <summary>One event for each revision that has something which the current content lacks, newest first.</summary>
    /// <param name="writings">The contents to erase, each with its revision.</param>
    /// <param name="storedPictures">Those of their pictures that can still be erased.</param>
    /// <param name="reasonHash">The hash of the reason's text.</param>
    public IEnumerable<TextsRedacted> RedactionsOfEarlierContent(
        IEnumerable<(int Revision, ContentHashes Said)> writings,
        IEnumerable<PictureId> storedPictures,
        string reasonHash,
        DateTimeOffset now
    )
    {
        HashSet<string?> handled =
        [
            Hashes.Attached,
            .. Hashes.Texts.Select(it => it.Hash),
            .. ErasedDraftHashes,
            .. Redactions.SelectMany(it => it.Hashes),
        ];
        handled.UnionWith(Hashes.CaptionHashes());
        var oldPictures = storedPictures
            .Except(Hashes.PictureIds())
            .Except(Redactions.SelectMany(it => it.Pictures ?? []))
            .ToHashSet();
        foreach (var revision in writings.GroupBy(it => it.Revision, it => it.Said).OrderByDescending(it => it.Key))
        {
            var texts = revision.SelectMany(it => it.Texts).Where(it => !handled.Contains(it.Hash)).ToArray();
            var attached = revision.Where(it => it.Attached is not null && !handled.Contains(it.Attached)).ToArray();
            var captions = revision.SelectMany(it => it.CaptionHashes()).Where(it => !handled.Contains(it));
            ImmutableArray<string> hashes =
            [
                .. texts.Select(it => it.Hash).Union(attached.Select(it => it.Attached!)).Union(captions),
            ];
            if (texts.Length > 0)
            {
                hashes = hashes.AddRange(FormerOriginHashes.Where(it => !handled.Contains(it)));
            }

            ImmutableArray<FileId> files = [.. attached.SelectMany(it => it.AllFiles).Except(Hashes.AllFiles)];
            ImmutableArray<PictureId> pictures = [.. revision.SelectMany(it => it.PictureIds()).Intersect(oldPictures)];
            handled.UnionWith(hashes);
            oldPictures.ExceptWith(pictures);
            if (!hashes.IsEmpty || !pictures.IsEmpty)
            {
                yield return new(
                    revision.Key,
                    [.. texts.Select(it => it.Language).Distinct()],
                    hashes,
                    reasonHash,
                    now,
                    Pictures: pictures.IsEmpty ? null : pictures,
                    Files: files.IsEmpty ? null : files,
                    OfDrafts: revision.Key == Revision ? true : null
                );
            }
        }
    }
}
