namespace NetworkBackend.ApiClient;

/// <summary>Posts of your own website, under your own ids. Every call is safe to repeat.</summary>
public sealed class ExternalUpdatesClient
{
    private readonly Transport _transport;

    internal ExternalUpdatesClient(Transport transport) => _transport = transport;

    /// <summary>
    /// Creates or corrects the update. The result is <c>ignored</c> once it is taken over, withdrawn or erased.
    /// </summary>
    public Task<Update> PutAsync(
        string owner,
        string externalId,
        ExternalPost post,
        CancellationToken cancellationToken = default
    ) => _transport.SendAsync<Update>(new(HttpMethod.Put, PathOf(owner, externalId), post), cancellationToken);

    public Task<Update> GetAsync(string owner, string externalId, CancellationToken cancellationToken = default) =>
        _transport.GetAsync<Update>(PathOf(owner, externalId), cancellationToken);

    /// <summary>All with an id that is not erased, also withdrawn ones. You can delete while you iterate.</summary>
    public IAsyncEnumerable<ExternalUpdateSummary> ListAsync(
        string owner,
        CancellationToken cancellationToken = default
    ) => _transport.ListAsync<ExternalUpdateSummary>($"{PathOf(owner)}?limit=100", cancellationToken);

    /// <summary>
    /// Those whose id is erased. The external id is a stand-in for <see cref="DeleteAsync"/>, and the id is the one that
    /// <see cref="PutAsync"/> returns.
    /// </summary>
    public IAsyncEnumerable<ExternalUpdateSummary> ListErasedAsync(
        string owner,
        CancellationToken cancellationToken = default
    ) => _transport.ListAsync<ExternalUpdateSummary>($"{PathOf(owner)}?erased=true&limit=100", cancellationToken);

    /// <summary>Withdraws the update until you send the post again.</summary>
    public Task DeleteAsync(string owner, string externalId, CancellationToken cancellationToken = default) =>
        _transport.SendAsync(new(HttpMethod.Delete, PathOf(owner, externalId)), cancellationToken);

    private static string PathOf(string owner) => $"/v1/external-updates/{Urls.Segment(owner)}";

    private static string PathOf(string owner, string externalId) => $"{PathOf(owner)}/{Urls.Segment(externalId)}";
}
