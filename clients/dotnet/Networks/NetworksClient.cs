namespace NetworkBackend.ApiClient;

/// <summary>Networks and their memberships. Changes need a leader's key.</summary>
public sealed class NetworksClient
{
    private readonly Transport _transport;

    internal NetworksClient(Transport transport) => _transport = transport;

    public IAsyncEnumerable<NetworkProfile> ListAsync(CancellationToken cancellationToken = default) =>
        _transport.ListAsync<NetworkProfile>("/v1/networks?limit=100", cancellationToken);

    public Task<NetworkProfile> GetAsync(string id, CancellationToken cancellationToken = default) =>
        _transport.GetAsync<NetworkProfile>(PathOf(id), cancellationToken);

    /// <summary>Starts a network, which your organisation then coordinates.</summary>
    public Task<NetworkProfile> CreateAsync(
        string id,
        NewNetwork network,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<NetworkProfile>(
            new(HttpMethod.Put, PathOf(id), network, idempotencyKey) { Headers = { ["If-None-Match"] = "*" } },
            cancellationToken
        );

    public Task<NetworkProfile> ChangeAsync(
        NetworkProfile network,
        NetworkChange change,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<NetworkProfile>(
            new(HttpMethod.Patch, PathOf(network.Id), change, idempotencyKey, network.ETag),
            cancellationToken
        );

    public IAsyncEnumerable<Membership> MembersAsync(string id, CancellationToken cancellationToken = default) =>
        _transport.ListAsync<Membership>($"{PathOf(id)}/members?limit=100", cancellationToken);

    public Task<Membership> InviteAsync(
        string id,
        NewMembership membership,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => PostAsync($"{PathOf(id)}/invitations", membership, idempotencyKey, cancellationToken);

    public Task<Membership> ApplyAsync(
        string id,
        NewMembership membership,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => PostAsync($"{PathOf(id)}/applications", membership, idempotencyKey, cancellationToken);

    /// <summary>Accepts an invitation or an application.</summary>
    public Task<Membership> AcceptAsync(
        string id,
        string member,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        PostAsync($"{PathOf(id)}/members/{Urls.Segment(member)}/accept", body: null, idempotencyKey, cancellationToken);

    /// <summary>Ends a membership, an invitation or an application.</summary>
    public Task<Membership> LeaveAsync(
        string id,
        string member,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => PostAsync($"{PathOf(id)}/members/{Urls.Segment(member)}/leave", body: null, idempotencyKey, cancellationToken);

    /// <summary>
    /// Invites several organisations, or changes their roles. Those that you leave out stay. Check each result.
    /// </summary>
    public async Task<IReadOnlyList<SyncedMember>> SyncMembersAsync(
        string id,
        IReadOnlyList<MemberRole> members,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    )
    {
        ApiRequest request = new(HttpMethod.Put, $"{PathOf(id)}/members:sync", new { members }, idempotencyKey);
        var synced = await _transport.SendAsync<SyncedMembers>(request, cancellationToken).ConfigureAwait(false);
        return synced.Members;
    }

    /// <summary>
    /// Removes the network from a published item for good. The item's owner reads the reason.
    /// <paramref name="kind"/> is <c>updates</c>, <c>activities</c>, <c>offerings</c> or <c>consultations</c>.
    /// </summary>
    public Task RemoveItemAsync(
        string id,
        string kind,
        string item,
        string reason,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    )
    {
        var path = $"{PathOf(id)}/{Urls.Segment(kind)}/{Urls.Segment(item)}/remove";
        return _transport.SendAsync(new(HttpMethod.Post, path, new { reason }, idempotencyKey), cancellationToken);
    }

    private Task<Membership> PostAsync(
        string path,
        object? body,
        string? idempotencyKey,
        CancellationToken cancellationToken
    ) => _transport.SendAsync<Membership>(new(HttpMethod.Post, path, body, idempotencyKey), cancellationToken);

    private static string PathOf(string id) => $"/v1/networks/{Urls.Segment(id)}";
}
