using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Who writes an update. A later one in this list outranks an earlier one. The names are stored.</summary>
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

    /// <summary>True if staff wrote it, or changed more than its labels.</summary>
    public bool IsEditedByStaff { get; private init; }

    /// <summary>True if text or a photograph was erased, which another writer would bring back.</summary>
    public bool HasErasures { get; init; }

    /// <summary>True while only its website has withdrawn it.</summary>
    public bool IsDeletedAtSource { get; private init; }

    /// <summary>Who last added each part.</summary>
    public ImmutableDictionary<PostLabelOrAttachment, PostWriter> WriterByPart { get; private init; } = [];

    public ImmutableHashSet<PostLabelOrAttachment> RemovedByStaff { get; private init; } = [];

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
            PostWriter.Mirror => Update.IsLockedAgainstMirroring,
            PostWriter.Export => IsEditedByStaff || HasErasures,
            _ => IsEditedByStaff,
        };

    /// <summary>True if it has been published, or is scheduled.</summary>
    public bool IsPublishedOrScheduled => Update.WasPublishedOrIsScheduled;

    public bool IsDraftInvitingOrPublished =>
        Update.State is UpdateState.Draft or UpdateState.Inviting or UpdateState.Published;

    public bool CanBeOverwrittenByExport =>
        IsDraftInvitingOrPublished && !IsEditedByStaff && !HasErasures && Update.Mirror is not { IsTakenOver: true };

    /// <summary>Once a mirror writes the text, <see cref="Update.ShouldIgnoreMirroredPost"/> alone decides.</summary>
    public bool CanBeOverwrittenByMirror =>
        TextWrittenBy == PostWriter.Mirror
        || ((IsDraftInvitingOrPublished || IsDeletedAtSource) && !IsEditedByStaff && !HasErasures);

    /// <param name="events">All events of an update, oldest first, with the ids of their commands.</param>
    public static PostHistory FromEvents(IReadOnlyList<(string Command, UpdateEvent Change)> events)
    {
        var isCreatedByMirror = events.Any(it => it.Change is ExternalIdAssigned { Alias: null });
        PostHistory history = new();
        foreach (var (command, change) in events)
        {
            var writer = change switch
            {
                _ when command.StartsWith(ExportCommands, StringComparison.Ordinal) => PostWriter.Export,
                UpdateDrafted { Imported: not null } => PostWriter.Source,
                UpdateDrafted when isCreatedByMirror => PostWriter.Mirror,
                UpdateEdited { AtSource: true } or UpdateRevised { AtSource: true } => history.TextWrittenBy,
                _ => PostWriter.Staff,
            };
            history = history.With(change, writer) with { Update = history.Update.With(change) };
        }

        return history with
        {
            HasErasures = !history.Update.Redactions.IsEmpty,
        };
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

    private PostHistory With(UpdateEvent change, PostWriter writer) =>
        change switch
        {
            UpdateDrafted drafted => (this with { TextWrittenBy = writer }).WithWrittenContent(drafted.Said, writer),
            UpdateEdited edited => WithWrittenContent(edited.Said, writer),
            UpdateRevised revised => WithWrittenContent(revised.Said, writer),
            WriterChanged changed => With(changed),
            OriginalChanged changed => this with { LatestOriginals = OriginalVersion.After(LatestOriginals, changed) },
            OriginalLinkErased erased => WithAttachmentsReplaced(erased.Attached),
            ExternalIdAssigned { Alias: { } alias } => this with
            {
                LaterExternalIdAliases = LaterExternalIdAliases.Add(alias),
            },
            UpdateWithdrawn withdrawn => this with { IsDeletedAtSource = withdrawn.AtSource is true },
            UpdateReinstated => this with { IsDeletedAtSource = false },
            _ => this,
        };

    private PostHistory WithWrittenContent(ContentHashes contentHashes, PostWriter writer)
    {
        var before = PostLabelOrAttachment.AllOf(Update.Hashes);
        var after = PostLabelOrAttachment.AllOf(contentHashes);
        var added = after.Except(before).Select(it => KeyValuePair.Create(it, writer));
        var history = this with { WriterByPart = WriterByPart.SetItems(added) };
        history = history.WithTakenOriginal(contentHashes, writer);
        return writer switch
        {
            PostWriter.Staff => history with
            {
                IsEditedByStaff = IsEditedByStaff || !contentHashes.DiffersOnlyInLabels(Update.Hashes),
                RemovedByStaff = RemovedByStaff.Union(before).Except(after),
            },
            PostWriter.Export => history with
            {
                PicturesFromExports = PicturesFromExports.Union(
                    contentHashes.PictureIds().Except(Update.Hashes.PictureIds())
                ),
            },
            _ => history,
        };
    }

    private PostHistory WithTakenOriginal(ContentHashes contentHashes, PostWriter writer)
    {
        // A source also changes the pictures of a text that staff have edited.
        var keepsText = writer == PostWriter.Source && contentHashes.Texts.SequenceEqual(Update.Hashes.Texts);
        if (writer == PostWriter.Staff || writer != TextWrittenBy || keepsText)
        {
            return this;
        }

        var ownPictures = contentHashes
            .Pictures()
            .RemoveAll(it => WriterByPart.GetValueOrDefault(new(PostLabelOrAttachment.Picture, it.Id.Value)) != writer);
        return this with { LatestOriginals = [new(writer, contentHashes.WithPictures(ownPictures), IsSummary: null)] };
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
