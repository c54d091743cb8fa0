using NetworkBackend.Files;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Updates;

/// <summary>What a mirror or an import changes in an update. It replaces only the parts that it added. Pure.</summary>
internal sealed class PostRevision
{
    private readonly PostWriter _writer;
    private readonly UpdateContent _storedContent;

    public PostRevision(PostHistory history, UpdateContent storedContent, PostWriter writer)
    {
        _writer = writer;
        _storedContent = storedContent;
        History = history;
        var isOutrankedBySource = writer == PostWriter.Export && history.Update.Following.IsFromExport;
        if (writer > history.TextWrittenBy && !isOutrankedBySource)
        {
            WriterTakeoverEvent = new(writer, [.. storedContent.Media.Select(HashOf)]);
            History = history.With(WriterTakeoverEvent);
        }
    }

    /// <summary>The history that the change is worked out from.</summary>
    public PostHistory History { get; }

    /// <summary>Null unless the writer outranks the one that has written the text so far.</summary>
    public WriterChanged? WriterTakeoverEvent { get; }

    public bool IsFromMirror => _writer == PostWriter.Mirror;

    private bool IsCurrentTextWriter => _writer == History.TextWrittenBy;

    private ImmutableArray<UpdateText> OriginalTexts =>
        History.Update.Following.WithoutTranslations(_storedContent.Texts);

    /// <summary>Adds to a change what others gave the update, and leaves out the labels that staff removed.</summary>
    public UpdateChange MergeWithOtherWritersParts(UpdateChange sentChange)
    {
        // A source that has changed an exported post reports everything but its tags.
        var isLeftToSource = History.TextWrittenBy == PostWriter.Source;
        var hasNewTexts = IsCurrentTextWriter && !(sentChange.Texts ?? []).SequenceEqual(OriginalTexts);
        return sentChange with
        {
            // Translations leave with the text that they translate, and wait for staff.
            Texts = hasNewTexts ? sentChange.Texts : null,
            Then = IsCurrentTextWriter ? sentChange.Then : null,
            Topics = MergeLabels(PostLabelOrAttachment.Topic, sentChange.Topics, _storedContent.Topics),
            Tags = MergeLabels(
                PostLabelOrAttachment.Tag,
                sentChange.Tags?.RemoveAll(IsRefusedTag),
                _storedContent.Tags,
                UpdateContentLimits.TagsItems
            ),
            Networks = MergeLabels(PostLabelOrAttachment.Network, sentChange.Networks, _storedContent.Networks),
            Material = History.IsMaterialSetByStaff ? null : sentChange.Material,
            IsNoMaterial = !History.IsMaterialSetByStaff && sentChange.IsNoMaterial,
            Files = isLeftToSource ? null : MergeFiles(sentChange),
            Pictures = isLeftToSource ? null : MergePictures(sentChange.Pictures ?? []),
            Media = sentChange.Media is { } media ? MergeMedia(media) : null,
        };
    }

    /// <summary>Adds the films and sound that the update has from an earlier writer.</summary>
    public ImmutableArray<MediaLink> MergeMedia(ImmutableArray<MediaLink> sentLinks)
    {
        var keptLinks = _storedContent.Media.Where(History.IsInherited);
        var further = keptLinks.ExceptBy(sentLinks.Select(it => it.Url), it => it.Url);
        return [.. sentLinks, .. further.Take(MediaLink.Most - sentLinks.Length)];
    }

    public static string HashOf(MediaLink link) => Digest.Of(link.Url, 32);

    private bool IsRefusedTag(string tag) =>
        (History.Update.RefusesNewTags && !_storedContent.Tags.Contains(tag))
        || IsOverruledByMirror(PostLabelOrAttachment.Tag, tag);

    private bool IsOverruledByMirror(string kind, string value) =>
        !IsFromMirror && History.RemovedByMirror.Contains(new PostLabelOrAttachment(kind, value));

    private bool IsAddedByOthers(string kind, string value) => History.AddedBy(kind, value) != _writer;

    private ImmutableArray<T>? MergeLabels<T>(
        string kind,
        ImmutableArray<T>? sent,
        ImmutableArray<T> stored,
        int maxCount = int.MaxValue
    )
    {
        if (sent is null)
        {
            return null;
        }

        var kept = stored.Where(it => IsAddedByOthers(kind, $"{it}")).ToList();
        var wanted = sent.Value.Where(it => !History.RemovedByStaff.Contains(new PostLabelOrAttachment(kind, $"{it}")));
        ImmutableArray<T> labels = [.. kept.Union(wanted).Take(maxCount)];

        // Two writers would otherwise take turns at sorting them.
        var isUnchanged = (kept.Count > 0 || _writer == PostWriter.Export) && labels.ToHashSet().SetEquals(stored);
        return isUnchanged ? stored : labels;
    }

    /// <summary>An import may run without the uploads folder, so its files leave only with the links to them.</summary>
    private ImmutableArray<FileId> MergeFiles(UpdateChange sentChange)
    {
        var sentFiles = sentChange.Files ?? [];
        var hasWrittenText = IsCurrentTextWriter && WriterTakeoverEvent is null;
        var textsBefore = hasWrittenText ? OriginalTexts : [];
        var unlinked = PostLinks.FindUnlinked(_storedContent.Files, textsBefore, sentChange.Texts ?? []);
        var storedFiles = _storedContent.Files.Except(unlinked).Select(it => it.Id);
        if (_writer == PostWriter.Export)
        {
            return [.. storedFiles.Union(sentFiles)];
        }

        return [.. sentFiles.Union(storedFiles.Where(it => IsAddedByOthers(PostLabelOrAttachment.File, it.Value)))];
    }

    private ImmutableArray<UpdatePicture> MergePictures(ImmutableArray<UpdatePicture> sentPictures)
    {
        var keptPictures = _storedContent.Pictures.Where(it =>
            IsAddedByOthers(PostLabelOrAttachment.Picture, it.Id.Value)
        );
        if (!IsCurrentTextWriter)
        {
            var wanted = sentPictures.Where(it => !IsOverruledByMirror(PostLabelOrAttachment.Picture, it.Id.Value));
            return [.. keptPictures.UnionBy(wanted, it => it.Id).Take(UpdatePicture.Most)];
        }

        var further = keptPictures.ExceptBy(sentPictures.Select(it => it.Id), it => it.Id);
        return [.. sentPictures, .. further.Take(UpdatePicture.Most - sentPictures.Length)];
    }
}
