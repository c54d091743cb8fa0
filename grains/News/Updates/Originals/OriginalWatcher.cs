using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>
/// Plans what an original means for an update that does not follow it. One instance for each activation.
/// </summary>
internal sealed class OriginalWatcher(UpdateHistory history, UpdateLookup lookup, TimeProvider clock) : IScoped
{
    /// <summary>
    /// Records a version that the update does not take. If words or a photo are gone, staff are asked to compare.
    /// An update that is taken over is hidden meanwhile, and loses the files, links and tags that the version has lost.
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

        var shown = await history.ReadContent(update.Hashes, cancellation, current.NewTexts);
        var comparison = await LoadComparison(postHistory, update, shown, current, cancellation);
        var remaining = postHistory.HasStoppedFollowing ? comparison.WithoutLostParts(shown, postHistory) : shown;

        // The address of a removed link can have stood among the words.
        comparison = comparison with { Shown = comparison.Shown with { Texts = remaining.Texts } };

        // A mirror that sends only drafts has left it to the centre what is public, as a takeover does.
        var mayHide = postHistory.HasStoppedFollowing || current.Writer == PostWriter.Mirror;
        var recording = await PlanRecording(comparison, mayHide, cancellation);
        return WriteAtSource(update, shown, remaining, update.ImportOrigin).Then(_ => recording);
    }

    /// <summary>What the update says and shows if it follows again; null if no version of its original is stored.</summary>
    public async Task<UpdateContent?> PreviewFollowing(PostHistory postHistory, CancellationToken cancellation)
    {
        if (postHistory.VersionToFollow is not { } version)
        {
            return null;
        }

        var update = postHistory.Update;
        var original = await history.ReadContent(version.Said, cancellation);
        var shown = await history.ReadContent(update.Hashes, cancellation);

        // The pictures of a source and the files of an export leave by themselves, so the update has the right ones.
        var sent = version.Writer == PostWriter.Mirror ? original : PostWords.ContentOf([]);
        var importedPictures = shown.Pictures.Where(it => IsImported(PostLabelOrAttachment.Picture, it.Id.Value));
        var pictures = sent.Pictures.UnionBy(importedPictures, it => it.Id).Take(UpdatePicture.Most).ToList();
        var stored = await lookup.FindStoredPictures(pictures.Select(it => it.Id), cancellation);
        var importedFiles = shown.Files.Where(it => IsImported(PostLabelOrAttachment.File, it.Id.Value));
        var files = sent.Files.UnionBy(importedFiles, it => it.Address);
        var hasSameTexts = Trim(update.Following.WithoutTranslations(shown.Texts)).SequenceEqual(Trim(original.Texts));
        var content = shown.WithPictures(pictures.IntersectBy(stored, it => it.Id)).WithByline(original.Byline) with
        {
            Texts = hasSameTexts ? shown.Texts : Trim(original.Texts),
            Files = await lookup.FindFiles(update.Owner, [.. files.Select(it => it.Id)], cancellation),
            Media = new PostRevision(postHistory, shown, version.Writer).MergeMedia(original.Media),
        };
        return content.Texts.IsEmpty ? null : content;

        bool IsImported(string kind, string id) =>
            postHistory.AddedBy(kind, id) is PostWriter.Source or PostWriter.Export;

        static ImmutableArray<UpdateText> Trim(ImmutableArray<UpdateText> texts) =>
            [.. texts.Select(it => it with { Body = it.Body.TrimEnd() })];
    }

    /// <summary>Gives the update what <see cref="PreviewFollowing"/> shows.</summary>
    /// <param name="update">Its state, with the events that precede these.</param>
    public async Task<Decision<UpdateEvent>> PlanFollowing(
        PostHistory postHistory,
        Update update,
        CancellationToken cancellation
    )
    {
        if (await PreviewFollowing(postHistory, cancellation) is not { } content)
        {
            return UpdateRefusals.NoOriginal;
        }

        var shown = await history.ReadContent(update.Hashes, cancellation);
        var takeover = new PostRevision(postHistory, shown, postHistory.VersionToFollow!.Writer).WriterTakeoverEvent;
        Decision<UpdateEvent> handover = takeover is { Writer: PostWriter.Mirror } ? takeover : Decision.AlreadySo;
        return handover
            .Then(_ => WriteAtSource(update, shown, content, origin: null))
            .Then(_ => update.DropComparison(clock.Now()));
    }

    /// <param name="origin">Null if the content has the source's own text.</param>
    private Decision<UpdateEvent> WriteAtSource(
        Update update,
        UpdateContent shown,
        UpdateContent wanted,
        ImportedFrom? origin
    )
    {
        ImmutableArray<UpdateText>? texts = wanted.Texts.SequenceEqual(shown.Texts) ? null : wanted.Texts;
        UpdateChange change = new(texts, Topics: null, wanted.Tags, Networks: null, Invite: null)
        {
            Pictures = wanted.Pictures.SequenceEqual(shown.Pictures) ? null : wanted.Pictures,
            Byline = wanted.Byline ?? "",
            Media = wanted.Media,
        };
        MergedContent merged = new(shown, update.Hashes, change, wanted.Files);
        var hashes = merged.ApplyChangeToHashes(update.Hashes);
        if (hashes.Equals(update.Hashes))
        {
            return Decision.AlreadySo;
        }

        return Decision.Of(update.CreateSourceEdit(hashes, origin, clock.Now())).Storing(merged.TextsToStore);
    }

    private async Task<Decision<UpdateEvent>> PlanRecording(
        OriginalComparison comparison,
        bool mayHide,
        CancellationToken cancellation
    )
    {
        var update = comparison.Update;
        var current = comparison.Current;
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
        if (hasLost && mayHide)
        {
            return Decision
                .Of<UpdateEvent>(changed)
                .Storing(texts)
                .Then(_ => update.HideForComparison(clock.Now()))
                .Storing(Update.ComparisonReason);
        }

        var asksStaff = hasLost || comparison.MayHaveLostWordsWithItsForm();
        return Decision.Of<UpdateEvent>(asksStaff ? changed with { AsksStaff = true } : changed).Storing(texts);
    }

    private async Task<OriginalComparison> LoadComparison(
        PostHistory postHistory,
        Update update,
        UpdateContent shown,
        ReadOriginal current,
        CancellationToken cancellation
    )
    {
        var reading = current.Reading;
        var versions = postHistory.LatestOriginals.RemoveAll(it => it.Writer != current.Writer);
        var ofSameForm = versions.LastOrDefault(it => (it.IsSummary ?? reading.WasSummary) == reading.IsSummary);
        var previous = ofSameForm ?? versions.LastOrDefault();
        var before = previous is null ? null : await history.ReadContent(previous.Said, cancellation);
        var exported = before is null ? await ReadExportedTexts(postHistory, cancellation) : null;
        if (current.Writer == PostWriter.Source)
        {
            // Its pictures and their captions leave the update by themselves.
            shown = shown.WithPictures([]).WithByline(null);
            before = before?.WithPictures([]);
        }
        else
        {
            // An erased picture can keep its place in the update, and the website can no longer send it.
            var erased = await lookup.MissingPictures(update.Owner, shown.Pictures.Select(it => it.Id), cancellation);
            shown = shown.WithPictures(shown.Pictures.ExceptBy(erased, it => it.Id));
            current = current with { Content = await WithIdsOfShownPictures(current.Content, shown, cancellation) };
        }

        var isSameForm = ofSameForm is not null || (exported is not null && !reading.IsSummary);
        return new(update, shown, before ?? exported, isSameForm, current);
    }

    /// <summary>
    /// What a sender's first version is compared with, because a name can have left the website since the export. The
    /// export's pictures have other ids. Null if there is no such text.
    /// </summary>
    private async Task<UpdateContent?> ReadExportedTexts(PostHistory postHistory, CancellationToken cancellation)
    {
        var version = postHistory.LatestOriginals.LastOrDefault(it => it.Writer == PostWriter.Export);
        if (version is null)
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
