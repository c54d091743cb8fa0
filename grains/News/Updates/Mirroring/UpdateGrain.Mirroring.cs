using NetworkBackend.Centres;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>Updates that follow a post of another website.</summary>
internal sealed partial class UpdateGrain : IUpdateMirroring
{
    public async Task<Outcome<UpdateView>> ImportPost(
        Command command,
        ImportedNews news,
        CancellationToken cancellation
    )
    {
        await BlockReimportOfRemovedPost(news.Owner, sentTexts: [], news.Source, externalId: null, cancellation);
        var stored = Committed;
        var hashed = HashedNews.Of(news, stored, await history.ReadContent(stored.Hashes, cancellation));
        var hasErasedPicture = await HasErasedImportedPicture(news.Owner, cancellation);
        activationLimit.MarkUsedAndEvictOldest();
        return await Execute(
            command,
            update => update.ImportPost(hashed, hasErasedPicture, Clock.Now()),
            LoadView,
            cancellation,
            CommandOptions.SkipsEmptyCommand,
            erasure: new(PlanComparison, BasisOf: it => it.PlanningBasis)
        );

        async Task<Decision<UpdateEvent>> PlanComparison(Update before, ImmutableArray<UpdateEvent> events)
        {
            if (!before.MustBeComparedWith(hashed.News))
            {
                return Decision.AlreadySo;
            }

            var postHistory = await lookup.LoadPostHistory(Id, cancellation);
            var original = hashed.News.ToOriginal() with { NewTexts = hashed.Texts };
            return await originals.PlanComparison(postHistory, before.With(events), original, cancellation);
        }
    }

    public async Task<bool> CanImportPictures(CancellationToken cancellation)
    {
        var (update, _) = await Read(cancellation);
        return update.TakesImportedPictures() && !await HasErasedImportedPicture(update.Owner, cancellation);
    }

    public Task<Outcome<UpdateView>> WithdrawRemovedPost(
        Command command,
        PostRemoval removal,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            (update, viewer) => update.WithdrawRemovedPost(viewer.By, removal, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );

    public async Task<Outcome<ExternalUpdate>> MirrorExternalPost(
        Command command,
        ExternalPost post,
        CancellationToken cancellation
    )
    {
        await Read(cancellation);
        if (Update.CheckCanMirror(command.By, post.Draft.Owner) is { } refusal)
        {
            return refusal;
        }

        // Releases before 0.7.0 stored a text as it was sent, so it can have been erased in either form.
        var sentPost = post;
        post = sentPost.WithAbsoluteLinks();
        var texts = post.Draft.Content.Texts.AddRange(sentPost.Draft.Content.Texts);
        await BlockReimportOfRemovedPost(post.Draft.Owner, texts, source: null, post.ExternalId, cancellation);
        for (var attempt = 0; attempt < OptimisticWrite.MaxAttempts; attempt++)
        {
            await Read(cancellation);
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
        await Read(cancellation);
        var postHistory = await lookup.LoadPostHistory(Id, cancellation);
        if (Update.CheckExportMayOverwrite(postHistory) is { } refusal)
        {
            return refusal;
        }

        var attempt = await TryReviseFromPost(command, change, postHistory, PostWriter.Export, cancellation);
        return attempt.Outcome;
    }

    public Task HideIfCutInWordPressExport(UpdateContent post, bool knowsPictures, CancellationToken cancellation) =>
        CompareWithOriginal(
            new ReadOriginal(PostWriter.Export, post) { KnowsPictures = knowsPictures },
            isNeeded: it => it.HasStoppedFollowing,
            cancellation
        );

    public async Task<bool> AttachSource(SourceId source, string? link, CancellationToken cancellation)
    {
        await Read(cancellation);
        var postHistory = await lookup.LoadPostHistory(Id, cancellation);
        var outcome = await Execute(
            CommandOfOwner("attach-source"),
            update => update.AttachSource(postHistory, source, link),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        return outcome.Succeeded ? outcome.Position > 0 : throw StorageException.Contended();
    }

    public async Task AskAboutPossibleCopy(UpdateId copy, CancellationToken cancellation)
    {
        await Read(cancellation);
        await Execute(
            CommandOfOwner("ask-about-copy"),
            update => update.AskAboutPossibleCopy(copy),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
    }

    public Task<Outcome<UpdateView>> FollowOriginal(Command command, CancellationToken cancellation)
    {
        return Execute(
            command,
            (update, viewer) => update.FollowAgain(viewer),
            cancellation,
            erasure: new(PlanReturn, BasisOf: it => it.PlanningBasis)
        );

        async Task<Decision<UpdateEvent>> PlanReturn(Update before, ImmutableArray<UpdateEvent> events)
        {
            if (events.IsEmpty)
            {
                return Decision.AlreadySo;
            }

            var postHistory = await lookup.LoadPostHistory(Id, cancellation);
            var closed = await GrainFactory.ClosedAmong([before.Owner], command.By, cancellation);
            var plan = await originals.PlanFollowing(postHistory, before.With(events), cancellation);
            return plan.RefuseIfCentreClosed(closed, before.CentresJoiningWith);
        }
    }

    public async Task<bool> WithdrawPrivatePost(CancellationToken cancellation)
    {
        await Read(cancellation);
        var postHistory = await lookup.LoadPostHistory(Id, cancellation);
        var outcome = await Execute(
            CommandOfOwner("withdraw-private"),
            update => update.WithdrawPrivatePost(postHistory, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        return outcome.Position > 0;
    }

    public async Task AssignExternalId(Caller by, string externalId, UpdateId derived, CancellationToken cancellation)
    {
        await Read(cancellation);
        var postHistory = await lookup.LoadPostHistory(Id, cancellation);
        var identity = StoredTextFactory.ToSalted(postHistory.Update.StorableExternalId(externalId));
        var outcome = await Execute(
            Command.Internal(by, $"{Id}:assign:{Guid.CreateVersion7()}"),
            update => update.AssignExternalId(postHistory, identity, derived),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
        if (!outcome.Succeeded)
        {
            throw StorageException.Contended();
        }
    }

    public Task SuppressMirroredPost(
        OrganisationId owner,
        string externalId,
        UpdateId into,
        CancellationToken cancellation
    )
    {
        // Not as the server, whose withdrawals a restore does not repeat.
        Caller editor = new(Person: null, owner, Role.Editor, Scopes: [], Key: null);
        UpdateMerged merged = new(into, Clock.Now());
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

    public async Task<Outcome<UpdateView>> MergeIntoOwnUpdate(
        Command command,
        UpdateId into,
        CancellationToken cancellation
    )
    {
        var twin = into == Id ? null : (await GrainFactory.Update(into).Get(Caller.Public, cancellation)).Value;
        var isOfTheCentre = Committed.IsOwnUpdateOfCentre(twin);
        return await Execute(
            command,
            (it, viewer) => it.MergeIntoOwnUpdate(viewer, into, isOfTheCentre, Clock.Now()),
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> MergeCopy(Command command, UpdateId into, CancellationToken cancellation) =>
        Execute(
            command,
            (update, viewer) => update.MergeCopy(viewer, into, Clock.Now()),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );

    /// <summary>
    /// The command of an editor without a person, because a restore does not repeat the server's own.
    /// </summary>
    private Command CommandOfOwner(string operation) =>
        new(Committed.SystemEditor, $"{Id}:{operation}:{Guid.CreateVersion7()}", Fingerprint: "");

    private async Task CompareWithOriginal(
        ReadOriginal original,
        Func<PostHistory, bool> isNeeded,
        CancellationToken cancellation
    )
    {
        await Execute(
            CommandOfOwner("compare"),
            _ => Decision.AlreadySo,
            cancellation,
            CommandOptions.SkipsEmptyCommand,
            erasure: new(PlanComparison, BasisOf: it => it.PlanningBasis)
        );

        async Task<Decision<UpdateEvent>> PlanComparison(Update before, ImmutableArray<UpdateEvent> events)
        {
            var postHistory = await lookup.LoadPostHistory(Id, cancellation);
            return isNeeded(postHistory)
                ? await originals.PlanComparison(postHistory, before, original, cancellation)
                : Decision.AlreadySo;
        }
    }

    private async Task<bool> HasErasedImportedPicture(OrganisationId owner, CancellationToken cancellation)
    {
        var copies = Committed.ImportedPictures.Copies.Select(it => it.Id);
        var erased = await lookup.MissingPictures(owner, copies, cancellation);
        return !erased.IsEmpty;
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

        if (await WasLinkErasedBeforeRestore(cancellation))
        {
            post = post.WithoutOriginalLink();
        }

        var identity = StoredTextFactory.ToSalted(post.ExternalId);
        var created = await CreateDraft(command, post.Draft, source: null, cancellation, identity);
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
        var postHistory = await lookup.LoadPostHistory(Id, cancellation);
        if (postHistory.IgnoresMirroredPost(post) || postHistory.IgnoresMirroredPost(sentPost))
        {
            return await CompareIgnoredPost(command.By, post, cancellation);
        }

        postHistory = postHistory.WithPartsListedIn(post);
        var change = postHistory.Update.ChangeNeededToMatchPost(post);
        if (postHistory.HoldsBack(post) && !await ChangesNothing(command.By, change, postHistory, cancellation))
        {
            return await CompareIgnoredPost(command.By, post, cancellation);
        }

        var (revised, isOutdated) = await TryReviseFromPost(
            command,
            change,
            postHistory,
            PostWriter.Mirror,
            cancellation
        );
        var result = revised.Value?.Version > version ? MirrorResult.Changed : MirrorResult.Unchanged;
        return isOutdated ? null : revised.Select(it => new ExternalUpdate(it, IsLocked: false, result));
    }

    /// <summary>A dry run of a mirror's change.</summary>
    private async Task<bool> ChangesNothing(
        Caller by,
        UpdateChange change,
        PostHistory postHistory,
        CancellationToken cancellation
    )
    {
        var post = await LoadPostRevision(change, postHistory, PostWriter.Mirror, cancellation);
        var revision = await PrepareRevision(by, change, post, cancellation);
        var viewer = await LoadViewer(by, cancellation);
        return revision.Decide(postHistory.Update, viewer, Clock.Now()) is { Refusal: null, Events.IsEmpty: true };
    }

    /// <summary>
    /// The request is not recorded, because even its fingerprint would be a digest of erased content.
    /// </summary>
    private async Task<Outcome<ExternalUpdate>> CompareIgnoredPost(
        Caller by,
        ExternalPost post,
        CancellationToken cancellation
    )
    {
        var files = await lookup.FindFiles(post.Draft.Owner, post.Draft.Files, cancellation);
        var content = post.Draft.Content with { Files = files };
        ReadOriginal original = new(PostWriter.Mirror, content)
        {
            KnowsPictures = post.Conflicting is null,
            HasAllTags = post.HasAllTags,
        };
        await CompareWithOriginal(original, isNeeded: it => it.MustBeComparedWith(post), cancellation);

        var current = await Read(cancellation);
        if (current.State.CheckCanMirror(by) is { } refusal)
        {
            return refusal;
        }

        var view = await LoadView(current, by, cancellation);
        return new ExternalUpdate(view, current.State.IsLockedAgainstMirroring, MirrorResult.Ignored);
    }

    private async Task<WriteAttempt<UpdateView>> TryReviseFromPost(
        Command command,
        UpdateChange change,
        PostHistory postHistory,
        PostWriter writer,
        CancellationToken cancellation
    )
    {
        var post = await LoadPostRevision(change, postHistory, writer, cancellation);
        return await TryRevise(command, change, post, cancellation);
    }

    private async Task<PostRevision> LoadPostRevision(
        UpdateChange change,
        PostHistory postHistory,
        PostWriter writer,
        CancellationToken cancellation
    )
    {
        // A file that was deleted, or of which another version is sent, cannot be kept.
        var storedContent = await history.CurrentContent(cancellation);
        var files = await lookup.FindFiles(postHistory.Update.Owner, postHistory.Update.Hashes.AllFiles, cancellation);
        var sentFiles = await lookup.FindFiles(postHistory.Update.Owner, change.Files ?? [], cancellation);
        files = files.RemoveAll(file => sentFiles.Any(it => it.Address == file.Address && it.Id != file.Id));
        return new(postHistory, storedContent with { Files = files }, writer);
    }
}
