namespace NetworkBackend.ApiClient;

/// <summary>The public lists that take a selection.</summary>
public sealed class FeedsClient
{
    private readonly Transport _transport;

    internal FeedsClient(Transport transport) => _transport = transport;

    /// <summary>
    /// News, newest first, of <c>all</c>, <c>joint</c>, <c>centres/{id}</c>, <c>networks/{id}</c> or
    /// <c>topics/{key}</c>.
    /// </summary>
    public IAsyncEnumerable<FeedEntry> NewsAsync(
        string feed,
        Selection? selection = null,
        CancellationToken cancellationToken = default
    ) =>
        List<FeedEntry>(
            $"/v1/feeds/{string.Join('/', feed.Split('/').Select(Urls.Segment))}",
            selection,
            cancellationToken
        );

    /// <summary>What is on, soonest first. The default is a week from today.</summary>
    public IAsyncEnumerable<Occurrence> AgendaAsync(
        Selection? selection = null,
        CancellationToken cancellationToken = default
    ) => List<Occurrence>("/v1/agenda", selection, cancellationToken);

    /// <summary>Submitted responses to consultations, newest first.</summary>
    public IAsyncEnumerable<SubmittedResponse> ResponsesAsync(
        Selection? selection = null,
        CancellationToken cancellationToken = default
    ) => List<SubmittedResponse>("/v1/responses", selection, cancellationToken);

    /// <summary>
    /// The URL of a selection from a list such as <c>/feeds/all.rss</c>, for a feed reader, a calendar or a webhook.
    /// </summary>
    public string Url(string list, Selection selection) =>
        Urls.Resolve(_transport.Origin, selection.AddTo(list)).AbsoluteUri;

    private IAsyncEnumerable<T> List<T>(string path, Selection? selection, CancellationToken cancellationToken) =>
        _transport.ListAsync<T>(selection?.AddTo(path) ?? path, cancellationToken);
}
