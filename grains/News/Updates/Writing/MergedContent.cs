using NetworkBackend.Files;

namespace NetworkBackend.Updates;

/// <summary>
/// A change merged into the content of an update. Omitted fields keep their values. Pure, apart from the salt of new
/// hashes.
/// </summary>
internal sealed class MergedContent
{
    private readonly ContentHashes _basedOn;

    /// <summary>Null unless files, media, the original URL or the byline change. They are stored as one text.</summary>
    private readonly ContentHashes? _newAttachments;

    /// <summary>Null unless the change names pictures.</summary>
    private readonly ContentHashes? _newPictures;

    /// <param name="before">The stored content.</param>
    /// <param name="basedOn">Its hashes.</param>
    /// <param name="change">The requested change.</param>
    /// <param name="files">The files that the change names; null if it keeps the stored ones.</param>
    public MergedContent(
        UpdateContent before,
        ContentHashes basedOn,
        UpdateChange change,
        ImmutableArray<AttachedFile>? files
    )
    {
        Before = before;
        Change = change;
        After = Merge(before, change, files);
        var (hashes, texts) = UpdateTexts.ToHashesAndTexts(After, before.Pictures.Zip(basedOn.Pictures()));
        TextsToStore = texts;
        _basedOn = basedOn;
        _newAttachments = HaveSameAttachments(before, After) ? null : hashes;
        _newPictures = change is { Pictures: null, Picture: null, HasNoPicture: false } ? null : hashes;
    }

    public UpdateContent Before { get; }

    public UpdateChange Change { get; }

    public UpdateContent After { get; }

    /// <summary>The texts to store with the change.</summary>
    public ImmutableArray<StoredText> TextsToStore { get; }

    /// <summary>The hashes after the change. Fields that it omits keep what others have written meanwhile.</summary>
    public ContentHashes ApplyChangeToHashes(ContentHashes current) =>
        UpdateTexts.ApplyChange(current, Change, _newAttachments, _newPictures);

    /// <summary>True if applying it would undo a concurrent change, so that it must be merged again.</summary>
    public bool WouldUndoConcurrentChange(ContentHashes current)
    {
        var bothChangeAttachments = _newAttachments is not null && current.Attached != _basedOn.Attached;
        var bothChangePictures = _newPictures is not null && !current.Pictures().SequenceEqual(_basedOn.Pictures());
        return bothChangeAttachments || bothChangePictures;
    }

    private static UpdateContent Merge(UpdateContent before, UpdateChange change, ImmutableArray<AttachedFile>? files)
    {
        var merged = before.WithByline(change.Byline ?? before.Byline) with
        {
            Texts = change.Texts ?? before.Texts,
            Topics = change.Topics ?? before.Topics,
            Tags = change.Tags ?? before.Tags,
            Networks = change.Networks ?? before.Networks,
            Audience = change.Audience ?? before.Audience,
            Files = files ?? before.Files,
            Media = change.Media ?? before.Media,
            OriginalUrl = change.OriginalUrl is "" ? null : change.OriginalUrl ?? before.OriginalUrl,
            OriginalDate = change.HasNoOriginalDate ? null : change.OriginalDate ?? before.OriginalDate,
            Material = change.MaterialFrom(before.Material),
        };
        var pictures = change.Pictures ?? before.Pictures;
        return change.HasNoPicture
            ? merged.WithPictures(pictures.Skip(1))
            : merged.WithPictures(pictures).WithLead(change.Picture);
    }

    private static bool HaveSameAttachments(UpdateContent one, UpdateContent other) =>
        one.Files.SequenceEqual(other.Files)
        && one.Media.SequenceEqual(other.Media)
        && one.OriginalUrl == other.OriginalUrl
        && one.Byline == other.Byline;
}
