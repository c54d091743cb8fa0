namespace NetworkBackend.Pictures;

internal static class MediaOwners
{
    /// <summary>True for a centre, and for a member whose network lets it publish.</summary>
    public static async Task<bool> MayOwnMedia(
        this IGrainFactory grains,
        OrganisationId owner,
        CancellationToken cancellation
    ) =>
        (await grains.Centre(owner).Get(cancellation)).Succeeded
        || !(await grains.NetworkQueries.ListOpenForNews(owner, cancellation)).IsEmpty;
}
