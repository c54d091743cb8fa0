using NetworkBackend.Networks;

namespace NetworkBackend.Activities;

/// <summary>The networks that an activity may name: the owner's, and those that a co-organiser coordinates. Pure.</summary>
internal static class NameableNetworks
{
    /// <summary>The caller's organisation, if its networks count beside the owner's; otherwise null.</summary>
    public static OrganisationId? FindCentreThatAddsItsOwn(Activity activity, Caller by) =>
        activity.IsOwnedByMember || by.Organisation == activity.Owner ? null : by.Organisation;

    /// <param name="standings">The co-organiser's, in its networks that are not also the owner's.</param>
    public static ImmutableArray<NetworkId> ForCoOrganiser(
        ImmutableArray<NetworkId> ofOwner,
        ImmutableArray<NetworkStanding> standings
    ) => [.. ofOwner, .. standings.Where(it => it.Coordinates).Select(it => it.Id)];
}
