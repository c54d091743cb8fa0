using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.WebSub;

/// <summary>The result of a verification of intent.</summary>
internal enum IntentVerification
{
    /// <summary>The subscriber confirmed the request.</summary>
    Confirmed,

    /// <summary>The subscriber denied the request.</summary>
    Denied,

    /// <summary>The subscriber was unavailable. A retry may succeed.</summary>
    Unknown,
}

/// <summary>The result of a delivery to a subscriber.</summary>
/// <param name="IsDelivered">True if the subscriber accepted it.</param>
/// <param name="IsGone">True if the subscription has ended (410 Gone).</param>
/// <param name="RetryAfter">The subscriber's <c>Retry-After</c>; null if it sent none.</param>
internal readonly record struct WebSubDeliveryResult(
    bool IsDelivered,
    bool IsGone = false,
    TimeSpan? RetryAfter = null
);

/// <summary>
/// Calls WebSub subscribers. Anybody can name a callback URL, so it connects only to public addresses, follows no
/// redirects and uses short timeouts. Failing subscribers and unverified requests have queues of their own, with at
/// most two verifications per server at a time, so that they do not delay deliveries to others. One instance per
/// process.
/// </summary>
internal sealed class SubscriberClient(OutboundOptions options, CheckedConnections connections, TimeProvider clock)
    : IDisposable,
        ISingleton
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan turnTimeout = TimeSpan.FromMinutes(1);
    private readonly HttpClient _client = new(connections.CreateHandler()) { Timeout = Timeout.InfiniteTimeSpan };
    private readonly CallQueue _sound = new(64, timeout, TimeSpan.FromSeconds(1));
    private readonly CallQueue _doubtful = new(16, timeout);
    private readonly CallQueue _unknown = new(32, timeout);
    private readonly HostLimiter _limiter = new(clock);

    /// <summary>Verifies that the subscriber sent the request (WebSub, section 5.3).</summary>
    public async Task<IntentVerification> VerifyIntent(
        string topic,
        string callback,
        bool subscribes,
        TimeSpan lease,
        CancellationToken cancellation
    )
    {
        var challenge = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
        var mode = subscribes ? "subscribe" : "unsubscribe";
        var seconds = subscribes ? FormattableString.Invariant($"&hub.lease_seconds={(long)lease.TotalSeconds}") : "";
        var address = AppendQuery(
            callback,
            $"hub.mode={mode}&hub.topic={Uri.EscapeDataString(topic)}&hub.challenge={challenge}{seconds}"
        );
        try
        {
            // Requests for the same server wait for each other. After a while they give up and are retried later.
            using var turn = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            turn.CancelAfter(turnTimeout);
            using var stay = await _limiter.WaitForSlot(address.IdnHost, turn.Token);
            return await _unknown.CallWhenSlotIsFree(
                async timeLimit =>
                {
                    using var message = CreateRequest(HttpMethod.Get, address);
                    using var response = await _client.SendAsync(
                        message,
                        HttpCompletionOption.ResponseHeadersRead,
                        timeLimit
                    );
                    if (IsServerBusy(response))
                    {
                        return IntentVerification.Unknown;
                    }

                    var isConfirmed =
                        response.IsSuccessStatusCode && await EchoesChallenge(response, challenge, timeLimit);
                    return isConfirmed ? IntentVerification.Confirmed : IntentVerification.Denied;
                },
                turn.Token
            );
        }
        catch (Exception e) when (HttpStatusMeaning.IsRemoteFailure(e, cancellation))
        {
            return e.GetBaseException() is AddressRefusedException
                ? IntentVerification.Denied
                : IntentVerification.Unknown;
        }
    }

    /// <summary>
    /// Delivers a document (WebSub, section 7), signed if the subscriber gave a secret (section 7.1).
    /// </summary>
    public async Task<WebSubDeliveryResult> Deliver(
        string topic,
        string callback,
        string? secret,
        TopicContent content,
        bool isDoubtful,
        CancellationToken cancellation
    )
    {
        try
        {
            return await (isDoubtful ? _doubtful : _sound).CallWhenSlotIsFree(
                async timeLimit =>
                {
                    using var message = CreateRequest(HttpMethod.Post, new Uri(callback));
                    var bytes = content.Bytes.AsMemory();
                    message.Content = new ReadOnlyMemoryContent(bytes);
                    message.Content.Headers.ContentType = MediaTypeHeaderValue.Parse(content.MediaType);
                    message.Headers.TryAddWithoutValidation(
                        "Link",
                        $"<{content.Hub}>; rel=\"hub\", <{topic}>; rel=\"self\""
                    );
                    if (secret is not null)
                    {
                        message.Headers.TryAddWithoutValidation(
                            "X-Hub-Signature",
                            $"sha256={Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), bytes.Span))}"
                        );
                    }

                    using var response = await _client.SendAsync(
                        message,
                        HttpCompletionOption.ResponseHeadersRead,
                        timeLimit
                    );
                    return new WebSubDeliveryResult(
                        response.IsSuccessStatusCode,
                        response.StatusCode == HttpStatusCode.Gone,
                        response.RetryAfter(clock)
                    );
                },
                cancellation
            );
        }
        catch (Exception e) when (HttpStatusMeaning.IsRemoteFailure(e, cancellation))
        {
            return default;
        }
    }

    /// <summary>
    /// Notifies a subscriber that the subscription has ended (WebSub, section 5.2). Failures are ignored.
    /// </summary>
    public async Task SendDenial(string topic, string callback, string reason, CancellationToken cancellation)
    {
        try
        {
            await _doubtful.CallWhenSlotIsFree(
                async timeLimit =>
                {
                    using var message = CreateRequest(
                        HttpMethod.Get,
                        AppendQuery(
                            callback,
                            $"hub.mode=denied&hub.topic={Uri.EscapeDataString(topic)}&hub.reason={Uri.EscapeDataString(reason)}"
                        )
                    );
                    using var response = await _client.SendAsync(
                        message,
                        HttpCompletionOption.ResponseHeadersRead,
                        timeLimit
                    );
                    return true;
                },
                cancellation
            );
        }
        catch (Exception e) when (HttpStatusMeaning.IsRemoteFailure(e, cancellation))
        {
            // The subscriber notices when its lease expires.
        }
    }

    public void Dispose()
    {
        _client.Dispose();
        _sound.Dispose();
        _doubtful.Dispose();
        _unknown.Dispose();
    }

    private HttpRequestMessage CreateRequest(HttpMethod method, Uri address)
    {
        HttpRequestMessage message = new(method, address);
        message.Headers.TryAddWithoutValidation("User-Agent", options.UserAgent);
        return message;
    }

    /// <summary>Appends parameters, and keeps the query of the callback URL (WebSub, section 5.1).</summary>
    private static Uri AppendQuery(string callback, string query) =>
        new($"{callback}{(callback.Contains('?', StringComparison.Ordinal) ? '&' : '?')}{query}");

    /// <summary>True if the response body is exactly the challenge.</summary>
    private static async Task<bool> EchoesChallenge(
        HttpResponseMessage response,
        string challenge,
        CancellationToken cancellation
    )
    {
        await using var stream = await response.Content.ReadAsStreamAsync(cancellation);
        var buffer = new byte[challenge.Length + 1];
        var count = await stream.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellation);
        return Encoding.ASCII.GetString(buffer, 0, count) == challenge;
    }

    private static bool IsServerBusy(HttpResponseMessage response) =>
        response.StatusCode is HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError;
}
