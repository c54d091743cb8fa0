using System.Net;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Sources.Following;

/// <summary>
/// Subscribes to a source at its hub (WebSub, 5.1). Errors are ignored, because the hub confirms a subscription later,
/// and the request is repeated otherwise.
/// </summary>
internal sealed class HubSubscriber(OutboundOptions options, CheckedConnections connections) : IDisposable, ISingleton
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(10);
    private readonly HttpClient _client = new(connections.CreateHandler()) { Timeout = Timeout.InfiniteTimeSpan };

    /// <summary>Sends the request, and repeats it at the new URL if the hub has moved.</summary>
    public async Task RequestSubscription(
        AdvertisedHub advertisedHub,
        string callback,
        string secret,
        CancellationToken cancellation
    )
    {
        if (!PublicAddresses.HasWebSchemeAndPort(new Uri(advertisedHub.Hub)))
        {
            return;
        }

        using var timeLimit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeLimit.CancelAfter(timeout);
        try
        {
            using var response = await PostSubscriptionRequest(
                new Uri(advertisedHub.Hub),
                advertisedHub,
                callback,
                secret,
                timeLimit.Token
            );
            var isRedirect =
                response.StatusCode is HttpStatusCode.TemporaryRedirect or HttpStatusCode.PermanentRedirect;
            if (!isRedirect || response.Headers.Location is not { } location)
            {
                return;
            }

            Uri hub = new(new Uri(advertisedHub.Hub), location);
            if (PublicAddresses.HasWebSchemeAndPort(hub))
            {
                using var moved = await PostSubscriptionRequest(hub, advertisedHub, callback, secret, timeLimit.Token);
            }
        }
        catch (Exception e) when (HttpStatusMeaning.IsRemoteFailure(e, cancellation) || e is UriFormatException)
        {
            // The next attempt follows in an hour.
        }
    }

    public void Dispose() => _client.Dispose();

    private async Task<HttpResponseMessage> PostSubscriptionRequest(
        Uri hub,
        AdvertisedHub advertisedHub,
        string callback,
        string secret,
        CancellationToken cancellation
    )
    {
        using HttpRequestMessage message = new(HttpMethod.Post, hub);
        message.Headers.TryAddWithoutValidation("User-Agent", options.UserAgent);
        message.Content = new FormUrlEncodedContent([
            new("hub.mode", "subscribe"),
            new("hub.topic", advertisedHub.Topic),
            new("hub.callback", callback),
            new("hub.secret", secret),
        ]);
        return await _client.SendAsync(message, HttpCompletionOption.ResponseHeadersRead, cancellation);
    }
}
