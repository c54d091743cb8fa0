using NetworkBackend.Feeds;

namespace NetworkBackend.WebSub;

/// <summary>A subscription request to the hub (WebSub, section 5.1).</summary>
/// <param name="Topic">The URL of the document, as in its own <c>self</c> link.</param>
/// <param name="Feed">The feed that the document shows, or <see cref="AnyChange"/>.</param>
/// <param name="Callback">The URL to deliver to, http or https.</param>
/// <param name="Subscribes">False to unsubscribe.</param>
/// <param name="Lease">The requested duration; null for the default.</param>
/// <param name="Secret">
/// The secret for signing deliveries, at most 199 bytes of UTF-8; null for unsigned deliveries.
/// </param>
[GenerateSerializer, Immutable, Alias("subscription-request")]
public sealed partial record SubscriptionRequest(
    string Topic,
    FeedId Feed,
    string Callback,
    bool Subscribes,
    TimeSpan? Lease,
    string? Secret
)
{
    /// <summary>Stands for the feed of a document that can change with any public data, and as time passes.</summary>
    public static FeedId AnyChange { get; } = new("changes");

    /// <summary>Omits all fields, because they include a secret.</summary>
    public override string ToString() => nameof(SubscriptionRequest);
}

/// <summary>A document that is due for distribution.</summary>
/// <param name="Address">Its URL.</param>
/// <param name="Version">The feed's current version.</param>
/// <param name="IsChanged">
/// True if the feed changed since the last distribution; false if only failed deliveries are retried.
/// </param>
[GenerateSerializer, Immutable, Alias("due-topic")]
public sealed partial record DueTopic(string Address, long Version, bool IsChanged);

/// <summary>The content of a document to deliver.</summary>
/// <param name="Version">The version of the feed that it shows.</param>
/// <param name="Hub">The public URL of the hub.</param>
/// <param name="Bytes">The complete document.</param>
[GenerateSerializer, Immutable, Alias("topic-content")]
public sealed partial record TopicContent(long Version, string Hub, string MediaType, ImmutableArray<byte> Bytes);
