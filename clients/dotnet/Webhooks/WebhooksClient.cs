namespace NetworkBackend.ApiClient;

/// <summary>The webhooks of the key's organisation. <see cref="WebhookReceiver"/> receives their deliveries.</summary>
public sealed class WebhooksClient
{
    private readonly Transport _transport;

    internal WebhooksClient(Transport transport) => _transport = transport;

    /// <summary>Only this response has the secret. The same idempotency key returns it again.</summary>
    public Task<Webhook> CreateAsync(
        NewWebhook webhook,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Webhook>(new(HttpMethod.Post, "/v1/webhooks", webhook, idempotencyKey), cancellationToken);

    public IAsyncEnumerable<Webhook> ListAsync(CancellationToken cancellationToken = default) =>
        _transport.ListAsync<Webhook>("/v1/webhooks", cancellationToken);

    public Task<Webhook> GetAsync(string id, CancellationToken cancellationToken = default) =>
        _transport.GetAsync<Webhook>(PathOf(id), cancellationToken);

    /// <summary>Changes a webhook as <see cref="GetAsync"/> or a write returned it.</summary>
    public Task<Webhook> ChangeAsync(
        Webhook webhook,
        WebhookChange change,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Webhook>(
            new(HttpMethod.Patch, PathOf(webhook.Id), change, idempotencyKey, webhook.ETag),
            cancellationToken
        );

    /// <summary>Creates a new secret. The old one stays valid for 24 hours.</summary>
    public Task<Webhook> RotateAsync(
        string id,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Webhook>(
            new(HttpMethod.Post, $"{PathOf(id)}/rotate", Body: null, idempotencyKey),
            cancellationToken
        );

    /// <summary>Sends <c>webhook.test</c>, and returns what the receiver answered.</summary>
    public Task<Delivery> TestAsync(
        string id,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Delivery>(
            new(HttpMethod.Post, $"{PathOf(id)}/test", Body: null, idempotencyKey),
            cancellationToken
        );

    public Task DeleteAsync(string id, string? idempotencyKey = null, CancellationToken cancellationToken = default) =>
        _transport.SendAsync(new(HttpMethod.Delete, PathOf(id), Body: null, idempotencyKey), cancellationToken);

    private static string PathOf(string id) => $"/v1/webhooks/{Urls.Segment(id)}";
}
