using System.Net;

namespace NetworkBackend.ApiClient;

/// <summary>A client of one server. It is thread-safe, and needs no disposal.</summary>
public sealed class NetworkClient
{
    private static readonly HttpClient shared = new(CreateHandler()) { Timeout = Timeout.InfiniteTimeSpan };
    private readonly Transport _transport;

    /// <param name="url">The server, such as <c>https://nettverk.example.org</c>.</param>
    /// <param name="key">An API key or an access token. Without one, the client reads public data.</param>
    public NetworkClient(string url, string? key = null)
        : this(new NetworkClientOptions { Url = url, Key = key }) { }

    /// <param name="options">The server, the key and the retries.</param>
    /// <param name="http">Your own client, which is not changed or disposed. Turn off its redirects.</param>
    public NetworkClient(NetworkClientOptions options, HttpClient? http = null)
    {
        _transport = new(http ?? shared, options, options.Key);
        Feeds = new(_transport);
        Updates = new(_transport);
        Registrations = new(_transport);
        ExternalUpdates = new(_transport);
        ExternalOfferings = new(_transport, "/v1/external-offerings");
        ExternalActivities = new(_transport, "/v1/external-activities");
        Uploads = new(_transport);
        Responses = new(_transport);
        Networks = new(_transport);
        Keys = new(_transport);
        Webhooks = new(_transport);

        // Without the key, so that nothing which only staff may see gets into a copy.
        Changes = new(new Transport(http ?? shared, options, key: null));
    }

    public FeedsClient Feeds { get; }

    public UpdatesClient Updates { get; }

    public RegistrationsClient Registrations { get; }

    public ExternalUpdatesClient ExternalUpdates { get; }

    public ExternalItemsClient<ExternalOffering> ExternalOfferings { get; }

    public ExternalItemsClient<ExternalActivity> ExternalActivities { get; }

    public UploadsClient Uploads { get; }

    public ResponsesClient Responses { get; }

    public NetworksClient Networks { get; }

    public KeysClient Keys { get; }

    public ChangesClient Changes { get; }

    public WebhooksClient Webhooks { get; }

    /// <summary>Calls any operation, with the same retries and exceptions as the typed calls.</summary>
    public Task<ApiResponse> SendAsync(ApiRequest request, CancellationToken cancellationToken = default) =>
        _transport.SendAsync(request, cancellationToken);

    /// <summary>The items of any list. Each page is requested when it is needed.</summary>
    public IAsyncEnumerable<T> ListAsync<T>(string path, CancellationToken cancellationToken = default) =>
        _transport.ListAsync<T>(path, cancellationToken);

    /// <summary>A redirect could take the body to another server, or turn a write into a read.</summary>
    internal static SocketsHttpHandler CreateHandler() =>
        new()
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            AutomaticDecompression = DecompressionMethods.All,
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
        };
}
