using NetworkBackend.Html;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Updates that follow a post of another website.</summary>
internal sealed partial class UpdateGrain : IUpdateMirroring
{
    private static readonly StoredText passwordReason = StoredTextFactory.FromBody(WithdrawalReasons.Password);

    public async Task<Outcome<UpdateView>> Import(Command command, ImportedNews news, CancellationToken cancellation)
    {
        await BlockReimportOfRemovedPost(news.Owner, sentTexts: [], news.Source, externalId: null, cancellation);
        var (hashes, storedTexts) = await HashImportedContent(news, cancellation);
        var link = news.Link is null ? null : StoredTextFactory.FromBody(news.Link);
        ImportedFrom from = new(news.Source, link?.Hash, hashes.Texts[0]);
        var copies = Committed.ImportedPictures.Copies.Select(it => it.Id);
        var erased = await lookup.MissingPictures(news.Owner, copies, cancellation);
        active.MarkUsedAndEvictOldest();
        var outcome = await RecordAndErase(
            command,
            it => it.Import(news, from, hashes, Clock.Now(), hasErasedPicture: !erased.IsEmpty),
            Plan,
            it => it.PlanningBasis,
            cancellation
        );
        return await ToViewOutcome(command, outcome, cancellation);

        // Stores only the texts that the update takes. Any other could never be erased.
        async Task<ErasurePlan<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var after = before.With(events);
            string?[] taken =
            [
                after.ReasonHash,
                after.ImportOrigin?.LinkHash,
                after.Hashes.Attached,
                .. after.UnredactedTexts.Select(it => it.Hash),
                .. after.Hashes.CaptionHashes(),
            ];
            StoredText?[] offered = [.. storedTexts, link, passwordReason, Update.ComparisonReason];
            var texts = offered.OfType<StoredText>().Where(it => taken.Contains(it.Hash));
            if (!before.MustBeComparedWith(news))
            {
                return new(Decision.AlreadySo, AppendExtras.SkipIfNoEvents with { Texts = [.. texts] });
            }

            var postHistory = await lookup.LoadPostHistory(Id, cancellation);
            var plan = await originals.PlanComparison(postHistory, after, OriginalOf(news), cancellation);
            return new(plan, AppendExtras.SkipIfNoEvents with { Texts = [.. texts] });
        }
    }

    public async Task<bool> CanImportPictures(CancellationToken cancellation)
    {
        DeactivateSoonIfUnknown();
        var update = Committed;
        var copies = update.ImportedPictures.Copies.Select(it => it.Id);
        return update.TakesImportedPictures()
            && (await lookup.MissingPictures(update.Owner, copies, cancellation)).IsEmpty;
    }

    public Task<Outcome<UpdateView>> WithdrawMissingPost(Command command, CancellationToken cancellation)
    {
        var reason = StoredTextFactory.FromBody(WithdrawalReasons.AtSource);
        var extras = AppendExtras.SkipIfNoEvents with { Texts = [reason] };
        return RecordAndView(command, (it, _) => it.WithdrawForAbsence(reason.Hash, Clock.Now()), extras, cancellation);
    }

    public async Task<Outcome<ExternalUpdate>> MirrorExternalPost(
        Command command,
        ExternalPost post,
        CancellationToken cancellation
    )
    {
        DeactivateSoonIfUnknown();
        if (Update.CheckCanMirror(command.By, post.Draft.Owner) is { } refusal)
        {
            return refusal;
        }

        // Releases before 0.7.0 stored a text as it was sent, so it can have been erased in either form.
        var sentPost = post;
        post = WithAbsoluteLinks(sentPost);
        var texts = post.Draft.Content.Texts.AddRange(sentPost.Draft.Content.Texts);
        await BlockReimportOfRemovedPost(post.Draft.Owner, texts, source: null, post.ExternalId, cancellation);
        for (var attempt = 0; attempt < OptimisticWrite.MaxAttempts; attempt++)
        {
            await Journal.WaitForCommitsInFlight(cancellation);
            var outcome = Exists
                ? await TryCorrectFromPost(command, post, sentPost, cancellation)
                : await TryCreateFromPost(command, post, cancellation);
            if (outcome is not null)
            {
                return outcome;
            }
        }

        throw StorageException.Contended();
    }

    public async Task<Outcome<UpdateView>> ReviseFromWordPressExport(
        Command command,
        UpdateChange change,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var history = await lookup.LoadPostHistory(Id, cancellation);
        if (Update.CheckExportMayOverwrite(history) is { } refusal)
        {
            return refusal;
        }

        return (await TryReviseFromPost(command, change, history, PostWriter.Export, cancellation)).Outcome;
    }

    public Task HideIfCutInWordPressExport(UpdateContent post, bool knowsPictures, CancellationToken cancellation) =>
        CompareWithOriginal(new ReadOriginal(PostWriter.Export, post) { KnowsPictures = knowsPictures }, cancellation);

    public async Task<bool> WithdrawPrivatePost(CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var postHistory = await lookup.LoadPostHistory(Id, cancellation);
        var reason = StoredTextFactory.FromBody(WithdrawalReasons.AtSource);
        var outcome = await Record(
            CommandOfOwner("withdraw-private"),
            it => it.WithdrawPrivatePost(postHistory, reason.Hash, Clock.Now()),
            AppendExtras.SkipIfNoEvents with
            {
                Texts = [reason],
            },
            cancellation
        );
        return outcome.Position > 0;
    }

    public async Task AssignExternalId(Caller by, string externalId, UpdateId derived, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var history = await lookup.LoadPostHistory(Id, cancellation);
        if (history.Update.UnredactedTexts.IsEmpty)
        {
            // The id can contain the erased title.
            return;
        }

        // The address would come back as the id. The alias still leads to the update.
        var isErasedAddress = history.Update.IsLinkErased && OriginalLinks.IsAddress(externalId, links: []);
        var identity = StoredTextFactory.ToSalted(isErasedAddress ? "" : externalId);
        var extras = AppendExtras.SkipIfNoEvents with { Texts = [identity] };
        Command command = new(by, $"{Id}:assign:{Guid.CreateVersion7()}", Fingerprint: "");
        var outcome = await Record(
            command,
            it => it.AssignExternalId(history, identity.Hash, derived),
            extras,
            cancellation
        );
        if (!outcome.Succeeded)
        {
            throw StorageException.Contended();
        }
    }

    public Task<Outcome<UpdateView>> WithdrawMirroredPost(Command command, CancellationToken cancellation)
    {
        var reason = StoredTextFactory.FromBody(WithdrawalReasons.AtSource);
        var extras = AppendExtras.SkipIfNoEvents with { Texts = [reason] };
        return RecordAndView(
            command,
            (it, viewer) => it.WithdrawAtSource(viewer.By, reason.Hash, Clock.Now()),
            extras,
            cancellation
        );
    }

    public Task SuppressMirroredPost(
        OrganisationId owner,
        string externalId,
        UpdateId? into,
        CancellationToken cancellation
    )
    {
        // Not as the server, whose withdrawals a restore does not repeat.
        Caller editor = new(Person: null, owner, Role.Editor, Scopes: [], Key: null);
        if (into is { } copy)
        {
            UpdateMerged merged = new(copy, Clock.Now());
            return RecordRemovedPostPlaceholder(
                editor,
                owner,
                source: null,
                externalId,
                merged,
                reason: null,
                cancellation
            );
        }

        var reason = StoredTextFactory.FromBody(WithdrawalReasons.OfCopy);
        UpdateWithdrawn withdrawn = new(reason.Hash, Clock.Now());
        return RecordRemovedPostPlaceholder(editor, owner, source: null, externalId, withdrawn, reason, cancellation);
    }

    public async Task<Outcome<UpdateView>> MergeIntoOwnUpdate(
        Command command,
        UpdateId into,
        CancellationToken cancellation
    )
    {
        var twin = into == Id ? null : (await GrainFactory.Update(into).Get(Caller.Public, cancellation)).Value;
        var owner = Committed.Owner;
        var isOfTheCentre =
            twin is { State: UpdateState.Published, Imported: null } && twin.Centres.Any(it => it.Id == owner);
        return await RecordAndView(
            command,
            (it, viewer) => it.Merge(viewer, into, isOfTheCentre, Clock.Now()),
            AppendExtras.None,
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> MergeCopy(Command command, UpdateId into, CancellationToken cancellation) =>
        RecordAndView(
            command,
            (it, viewer) => it.MergeCopy(viewer, into, Clock.Now()),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );

    private async Task<Outcome<ExternalUpdate>> GetMirroredPost(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        var durable = Journal.LastCommit;
        if (durable.State.CheckCanMirror(by) is { } refusal)
        {
            return refusal;
        }

        var view = await history.LoadViewForCaller(Id, durable, by, cancellation);
        return new ExternalUpdate(view, durable.State.IsLockedAgainstMirroring, Result: null);
    }

    /// <summary>
    /// The command of an editor without a person, because a restore does not repeat the server's own.
    /// </summary>
    private Command CommandOfOwner(string operation) =>
        new(Committed.SystemEditor, $"{Id}:{operation}:{Guid.CreateVersion7()}", Fingerprint: "");

    private static ReadOriginal OriginalOf(ImportedNews news)
    {
        // Words that have become a caption are still on the website.
        var photos = (news.Photos ?? []).Select(it => new UpdatePicture(it.Id, it.Caption));
        var reading = news.InPlaceOf is null ? news.Reading : news.Reading with { IsRepeated = true };
        return new(PostWriter.Source, PostWords.ContentOf([news.Text]).WithPictures(photos)) { Reading = reading };
    }

    private async Task CompareWithOriginal(ReadOriginal original, CancellationToken cancellation)
    {
        await RecordAndErase(
            CommandOfOwner("compare"),
            _ => Decision.AlreadySo,
            Plan,
            it => it.PlanningBasis,
            cancellation
        );

        async Task<ErasurePlan<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var postHistory = await lookup.LoadPostHistory(Id, cancellation);
            return postHistory.HasStoppedFollowing
                ? new(
                    await originals.PlanComparison(postHistory, before, original, cancellation),
                    AppendExtras.SkipIfNoEvents
                )
                : new(Decision.AlreadySo, AppendExtras.SkipIfNoEvents);
        }
    }

    /// <summary>A caption that is unchanged, or not known to the source, keeps its hash.</summary>
    private async Task<(ContentHashes Hashes, ImmutableArray<StoredText> Texts)> HashImportedContent(
        ImportedNews news,
        CancellationToken cancellation
    )
    {
        var gallery = Journal.LastCommit.State.Hashes.Gallery ?? [];
        var shown = gallery.IsEmpty ? [] : (await history.CurrentContent(cancellation)).Gallery;
        var photos = news.Photos ?? (news.Picture is { } only ? [new ImportedPhoto(only, Caption: null)] : []);
        var pictures = photos.Select(photo => new UpdatePicture(
            photo.Id,
            photo.Caption ?? shown.FirstOrDefault(it => it.Id == photo.Id)?.Caption
        ));
        UpdateContent content = new([news.Text], Topics: [], Tags: [], Networks: []) { Media = news.Media };
        return UpdateTexts.ToHashesAndTexts(content.WithPictures(pictures), shown.Zip(gallery));
    }

    private static ExternalPost WithAbsoluteLinks(ExternalPost post)
    {
        var content = post.Draft.Content;
        var texts = content.Texts.Select(it =>
            it with
            {
                Body = RelativeLinks.MakeAbsolute(it.Body, content.OriginalUrl),
            }
        );
        return post with { Draft = post.Draft with { Content = content with { Texts = [.. texts] } } };
    }

    /// <returns>Null if a concurrent request was first.</returns>
    private async Task<Outcome<ExternalUpdate>?> TryCreateFromPost(
        Command command,
        ExternalPost post,
        CancellationToken cancellation
    )
    {
        if (Update.CheckPublishingScope(command.By, post.Draft) is { } refusal)
        {
            return refusal;
        }

        var draft = post.Draft;
        var externalId = post.ExternalId;
        var isLinkErased = await WasLinkErasedBeforeRestore(cancellation);
        if (isLinkErased)
        {
            externalId = OriginalLinks.IsAddress(externalId, [draft.Content.OriginalUrl ?? ""]) ? "" : externalId;
            draft = draft with { Content = draft.Content with { OriginalUrl = null } };
        }

        var identity = StoredTextFactory.ToSalted(externalId);
        var created = await CreateDraft(command, draft, source: null, cancellation, identity);
        return created.Refusal == UpdateRefusals.Exists
            ? null
            : created.Select(it => new ExternalUpdate(it, IsLocked: false, MirrorResult.Created));
    }

    /// <returns>Null if a concurrent request was first.</returns>
    private async Task<Outcome<ExternalUpdate>?> TryCorrectFromPost(
        Command command,
        ExternalPost post,
        ExternalPost sentPost,
        CancellationToken cancellation
    )
    {
        await RepeatLinkErasureLostInRestore(cancellation);
        var version = Journal.LastCommit.Version;
        var history = await lookup.LoadPostHistory(Id, cancellation);
        var before = history.Update;
        var isHeldBack = !post.Draft.Publish && !history.AcceptsChangesFromDraftPost;
        if (
            before.ShouldIgnoreMirroredPost(post)
            || before.ShouldIgnoreMirroredPost(sentPost)
            || !history.CanBeOverwrittenByMirror
            || isHeldBack
        )
        {
            // The request is not recorded, because even its fingerprint would be a digest of erased content.
            ReadOriginal original = new(PostWriter.Mirror, post.Draft.Content)
            {
                KnowsPictures = post.Conflicting is null,
            };
            await CompareWithOriginal(original, cancellation);
            var current = await GetMirroredPost(command.By, cancellation);
            return current.Select(it => it with { Result = MirrorResult.Ignored });
        }

        var (revised, isOutdated) = await TryReviseFromPost(
            command,
            before.ChangeNeededToMatchPost(post),
            history,
            PostWriter.Mirror,
            cancellation
        );
        var result = revised.Value?.Version > version ? MirrorResult.Changed : MirrorResult.Unchanged;
        return isOutdated ? null : revised.Select(it => new ExternalUpdate(it, IsLocked: false, result));
    }

    private async Task<WriteAttempt<UpdateView>> TryReviseFromPost(
        Command command,
        UpdateChange change,
        PostHistory postHistory,
        PostWriter by,
        CancellationToken cancellation
    )
    {
        // A file that was deleted, or of which another version is sent, cannot be kept.
        var storedContent = await history.CurrentContent(cancellation);
        var files = await lookup.FindFiles(postHistory.Update.Owner, postHistory.Update.Hashes.AllFiles, cancellation);
        var sentFiles = await lookup.FindFiles(postHistory.Update.Owner, change.Files ?? [], cancellation);
        files = files.RemoveAll(file => sentFiles.Any(it => it.Address == file.Address && it.Id != file.Id));
        return await TryRevise(
            command,
            change,
            new PostRevision(postHistory, storedContent with { Files = files }, by),
            cancellation
        );
    }
}
