namespace NetworkBackend.ApiClient;

/// <summary>Offerings or activities of your own system, under your own ids. Every call is safe to repeat.</summary>
/// <typeparam name="TItem">What you send for each.</typeparam>
public sealed class ExternalItemsClient<TItem>
    where TItem : ApiObject
{
    private readonly Transport _transport;
    private readonly string _root;

    internal ExternalItemsClient(Transport transport, string root)
    {
        _transport = transport;
        _root = root;
    }

    /// <summary>Creates the item, or applies the fields that you have changed since your last call.</summary>
    public Task<SentItem> PutAsync(
        string owner,
        string externalId,
        TItem item,
        CancellationToken cancellationToken = default
    ) => _transport.SendAsync<SentItem>(new(HttpMethod.Put, PathOf(owner, externalId), item), cancellationToken);

    /// <summary>Those that have not ended, been cancelled or begun. You can delete while you iterate.</summary>
    public IAsyncEnumerable<SentItemSummary> ListAsync(string owner, CancellationToken cancellationToken = default) =>
        _transport.ListAsync<SentItemSummary>($"{PathOf(owner)}?limit=100", cancellationToken);

    /// <summary>Ends an offering, or cancels an activity that has not begun, until you send it again.</summary>
    public Task DeleteAsync(string owner, string externalId, CancellationToken cancellationToken = default) =>
        _transport.SendAsync(new(HttpMethod.Delete, PathOf(owner, externalId)), cancellationToken);

    private string PathOf(string owner) => $"{_root}/{Urls.Segment(owner)}";

    private string PathOf(string owner, string externalId) => $"{PathOf(owner)}/{Urls.Segment(externalId)}";
}
