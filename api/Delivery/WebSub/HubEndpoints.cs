using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Sources;
using NetworkBackend.WebSub;

namespace NetworkBackend.Api.WebSub;

/// <summary>
/// Maps the endpoints of the hub for our feeds, and the callbacks for hubs of other sites (W3C WebSub,
/// https://www.w3.org/TR/websub/).
/// </summary>
internal sealed class HubEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "WebSub",
            "The hub for subscriptions to feeds, and the callback for subscriptions of this server at other hubs (W3C WebSub)."
        );

    public const string Path = "/websub";

    /// <summary>The maximum lease that a hub can grant, in seconds: one year.</summary>
    private const long MaxLeaseSeconds = 31_536_000;

    /// <summary>The maximum size of a delivery in bytes, the same as for a polled source.</summary>
    private const int MaxDeliveryBytes = 5 * 1024 * 1024;

    private static readonly TimeSpan defaultLease = TimeSpan.FromDays(1);

    private static Problem SubscriptionNotRequested { get; } =
        new(404, "hub.not_asked", "This server did not request a subscription for this URL and topic.");

    private static Problem DeliveryUnwanted { get; } =
        new(410, "hub.unwanted", "This server has no subscription to this topic. Stop the delivery.");

    private static Problem TooManySubscriptions { get; } =
        new(
            429,
            "hub.too_many",
            "A server can have at most 5,000 subscriptions. "
                + "Remove one, or subscribe to a broader feed: `/feeds/all.atom` has everything, and `?centre=` filters it."
        )
        {
            RetryAfterSeconds = 3600,
        };

    /// <summary>
    /// Hubs may add parameters of their own to the requests that this server asked for, so unknown ones are accepted
    /// there.
    /// </summary>
    public static void Map(ApiRoutes routes)
    {
        routes
            .Files.MapPost(Path, RequestSubscribeOrUnsubscribe)
            .WithOperation(HubOperations.AskHub)
            .InChapter(Chapter)
            .WithMetadata(
                new DescribedBody(HubForm.MediaType, typeof(HubRequest)),
                new ProducesResponseTypeMetadata(StatusCodes.Status202Accepted)
            );
        var callbacks = routes.Callbacks.MapGroup($"{Path}/callbacks").InChapter(Chapter);
        callbacks
            .MapMethods("/{source}/{token}", Endpoints.GetAndHeadMethods, EchoChallengeIfSubscriptionRequested)
            .WithOperation(HubOperations.AnswerHub)
            .ProducesFile("text/plain; charset=utf-8")
            .WithMetadata(
                new QueryParameter(
                    "hub.mode",
                    "What was asked for, or denied.",
                    typeof(string),
                    ["subscribe", "unsubscribe", "denied"]
                ),
                new QueryParameter("hub.topic", "The feed that it is about.", typeof(string)),
                new QueryParameter("hub.challenge", "What is answered where it was we who asked.", typeof(string)),
                new QueryParameter("hub.lease_seconds", "For how long the hub will tell.", typeof(string))
            );
        callbacks
            .MapPost("/{source}/{token}", ReceiveDelivery)
            .WithOperation(HubOperations.HearHub)
            .WithMetadata(
                new DescribedBody("*/*", typeof(Stream)),
                new ProducesResponseTypeMetadata(StatusCodes.Status204NoContent)
            );
    }

    /// <summary>Confirms a subscription that this installation requested, by returning the challenge.</summary>
    private static async Task<IResult> EchoChallengeIfSubscriptionRequested(
        string source,
        string token,
        HttpContext http,
        IGrainFactory grains
    )
    {
        var query = http.Request.Query;
        var mode = query["hub.mode"].ToString();
        var topic = query["hub.topic"].ToString();
        var challenge = query["hub.challenge"].ToString();
        var leaseSeconds = query["hub.lease_seconds"];
        var lease = long.TryParse(leaseSeconds, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds(Math.Min(seconds, MaxLeaseSeconds))
            : defaultLease;
        if (!SourceId.TryFrom(source, out var id))
        {
            return SubscriptionNotRequested;
        }

        var wasRequested = await grains
            .Source(id)
            .AnswerHubVerification(new HubQuestion(token, mode, topic, lease), http.RequestAborted);
        return wasRequested ? Results.Text(challenge, "text/plain", Encoding.UTF8) : SubscriptionNotRequested;
    }

    /// <summary>
    /// Receives a delivery from a hub. It is processed after the response (WebSub, section 7). An invalid signature is
    /// ignored, with a successful response (section 7.1).
    /// </summary>
    private static async Task<IResult> ReceiveDelivery(
        string source,
        string token,
        HttpContext http,
        IGrainFactory grains
    )
    {
        // The body of an unknown subscription is not read.
        if (
            !SourceId.TryFrom(source, out var id)
            || !await grains.Source(id).IsCallbackTokenValid(token, http.RequestAborted)
        )
        {
            return DeliveryUnwanted;
        }

        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } bound)
        {
            bound.MaxRequestBodySize = MaxDeliveryBytes;
        }

        // Keeps the body compressed. The source decompresses it with a limit.
        var coding = http.Request.Headers.ContentEncoding.ToString().Trim().ToLowerInvariant();
        if (coding is "gzip" or "x-gzip" or "br")
        {
            http.Request.Headers.Remove(HeaderNames.ContentEncoding);
        }

        var (bytes, problem) = await BodyReader.ReadBytes(
            http.Request,
            _ => true,
            SubscriptionNotRequested,
            MaxDeliveryBytes
        );
        if (problem is not null)
        {
            return problem;
        }

        var heard = await grains
            .Source(id)
            .AcceptHubDelivery(
                new HubDelivery(
                    token,
                    http.Request.Headers["X-Hub-Signature"],
                    http.Request.ContentType,
                    ImmutableCollectionsMarshal.AsImmutableArray(bytes),
                    coding is "" or "identity" ? null : coding
                ),
                http.RequestAborted
            );
        return heard == Heard.Unasked ? DeliveryUnwanted : Results.NoContent();
    }

    /// <summary>Accepts a request for a subscription. Whether the subscriber sent it is verified afterwards.</summary>
    private static async Task<IResult> RequestSubscribeOrUnsubscribe(
        HubForm form,
        Topics topics,
        IGrainFactory grains,
        HttpContext http
    )
    {
        // A topic with another host name than the request's is not a document of this installation.
        if (
            !form.Topic.StartsWith($"{FeedAddresses.UrlOf(http.Request).Site}/", StringComparison.Ordinal)
            || await topics.FindPublicFeedByUrl(form.Topic) is not { } topic
        )
        {
            return Topics.UnknownTopic;
        }

        var isAccepted = await grains
            .Topic(topic.Address)
            .RequestSubscription(
                new SubscriptionRequest(
                    topic.Address,
                    topic.Feed,
                    form.Callback,
                    form.Subscribes,
                    form.Lease,
                    form.Secret
                ),
                http.RequestAborted
            );
        return isAccepted ? Results.StatusCode(StatusCodes.Status202Accepted) : TooManySubscriptions;
    }
}
