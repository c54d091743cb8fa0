using System.ComponentModel;
using NetworkBackend.Networks;

/// <summary>
/// Keeps source compiling that calls methods which <see cref="INetworkQueries"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierNetworkQueriesMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<MembershipView>> Membership(
        this INetworkQueries grain,
        NetworkId network,
        OrganisationId member,
        CancellationToken cancellation
    ) => grain.MembershipSeenBy(Caller.System, network, member, cancellation);
}
