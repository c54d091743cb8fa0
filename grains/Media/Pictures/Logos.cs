namespace NetworkBackend.Pictures;

/// <summary>The rules for the logos of centres, members and networks.</summary>
internal static class Logos
{
    private static readonly PictureId removal = new("");

    /// <summary>The logo to store: null keeps the stored one, and an empty id removes it.</summary>
    public static PictureId? ResolveLogo(PictureId? sentPicture, PictureId? storedPicture)
    {
        var chosenPicture = sentPicture ?? storedPicture;
        return chosenPicture is { Value.Length: > 0 } logo ? logo : null;
    }

    /// <summary>
    /// What a profile's logo or picture is saved as. An erased photo counts as omitted, so the one that took its place
    /// stays. If the profile still names the erased one, the result is the empty id that removes it.
    /// </summary>
    public static async Task<PictureId?> LeaveOutIfErased(
        this IGrainFactory grains,
        Caller by,
        PictureId? sentPicture,
        PictureId? storedPicture,
        CancellationToken cancellation
    )
    {
        if (sentPicture is not { Value.Length: > 0 } id || (await grains.Picture(id).Get(cancellation)).Succeeded)
        {
            return sentPicture;
        }

        var owner = await grains.Picture(id).GetOwner(cancellation);
        if (owner is null || !by.MayEditFor(owner.Value))
        {
            return sentPicture;
        }

        return id == storedPicture ? removal : null;
    }

    /// <summary>
    /// True if a new logo is unknown or belongs to others. A logo is public, so the caller must be allowed to publish
    /// it.
    /// </summary>
    public static async Task<bool> IsForeignLogo(
        this IGrainFactory grains,
        Caller by,
        PictureId? sentPicture,
        PictureId? storedPicture,
        CancellationToken cancellation
    )
    {
        if (ResolveLogo(sentPicture, storedPicture) is not { } logo || logo == storedPicture)
        {
            return false;
        }

        var owner = await grains.Picture(logo).GetOwner(cancellation);
        return owner is null || !by.MayEditFor(owner.Value);
    }

    /// <summary>
    /// A use of its own kind, because a centre can have the same picture as its logo and as its picture.
    /// </summary>
    public static ImmutableArray<Statement> LogoUseStatements(
        string kind,
        string id,
        PictureId? before,
        PictureId? after
    ) =>
        PictureUses.StatementsFor(
            UseKindOf(kind),
            id,
            (before, PictureAudience.Everybody),
            (after, PictureAudience.Everybody)
        );

    /// <summary>The kind in <see cref="PictureUses"/> for the logo of an item of this grain type.</summary>
    public static string UseKindOf(string kind) => $"{kind}-logo";
}
