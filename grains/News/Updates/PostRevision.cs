using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>What a mirror or an import changes in an update. It replaces only the parts that it added. Pure.</summary>
internal sealed class PostRevision
{
    private readonly PostWriter _by;
    private readonly UpdateContent _stored;

    public PostRevision(PostHistory history, UpdateContent stored, PostWriter by)
    {
        _by = by;
        _stored = stored;
        History = history;
        if (by > history.TextWrittenBy)
        {
            WriterTakeoverEvent = new(by, [.. stored.Media.Select(HashOf)]);
            History = history.With(WriterTakeoverEvent);
        }
    }

    /// <summary>The history that the change is worked out from.</summary>
    public PostHistory History { get; }

    /// <summary>Null unless the writer outranks the one that has written the text so far.</summary>
    public WriterChanged? WriterTakeoverEvent { get; }

    private bool IsCurrentTextWriter => _by == History.TextWrittenBy;

    /// <summary>Adds to a change what others gave the update, and leaves out the labels that staff removed.</summary>
    public UpdateChange MergeWithOtherWritersParts(UpdateChange sent) =>
        sent with
        {
            Texts = IsCurrentTextWriter ? sent.Texts : null,
            Then = IsCurrentTextWriter ? sent.Then : null,
            Topics = MergeLabels(PostLabelOrAttachment.Topic, sent.Topics, _stored.Topics),
            Tags = MergeLabels(PostLabelOrAttachment.Tag, sent.Tags, _stored.Tags, UpdateContentLimits.TagsItems),
            Networks = MergeLabels(PostLabelOrAttachment.Network, sent.Networks, _stored.Networks),
            Files = MergeFiles(sent.Files ?? []),
            Pictures = MergePictures(sent.Pictures ?? []),
            Media = sent.Media is { } media ? MergeMedia(media) : null,
        };

    private static string HashOf(MediaLink link) => Digest.Of(link.Url, 32);

    private bool IsAddedByOthers(string kind, string value) =>
        History.WriterByPart.GetValueOrDefault(new PostLabelOrAttachment(kind, value)) != _by;

    private ImmutableArray<T>? MergeLabels<T>(
        string kind,
        ImmutableArray<T>? sent,
        ImmutableArray<T> stored,
        int most = int.MaxValue
    )
    {
        if (sent is null)
        {
            return null;
        }

        var kept = stored.Where(it => IsAddedByOthers(kind, $"{it}")).ToList();
        var wanted = sent.Value.Where(it => !History.RemovedByStaff.Contains(new PostLabelOrAttachment(kind, $"{it}")));
        ImmutableArray<T> labels = [.. kept.Union(wanted).Take(most)];

        // Two writers would otherwise take turns at sorting them.
        var isUnchanged = (kept.Count > 0 || _by == PostWriter.Export) && labels.ToHashSet().SetEquals(stored);
        return isUnchanged ? stored : labels;
    }

    /// <summary>An import only adds files, because it may run without the uploads folder.</summary>
    private ImmutableArray<FileId> MergeFiles(ImmutableArray<FileId> sent)
    {
        var stored = _stored.Files.Select(it => it.Id);
        if (_by == PostWriter.Export)
        {
            return [.. stored.Union(sent)];
        }

        return [.. sent.Union(stored.Where(it => IsAddedByOthers(PostLabelOrAttachment.File, it.Value)))];
    }

    private ImmutableArray<UpdatePicture> MergePictures(ImmutableArray<UpdatePicture> sent)
    {
        var kept = _stored.Pictures.Where(it => IsAddedByOthers(PostLabelOrAttachment.Picture, it.Id.Value));
        if (!IsCurrentTextWriter)
        {
            return [.. kept.UnionBy(sent, it => it.Id).Take(UpdatePicture.Most)];
        }

        var further = kept.ExceptBy(sent.Select(it => it.Id), it => it.Id);
        return [.. sent, .. further.Take(UpdatePicture.Most - sent.Length)];
    }

    private ImmutableArray<MediaLink> MergeMedia(ImmutableArray<MediaLink> sent)
    {
        var kept = _stored.Media.Where(it => History.InheritedMediaLinkHashes.Contains(HashOf(it)));
        var further = kept.ExceptBy(sent.Select(it => it.Url), it => it.Url);
        return [.. sent, .. further.Take(MediaLink.Most - sent.Length)];
    }
}
