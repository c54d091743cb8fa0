using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Tells the pictures that a source gave an update from those that staff chose. Pure.</summary>
/// <param name="Copies">All that it has ever given, each with its last caption.</param>
/// <param name="IsDeclined">
/// True once staff have removed or erased one. The source then adds none, because the next may show the same person.
/// </param>
internal sealed record ImportedPictures(ImmutableArray<PictureHash> Copies, bool IsDeclined)
{
    public static ImportedPictures None { get; } = new(Copies: [], IsDeclined: false);

    /// <summary>The content with the source's current picture instead of its earlier one.</summary>
    /// <param name="current">Null if the source has none.</param>
    public ContentHashes Follow(ContentHashes content, PictureId? current)
    {
        var pictures = content.Pictures();
        var outdated = pictures.Where(it => it.Id != current && IsCopy(it.Id)).ToList();
        var remaining = pictures.RemoveRange(outdated);
        if (current is not { } id || IsDeclined || remaining.Any(it => it.Id == id))
        {
            return outdated.Count == 0 ? content : content.WithPictures(remaining);
        }

        var returning = Copies.FirstOrDefault(it => it.Id == id);
        var added = returning ?? new(id, Hash: null);
        if (outdated.Count > 0)
        {
            return content.WithPictures(remaining.Insert(pictures.IndexOf(outdated[0]), added));
        }

        var isWanted = pictures.IsEmpty || (returning is not null && pictures.Length < UpdatePicture.Most);
        return isWanted ? content.WithPictures(pictures.Add(added)) : content;
    }

    /// <summary>The state after an event of an imported update, given the content before and after it.</summary>
    public ImportedPictures With(UpdateEvent change, ContentHashes before, ContentHashes after)
    {
        if (before.Pictures().SequenceEqual(after.Pictures()))
        {
            return this;
        }

        var isBySource = change is UpdateDrafted or UpdateEdited { AtSource: true } or UpdateRevised { AtSource: true };
        var shown = after.Pictures().Where(it => IsCopy(it.Id) || (isBySource && !before.PictureIds().Contains(it.Id)));
        var isRemovedByStaff = !isBySource && before.PictureIds().Except(after.PictureIds()).Any(IsCopy);
        return new([.. shown.UnionBy(Copies, it => it.Id)], IsDeclined || isRemovedByStaff);
    }

    private bool IsCopy(PictureId picture) => Copies.Any(it => it.Id == picture);
}
