namespace NetworkBackend.Networks;

/// <summary>Lists networks and memberships. Stateless; any key works.</summary>
[Alias("network-queries"), GrainKey('q', "networks")]
public interface INetworkQueries : IGrainWithStringKey
{
    /// <summary>Returns networks by id, after a cursor.</summary>
    [Alias("list")]
    Task<ImmutableArray<NetworkView>> List(string? after, int limit, CancellationToken cancellation);

    /// <summary>Returns the national networks by id, also closed ones. Only operators create them.</summary>
    [Alias("national")]
    Task<ImmutableArray<NetworkView>> ListNational(CancellationToken cancellation);

    /// <summary>Returns a network's memberships by member id, after a cursor.</summary>
    [Alias("members")]
    Task<ImmutableArray<MembershipView>> ListMembershipsOfNetwork(
        NetworkId network,
        MembershipFilter filter,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns an organisation's membership in a network, or <c>membership.not_found</c>. Only its two sides see an
    /// application or invitation that came to nothing.
    /// </summary>
    [Alias("membership-seen-by")]
    Task<Outcome<MembershipView>> GetMembership(
        Caller by,
        NetworkId network,
        OrganisationId member,
        CancellationToken cancellation
    );

    /// <summary>Returns the current and former members of a network by organisation id, after a cursor.</summary>
    [Alias("participants")]
    Task<ImmutableArray<Participant>> ListParticipants(
        NetworkId network,
        string? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns the statistics of a network; zeros if it does not exist.</summary>
    [Alias("figures")]
    Task<NetworkFigures> GetStatistics(NetworkId network, CancellationToken cancellation);

    /// <summary>Returns those of the given ids that belong to no network.</summary>
    [Alias("missing")]
    Task<ImmutableArray<NetworkId>> ListUnknownIds(ImmutableArray<NetworkId> ids, CancellationToken cancellation);

    /// <summary>Returns an organisation's relation to the given networks, in the same order.</summary>
    [Alias("standings")]
    Task<ImmutableArray<NetworkStanding>> ListStandings(
        ImmutableArray<NetworkId> ids,
        OrganisationId organisation,
        CancellationToken cancellation
    );

    /// <summary>True if the organisation is currently a member of one of the networks, in any role.</summary>
    [Alias("is-member")]
    Task<bool> IsMember(ImmutableArray<NetworkId> ids, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>True if the organisation is a coordinator of the network.</summary>
    [Alias("coordinates")]
    Task<bool> IsCoordinator(NetworkId network, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>Returns an organisation's memberships in every state, by network id.</summary>
    [Alias("memberships-of")]
    Task<ImmutableArray<MembershipView>> ListMembershipsOfOrganisation(
        OrganisationId organisation,
        CancellationToken cancellation
    );

    /// <summary>Returns the networks in which an organisation may begin a new item.</summary>
    [Alias("open-to")]
    Task<ImmutableArray<NetworkId>> ListOpenForNewItems(OrganisationId organisation, CancellationToken cancellation);

    /// <summary>The same for an update or an activity, which a coordinator may also post after the last day.</summary>
    [Alias("open-to-news")]
    Task<ImmutableArray<NetworkId>> ListOpenForNews(OrganisationId organisation, CancellationToken cancellation);

    /// <summary>
    /// Returns the invited organisations whose yes a coordinator has recorded, by id. They have no periods.
    /// </summary>
    [Alias("recorded-participants")]
    Task<ImmutableArray<Participant>> ListRecordedParticipants(NetworkId network, CancellationToken cancellation);

    /// <summary>Returns the invited organisations whose yes a coordinator can record, by id.</summary>
    [Alias("recordable")]
    Task<ImmutableArray<OrganisationId>> ListRecordableInvitees(NetworkId network, CancellationToken cancellation);
}
