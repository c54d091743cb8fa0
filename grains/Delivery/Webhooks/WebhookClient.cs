using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Webhooks;

/// <summary>Derives the signing secrets from the values in the journal and a secret of the installation.</summary>
internal interface IWebhookSecrets
{
    /// <summary>
    /// The secret as given to the receiver: <c>whsec_</c> and 32 bytes in Base64 (Standard Webhooks 1.0.0, signature
    /// scheme).
    /// </summary>
    string DeriveSecret(WebhookId id, string made);
}

/// <summary>The result of a request to a webhook.</summary>
/// <param name="HttpStatus">The HTTP status; null if there was no response.</param>
/// <param name="ErrorKind">The kind of error; null if the delivery succeeded.</param>
/// <param name="RetryAfter">The server's <c>Retry-After</c>; null if it sent none.</param>
internal sealed record WebhookCallResult(int? HttpStatus, string? ErrorKind, TimeSpan? RetryAfter, TimeSpan Duration)
{
    /// <summary>True if the delivery succeeded.</summary>
    public bool IsDelivered => ErrorKind is null;

    /// <summary>True if the server wants no further deliveries (410 Gone).</summary>
    public bool IsGone => HttpStatus == (int)HttpStatusCode.Gone;

    /// <summary>True if the server is unavailable, so that other deliveries would fail too.</summary>
    public bool IsServerUnavailable => !IsDelivered && HttpStatus is null or 429 or 502 or 503 or 504;
}

/// <summary>
/// Calls the servers of webhooks as defined by Standard Webhooks 1.0.0. Connects only to public addresses and follows
/// no redirects. Servers that failed last time have a separate queue, and a slow server releases its place in the
/// queue, so that neither delays deliveries to others. One instance per process.
/// </summary>
internal sealed class WebhookClient(OutboundOptions options, CheckedConnections connections, TimeProvider clock)
    : IDisposable,
        ISingleton
{
    private const int SideBySideAtAServer = 16;
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan moment = TimeSpan.FromSeconds(1);
    private readonly HttpClient _client = CreateClient(connections);
    private readonly CallQueue _sound = new(256, timeout, moment);
    private readonly CallQueue _doubtful = new(32, timeout, moment);

    /// <summary>Sends a message to a webhook. Failures of the other side are returned, not thrown.</summary>
    /// <param name="webhook">The webhook's id, which tells a server with several webhooks which secret to use.</param>
    /// <param name="address">The webhook's URL.</param>
    /// <param name="message">The message's id, the same for each attempt.</param>
    /// <param name="secrets">The valid secrets. The message is signed once with each.</param>
    /// <param name="isDoubtful">True if the last delivery failed, or for a test.</param>
    public async Task<WebhookCallResult> Post(
        WebhookId webhook,
        string address,
        string message,
        ReadOnlyMemory<byte> body,
        IReadOnlyList<string> secrets,
        bool isDoubtful,
        CancellationToken cancellation
    )
    {
        long began = 0;
        try
        {
            return await (isDoubtful ? _doubtful : _sound).CallWhenSlotIsFree(
                async timeLimit =>
                {
                    began = clock.GetTimestamp();
                    var timestamp = clock.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
                    using HttpRequestMessage request = new(HttpMethod.Post, address)
                    {
                        Content = new ReadOnlyMemoryContent(body),
                    };
                    request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/cloudevents+json")
                    {
                        CharSet = "utf-8",
                    };
                    request.Headers.ConnectionClose = true;
                    request.Headers.TryAddWithoutValidation("User-Agent", options.UserAgent);
                    request.Headers.TryAddWithoutValidation("webhook-id", message);
                    request.Headers.TryAddWithoutValidation("webhook-endpoint", webhook.Value);
                    request.Headers.TryAddWithoutValidation("webhook-timestamp", timestamp);
                    request.Headers.TryAddWithoutValidation(
                        "webhook-signature",
                        string.Join(
                            ' ',
                            secrets.Select(it => ComputeSignatureHeaderValue(it, message, timestamp, body.Span))
                        )
                    );
                    using var response = await _client.SendAsync(
                        request,
                        HttpCompletionOption.ResponseHeadersRead,
                        timeLimit
                    );
                    var status = (int)response.StatusCode;
                    var error = status switch
                    {
                        >= 200 and < 300 => null,
                        >= 300 and < 400 => "redirect",
                        _ => "status",
                    };
                    return new WebhookCallResult(
                        status,
                        error,
                        response.RetryAfter(clock),
                        clock.GetElapsedTime(began)
                    );
                },
                cancellation
            );
        }
        catch (Exception e) when (HttpStatusMeaning.IsRemoteFailure(e, cancellation))
        {
            var why = e.GetBaseException() switch
            {
                AddressRefusedException { IsOffline: true } => "offline",
                AddressRefusedException => "inside",
                _ => e is OperationCanceledException ? "timeout" : "unreachable",
            };
            return new(HttpStatus: null, why, RetryAfter: null, clock.GetElapsedTime(began));
        }
    }

    /// <summary>
    /// A signature for the header: <c>v1,</c> and the Base64 of the HMAC-SHA256 of id, timestamp and body.
    /// </summary>
    public static string ComputeSignatureHeaderValue(
        string secret,
        string message,
        string timestamp,
        ReadOnlySpan<byte> body
    )
    {
        using var hash = IncrementalHash.CreateHMAC(
            HashAlgorithmName.SHA256,
            Convert.FromBase64String(secret["whsec_".Length..])
        );
        hash.AppendData(Encoding.ASCII.GetBytes($"{message}.{timestamp}."));
        hash.AppendData(body);
        return $"v1,{Convert.ToBase64String(hash.GetHashAndReset())}";
    }

    public void Dispose()
    {
        _client.Dispose();
        _sound.Dispose();
        _doubtful.Dispose();
    }

    private static HttpClient CreateClient(CheckedConnections connections)
    {
        var handler = connections.CreateHandler();
        handler.MaxConnectionsPerServer = SideBySideAtAServer;

        // A receiver that speaks HTTP/1.0 closes each connection without saying so. A delivery that reused one would
        // fail, and wait for its retry.
        handler.PooledConnectionLifetime = TimeSpan.Zero;
        return new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }
}
