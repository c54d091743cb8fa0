using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>Tells the pictures that a source gave an update from those that staff chose. Pure.</summary>
/// <param name="Copies">All that it has ever given, each with its last caption.</param>
/// <param name="IsDeclined">
/// True once staff have removed or erased one. None returns then, because it may show the same person.
/// </param>
internal sealed record ImportedPictures(ImmutableArray<PictureHash> Copies, bool IsDeclined)
{
    public static ImportedPictures None { get; } = new(Copies: [], IsDeclined: false);

    /// <summary>The hashes of the captions that came from the source.</summary>
    public ImmutableArray<string> Captions { get; init; } = [];

    /// <summary>The content with the source's current pictures instead of its earlier ones.</summary>
    /// <param name="takesNew">False if the source may add no picture and no caption.</param>
    public ContentHashes Follow(ContentHashes content, ImmutableArray<PictureHash> current, bool takesNew)
    {
        var shown = content.Pictures();
        var followed = takesNew ? current : WithoutNewPictures(shown, current);
        return followed.SequenceEqual(shown) ? content : content.WithPictures(followed);
    }

    /// <summary>The state after an event of an imported update, given the content before and after it.</summary>
    public ImportedPictures With(UpdateEvent change, ContentHashes before, ContentHashes after)
    {
        if (change is SourceAttached attached)
        {
            return WithExported(attached.Pictures, after);
        }

        if (before.HasSameVisibleContent(after))
        {
            return this;
        }

        var isBySource = change is UpdateDrafted or UpdateEdited { AtSource: true } or UpdateRevised { AtSource: true };
        var shown = after.Pictures().Where(it => IsCopy(it.Id) || (isBySource && !before.PictureIds().Contains(it.Id)));
        var newCaptions = after.Pictures().Except(before.Pictures()).Except(Copies).Select(it => it.Hash);
        var isRemovedByStaff = !isBySource && before.PictureIds().Except(after.PictureIds()).Any(IsCopy);
        return new([.. shown.UnionBy(Copies, it => it.Id)], IsDeclined || isRemovedByStaff)
        {
            Captions = isBySource ? [.. Captions.Union(newCaptions.OfType<string>())] : Captions,
        };
    }

    private ImportedPictures WithExported(ImmutableArray<PictureId> exported, ContentHashes content)
    {
        var copies = content.Pictures().RemoveAll(it => !exported.Contains(it.Id) && !IsCopy(it.Id));
        return new(copies, IsDeclined || exported.Except(content.PictureIds()).Any())
        {
            Captions = [.. copies.Select(it => it.Hash).OfType<string>()],
        };
    }

    /// <summary>Pictures and captions still leave with their originals, and a picture that left can return.</summary>
    private ImmutableArray<PictureHash> WithoutNewPictures(
        ImmutableArray<PictureHash> shown,
        ImmutableArray<PictureHash> current
    )
    {
        var currentIds = current.Select(it => it.Id).ToHashSet();
        var remaining = shown.Where(it => !IsCopy(it.Id) || currentIds.Contains(it.Id));
        var returning = IsDeclined ? [] : Copies.RemoveAll(it => !currentIds.Contains(it.Id));
        return [.. remaining.UnionBy(returning, it => it.Id).Take(UpdatePicture.Most).Select(WithoutOutdatedCaption)];

        PictureHash WithoutOutdatedCaption(PictureHash picture)
        {
            var isOutdated = picture.Hash is { } caption && Captions.Contains(caption) && !current.Contains(picture);
            return isOutdated ? picture with { Hash = null } : picture;
        }
    }

    private bool IsCopy(PictureId picture) => Copies.Any(it => it.Id == picture);
}
