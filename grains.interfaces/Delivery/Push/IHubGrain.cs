using System.Collections.Immutable;

namespace NetworkBackend.Push;

/// <summary>The WebSub hub, which distributes feed documents to subscribers. A single grain, kept active by a reminder.</summary>
[Alias("hub"), GrainKey('c', "hub")]
public interface IHubGrain : IGrainWithStringKey
{
    /// <summary>Starts the regular rounds, which verify pending subscriptions and remove expired ones. Idempotent.</summary>
    [Alias("start")] Task Start(CancellationToken cancellation);

    /// <summary>Returns the documents to render and distribute now. Only one gateway gets them, as long as it keeps calling; others get none.</summary>
    /// <param name="gateway">Any unique name of the calling gateway.</param>
    /// <param name="cancellation">Cancels the call.</param>
    [Alias("due")] Task<ImmutableArray<DueTopic>> Due(string gateway, CancellationToken cancellation);
}

/// <summary>A document and its subscribers: a WebSub topic. Keyed by a digest of its URL.</summary>
[Alias("topic")]
public interface ITopicGrain : IGrainWithStringKey
{
    /// <summary>
    /// Stores a subscription request; the subscriber's intent is verified afterwards (WebSub, section 5.3). A later request for the same callback replaces an
    /// earlier one. Returns false and stores nothing if the callback's server has reached the maximum number of subscriptions.
    /// </summary>
    [Alias("ask")] Task<bool> Ask(SubscriptionRequest request, CancellationToken cancellation);

    /// <summary>Verifies the pending requests that are due for an attempt.</summary>
    [Alias("verify")] Task Verify(string topic, CancellationToken cancellation);

    /// <summary>
    /// Delivers the document concurrently to all subscribers that do not have it yet, and returns after one attempt for each. A version older than the last one
    /// is ignored.
    /// </summary>
    [Alias("distribute")] Task Distribute(string topic, TopicContent content, CancellationToken cancellation);

    /// <summary>Notifies every subscriber once that the document no longer exists, and deletes the subscriptions.</summary>
    [Alias("end")] Task End(string topic, CancellationToken cancellation);
}
