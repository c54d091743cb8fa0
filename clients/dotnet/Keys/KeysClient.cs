namespace NetworkBackend.ApiClient;

/// <summary><c>Retires</c> is when the key stops working after a rotation.</summary>
public sealed record CurrentKey(
    string? Id,
    string? Organisation,
    IReadOnlyList<string> Permissions,
    DateTimeOffset? Expires,
    DateTimeOffset? Retires
) : ApiObject;

/// <summary>API keys.</summary>
public sealed class KeysClient
{
    private readonly Transport _transport;

    internal KeysClient(Transport transport) => _transport = transport;

    /// <summary>The organisation and the permissions of this client's key.</summary>
    public Task<CurrentKey> CurrentAsync(CancellationToken cancellationToken = default) =>
        _transport.GetAsync<CurrentKey>("/v1/keys/current", cancellationToken);

    /// <summary>
    /// Returns a new key for a new client. The old one works for another 24 hours. Needs <c>keys.rotate</c>.
    /// </summary>
    public async Task<string> RotateAsync(
        string id,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    )
    {
        ApiRequest request = new(HttpMethod.Post, $"/v1/keys/{Urls.Segment(id)}/rotate", Body: null, idempotencyKey);
        return (await _transport.SendAsync<IssuedKey>(request, cancellationToken).ConfigureAwait(false)).Key;
    }

    private sealed record IssuedKey(string Key);
}
