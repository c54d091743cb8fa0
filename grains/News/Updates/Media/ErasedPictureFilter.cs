using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>
/// Takes the photos that the owner has erased everywhere out of a request, with their captions and descriptions, so
/// that the post arrives without them.
/// </summary>
/// <param name="Erased">Those of the request's pictures that are erased.</param>
internal sealed record ErasedPictureFilter(ImmutableHashSet<PictureId> Erased)
{
    /// <summary>True if the request's lead picture is erased, and the update has had that photo.</summary>
    public bool HasLostRequestedLead { get; init; }

    public static async Task<ErasedPictureFilter> Load(
        IReadModel readModel,
        UpdateDraft draft,
        CancellationToken cancellation
    )
    {
        var erased = await FindErased(readModel, draft.Owner, draft.Content.Pictures.Select(it => it.Id), cancellation);
        return new([.. erased.Keys]);
    }

    public static async Task<ErasedPictureFilter> Load(
        IReadModel readModel,
        UpdateId update,
        OrganisationId owner,
        UpdateChange change,
        CancellationToken cancellation
    )
    {
        var listed = (change.Pictures ?? []).Select(it => it.Id);
        var erased = await FindErased(
            readModel,
            owner,
            PictureUses.NonEmptyIds(change.Picture).Concat(listed),
            cancellation
        );
        var leadPhoto = change.Picture is { } lead ? erased.GetValueOrDefault(lead) : null;
        return new([.. erased.Keys])
        {
            HasLostRequestedLead =
                leadPhoto is not null && await ErasedPhotos.WasInUpdate(readModel, leadPhoto, update, cancellation),
        };
    }

    public UpdateDraft ApplyTo(UpdateDraft draft)
    {
        if (Erased.IsEmpty)
        {
            return draft;
        }

        return draft with
        {
            Content = draft.Content.WithPictures(draft.Content.Pictures.Where(it => !IsErased(it.Id))),
            PictureAlt = IsErased(draft.Content.Picture) ? null : draft.PictureAlt,
        };
    }

    /// <param name="change">The request.</param>
    /// <param name="stored">
    /// The update's content. An only picture keeps its id when it is erased, and sending that back changes nothing.
    /// </param>
    public UpdateChange ApplyTo(UpdateChange change, ContentHashes stored)
    {
        if (Erased.IsEmpty)
        {
            return change;
        }

        var isSentBack = change.Pictures is [{ Caption: null, Credit: null } only] && only.Id == stored.Picture;
        var pictures = isSentBack ? change.Pictures : change.Pictures?.RemoveAll(it => IsErased(it.Id));
        var requestedLead = change.Picture ?? change.Pictures?.FirstOrDefault()?.Id;
        if (!IsErased(requestedLead))
        {
            return change with { Pictures = pictures };
        }

        // The lead that the program meant to replace must go, but not one that took the erased photo's place.
        var removesLead = pictures is null && !HasLostRequestedLead;
        return change with { Pictures = pictures, Picture = null, HasNoPicture = removesLead, PictureAlt = null };
    }

    private bool IsErased(PictureId? picture) => picture is { } id && Erased.Contains(id);

    private static async Task<Dictionary<PictureId, Photo>> FindErased(
        IReadModel readModel,
        OrganisationId owner,
        IEnumerable<PictureId> pictures,
        CancellationToken cancellation
    )
    {
        // A longer list is refused anyway. A request can name a lead picture beside it.
        var erased = await ErasedPhotos.FindAmong(readModel, [.. pictures.Take(UpdatePicture.Most + 1)], cancellation);
        return erased.Where(it => it.Value.Owner == owner).ToDictionary();
    }
}
