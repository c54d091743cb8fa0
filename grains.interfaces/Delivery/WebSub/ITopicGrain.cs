namespace NetworkBackend.WebSub;

/// <summary>A document and its subscribers: a WebSub topic. Keyed by a digest of its URL.</summary>
[Alias("topic")]
public interface ITopicGrain : IGrainWithStringKey
{
    /// <summary>
    /// Stores a subscription request; the subscriber's intent is verified afterwards (WebSub, section 5.3). A later
    /// request for the same callback replaces an earlier one. Returns false and stores nothing if the callback's server
    /// has reached the maximum number of subscriptions.
    /// </summary>
    [Alias("ask")]
    Task<bool> RequestSubscription(SubscriptionRequest request, CancellationToken cancellation);

    /// <summary>Verifies the pending requests that are due for an attempt.</summary>
    [Alias("verify")]
    Task VerifyPendingRequests(string topic, CancellationToken cancellation);

    /// <summary>
    /// Delivers the document concurrently to all subscribers that do not have it yet, and returns after one attempt for
    /// each. A version older than the last one is ignored.
    /// </summary>
    [Alias("distribute")]
    Task DistributeContent(string topic, TopicContent content, CancellationToken cancellation);

    /// <summary>
    /// Notifies every subscriber once that the document no longer exists, and deletes the subscriptions.
    /// </summary>
    [Alias("end")]
    Task EndSubscriptions(string topic, CancellationToken cancellation);
}
