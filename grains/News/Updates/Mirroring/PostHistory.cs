using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>
/// Who writes an update. A later one in this list outranks an earlier one, except a source that has found an exported
/// post. The names are stored.
/// </summary>
internal enum PostWriter
{
    Source,
    Export,
    Mirror,
    Staff,
}

/// <summary>A label, file or picture of an update.</summary>
internal readonly record struct PostLabelOrAttachment(string Kind, string Value)
{
    public const string Topic = "topic";
    public const string Tag = "tag";
    public const string Network = "network";
    public const string File = "file";
    public const string Picture = "picture";

    public static HashSet<PostLabelOrAttachment> AllOf(ContentHashes contentHashes) =>
        [
            .. contentHashes.Topics.Select(it => new PostLabelOrAttachment(Topic, it)),
            .. contentHashes.Tags.Select(it => new PostLabelOrAttachment(Tag, it)),
            .. contentHashes.Networks.Select(it => new PostLabelOrAttachment(Network, it.Value)),
            .. contentHashes.AllFiles.Select(it => new PostLabelOrAttachment(File, it.Value)),
            .. contentHashes.PictureIds().Select(it => new PostLabelOrAttachment(Picture, it.Value)),
        ];
}

/// <summary>
/// Who wrote what in an update that a website's post became. It is no part of the update's state, because only the
/// ids of their commands tell the events of a WordPress import from those of staff.
/// </summary>
internal sealed record PostHistory
{
    /// <summary>The beginning of the ids of the WordPress import's commands.</summary>
    public const string ExportCommands = "wordpress:";

    public Update Update { get; private init; } = Update.None;

    /// <summary>Who writes the text. It is <see cref="PostWriter.Staff"/> only if they created the update.</summary>
    public PostWriter TextWrittenBy { get; private init; }

    /// <summary>True if staff wrote it, or changed more than its labels and translations.</summary>
    public bool IsEditedByStaff => TextWrittenBy == PostWriter.Staff || Update.Following.IsEditedByStaff;

    /// <summary>True once staff have said whether it is a material, and of which kind.</summary>
    public bool IsMaterialSetByStaff { get; private init; }

    /// <summary>True if text or a photograph was erased, which another writer would bring back.</summary>
    public bool HasErasures { get; init; }

    /// <summary>True while only its website has withdrawn it.</summary>
    public bool IsDeletedAtSource { get; private init; }

    /// <summary>Who last added each part.</summary>
    public ImmutableDictionary<PostLabelOrAttachment, PostWriter> WriterByPart { get; private init; } = [];

    public ImmutableHashSet<PostLabelOrAttachment> RemovedByStaff { get; private init; } = [];

    /// <summary>An export does not bring these back, because it may be older.</summary>
    public ImmutableHashSet<PostLabelOrAttachment> RemovedByMirror { get; private init; } = [];

    /// <summary>All pictures that a WordPress import has ever added.</summary>
    public ImmutableHashSet<PictureId> PicturesFromExports { get; private init; } = [];

    /// <inheritdoc cref="WriterChanged.MediaHashes"/>
    public ImmutableArray<string> InheritedMediaLinkHashes { get; private init; } = [];

    /// <summary>The derived ids of all external ids that it was given after its creation.</summary>
    public ImmutableHashSet<UpdateId> LaterExternalIdAliases { get; private init; } = [];

    /// <summary>What each writer has last read on the website, whether the update took it or not.</summary>
    public ImmutableArray<OriginalVersion> LatestOriginals { get; private init; } = [];

    /// <summary>True if it came from a website, and corrections there no longer arrive.</summary>
    public bool HasStoppedFollowing =>
        TextWrittenBy switch
        {
            PostWriter.Staff => false,
            PostWriter.Export when Update.ImportOrigin is null => Update.IsTakenOver || HasErasures,
            _ => Update.IsTakenOver,
        };

    /// <summary>True if it has been published, or is scheduled.</summary>
    public bool IsPublishedOrScheduled => Update.WasPublishedOrIsScheduled;

    public bool IsDraftInvitingOrPublished =>
        Update.State is UpdateState.Draft or UpdateState.Inviting or UpdateState.Published;

    /// <summary>The version that returns when the update follows again; null if there is none.</summary>
    public OriginalVersion? VersionToFollow
    {
        get
        {
            var hasWholeText = Update.ImportOrigin is { IsWhole: true };
            var versions = LatestOriginals.RemoveAll(it => hasWholeText && it.IsSummary is true);
            return versions.LastOrDefault(it => it.Writer == PostWriter.Mirror)
                ?? versions.LastOrDefault(it => it.Writer == PostWriter.Source)
                ?? versions.LastOrDefault();
        }
    }

    public bool CanBeOverwrittenByExport =>
        IsDraftInvitingOrPublished && !IsEditedByStaff && !HasErasures && Update.Mirror is not { IsLocked: true };

    /// <summary>Once a mirror writes the text, <see cref="Update.ShouldIgnoreMirroredPost"/> alone decides.</summary>
    public bool CanBeOverwrittenByMirror =>
        TextWrittenBy == PostWriter.Mirror
        || ((IsDraftInvitingOrPublished || IsDeletedAtSource) && !IsEditedByStaff && !HasErasures);

    /// <param name="events">All events of an update, oldest first, with the ids of their commands.</param>
    public static PostHistory FromEvents(IReadOnlyList<(string Command, UpdateEvent Change)> events)
    {
        var isCreatedByMirror = events.Any(it => it.Change is ExternalIdAssigned { Alias: null });
        PostHistory history = new();
        foreach (var (command, recorded) in events)
        {
            // Early releases did not mark the revisions of an import.
            var isOfExport = command.StartsWith(ExportCommands, StringComparison.Ordinal);
            var change = isOfExport ? Update.MarkEditAsFromSource(recorded) : recorded;
            var sender = history.Update.ImportOrigin is null ? history.TextWrittenBy : PostWriter.Source;
            var writer = change switch
            {
                _ when isOfExport => PostWriter.Export,
                UpdateDrafted { Imported: not null } => PostWriter.Source,
                UpdateDrafted when isCreatedByMirror => PostWriter.Mirror,
                UpdateEdited { AtSource: true } or UpdateRevised { AtSource: true } => sender,
                _ => PostWriter.Staff,
            };
            var after = history.Update.With(change);
            history = history.With(change, after, writer) with { Update = after };
        }

        return history with
        {
            HasErasures = !history.Update.Redactions.IsEmpty,
        };
    }

    /// <summary>Who has added a label, file or picture that the update has.</summary>
    public PostWriter AddedBy(string kind, string value) =>
        WriterByPart.GetValueOrDefault(new PostLabelOrAttachment(kind, value));

    /// <summary>True for a film or sound that the update had before its present writer came.</summary>
    public bool IsInherited(MediaLink link) => InheritedMediaLinkHashes.Contains(PostRevision.HashOf(link));

    /// <inheritdoc cref="SourceAttached.Pictures"/>
    public ImmutableArray<PictureId> ExportedPicturesShownOrDeclined()
    {
        var shown = Update.Hashes.PictureIds().ToHashSet();
        return [.. PicturesFromExports.Where(it => shown.Contains(it) || IsDeclined(it))];

        bool IsDeclined(PictureId picture) =>
            RemovedByStaff.Contains(new PostLabelOrAttachment(PostLabelOrAttachment.Picture, picture.Value));
    }

    /// <summary>Counts the imported tags and pictures as the mirror's own, if its post lists those.</summary>
    public PostHistory WithPartsListedIn(ExternalPost post)
    {
        var imported = WriterByPart.Where(it => it.Value is PostWriter.Source or PostWriter.Export);
        var listed = imported.Select(it => it.Key).Where(IsListed);
        return this with
        {
            WriterByPart = WriterByPart.SetItems(listed.Select(it => KeyValuePair.Create(it, PostWriter.Mirror))),
        };

        bool IsListed(PostLabelOrAttachment part) =>
            (post.HasAllTags && part.Kind == PostLabelOrAttachment.Tag)
            || (post.HasAllPictures && part.Kind == PostLabelOrAttachment.Picture);
    }

    /// <summary>True if staff have the last word, or the post has an erased text.</summary>
    public bool IgnoresMirroredPost(ExternalPost post) =>
        Update.ShouldIgnoreMirroredPost(post) || !CanBeOverwrittenByMirror;

    /// <summary>True if the post is a draft, whose changes would become public without anybody publishing them.</summary>
    public bool HoldsBack(ExternalPost post) => !post.Draft.Publish && IsPublishedOrScheduled;

    /// <summary>True if nothing else takes out of the update what an ignored post has lost.</summary>
    public bool MustBeComparedWith(ExternalPost post)
    {
        var isOnlyHeldBack = HoldsBack(post) && !IgnoresMirroredPost(post);
        return HasStoppedFollowing || (isOnlyHeldBack && TextWrittenBy != PostWriter.Source);
    }

    /// <summary>True if something has happened since that could change what a writer may do.</summary>
    public bool IsOutdatedBy(Update current) =>
        current.WriteCount != Update.WriteCount
        || current.State != Update.State
        || current.PublishAt != Update.PublishAt
        || current.Redactions.Length != Update.Redactions.Length
        || current.IsLinkErased != Update.IsLinkErased
        || current.TagErasures.Length != Update.TagErasures.Length
        || current.IsLockedAgainstMirroring != Update.IsLockedAgainstMirroring;

    /// <summary>The lead picture goes with the text, so the new writer replaces or removes it.</summary>
    public PostHistory With(WriterChanged change)
    {
        var addedBy = WriterByPart;
        if (Update.Hashes.Picture is { } lead)
        {
            addedBy = addedBy.SetItem(
                new PostLabelOrAttachment(PostLabelOrAttachment.Picture, lead.Value),
                change.Writer
            );
        }

        return this with
        {
            TextWrittenBy = change.Writer,
            WriterByPart = addedBy,
            InheritedMediaLinkHashes = change.MediaHashes,
        };
    }

    private PostHistory With(UpdateEvent change, Update after, PostWriter writer) =>
        change switch
        {
            UpdateDrafted => (this with { TextWrittenBy = writer }).WithWrittenContent(after, writer),
            UpdateEdited or UpdateRevised => WithWrittenContent(after, writer),
            WriterChanged changed => With(changed),
            OriginalChanged changed => this with { LatestOriginals = OriginalVersion.After(LatestOriginals, changed) },
            OriginalLinkErased erased => WithAttachmentsReplaced(erased.Attached),
            TextsRedacted { OfTags: { } tags } => WithWritersOfTags(tags.Writers),
            ExternalIdAssigned { Alias: { } alias } => this with
            {
                LaterExternalIdAliases = LaterExternalIdAliases.Add(alias),
            },
            UpdateWithdrawn withdrawn => this with { IsDeletedAtSource = withdrawn.AtSource is true },
            UpdateReinstated => this with { IsDeletedAtSource = false },
            _ => this,
        };

    private PostHistory WithWrittenContent(Update written, PostWriter writer)
    {
        var contentHashes = written.Hashes;
        var before = PostLabelOrAttachment.AllOf(Update.Hashes);
        var after = PostLabelOrAttachment.AllOf(contentHashes);
        var added = after.Except(before).Select(it => KeyValuePair.Create(it, writer));

        // Once a source has changed an exported post, any export may be older than that.
        var history = this with
        {
            WriterByPart = WriterByPart.SetItems(added),
            TextWrittenBy = writer == PostWriter.Source ? writer : TextWrittenBy,
        };
        history = history.WithTakenOriginal(written, writer);
        return writer switch
        {
            PostWriter.Staff => history with
            {
                IsMaterialSetByStaff = IsMaterialSetByStaff || contentHashes.Material != Update.Hashes.Material,
                RemovedByStaff = RemovedByStaff.Union(before).Except(after),
            },
            PostWriter.Mirror => history with { RemovedByMirror = RemovedByMirror.Union(before).Except(after) },
            PostWriter.Export => history with
            {
                PicturesFromExports = PicturesFromExports.Union(
                    contentHashes.PictureIds().Except(Update.Hashes.PictureIds())
                ),
            },
            _ => history,
        };
    }

    private PostHistory WithWritersOfTags(ImmutableArray<PostWriter> writers)
    {
        var tags = Update.Hashes.Tags.Select(it => new PostLabelOrAttachment(PostLabelOrAttachment.Tag, it));
        var writerByTag = tags.Zip(writers, (tag, writer) => KeyValuePair.Create(tag, writer));
        return this with { WriterByPart = WriterByPart.SetItems(writerByTag) };
    }

    private PostHistory WithTakenOriginal(Update written, PostWriter writer)
    {
        // An update that is taken over still loses pictures, files and links, and that is no version of its original.
        var onlyLoses = Update.IsTakenOver && written.ImportOrigin?.Said == Update.ImportOrigin?.Said;
        if (writer == PostWriter.Staff || writer != TextWrittenBy || onlyLoses)
        {
            return this;
        }

        var hashes = written.Hashes with { Texts = written.Following.WithoutTranslations(written.Hashes.Texts) };
        var ownPictures = hashes
            .Pictures()
            .RemoveAll(it => AddedBy(PostLabelOrAttachment.Picture, it.Id.Value) != writer);
        OriginalVersion version = new(writer, hashes.WithPictures(ownPictures), !written.ImportOrigin?.IsWhole);
        return this with { LatestOriginals = [version] };
    }

    /// <summary>The byline is stored with the link, and outlives it.</summary>
    private PostHistory WithAttachmentsReplaced(string? attached)
    {
        var originals = LatestOriginals.Select(it =>
            it.Said.Attached == Update.Hashes.Attached ? it with { Said = it.Said with { Attached = attached } } : it
        );
        return this with { LatestOriginals = [.. originals] };
    }
}
