namespace NetworkBackend.Webhooks;

/// <summary>A webhook: notifies an organisation's server of changes. Keyed by <see cref="WebhookId"/>.</summary>
[Alias("webhook"), GrainKey<WebhookId>('w')]
public interface IWebhookGrain : IGrainWithStringKey
{
    /// <summary>Registers the webhook for all changes from now on. For editors of the organisation.</summary>
    [Alias("register")]
    Task<Outcome<WebhookView>> Register(Command command, WebhookDraft draft, CancellationToken cancellation);

    /// <summary>Returns the webhook. For its organisation.</summary>
    [Alias("get")]
    Task<Outcome<WebhookView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>Changes the URL or the event types, or disables or enables the webhook. For editors.</summary>
    [Alias("change")]
    Task<Outcome<WebhookView>> Edit(Command command, WebhookChange change, CancellationToken cancellation);

    /// <summary>Rotates the secret; deliveries are signed with both secrets during the overlap. For editors.</summary>
    /// <param name="overlap">How long both secrets are used.</param>
    [Alias("rotate")]
    Task<Outcome<WebhookView>> RotateSecret(Command command, TimeSpan overlap, CancellationToken cancellation);

    /// <summary>Deletes the webhook and its log permanently. For editors.</summary>
    [Alias("remove")]
    Task<Outcome<WebhookView>> Remove(Command command, CancellationToken cancellation);

    /// <summary>
    /// Sends a test event immediately, also to a disabled webhook, and returns the result. For editors.
    /// </summary>
    [Alias("test")]
    Task<Outcome<DeliveryView>> SendTestEvent(Caller by, CancellationToken cancellation);

    /// <summary>Delivers a message again, whether it was delivered or failed. For editors.</summary>
    [Alias("replay")]
    Task<Outcome<DeliveryView>> ReplayDelivery(Caller by, string message, CancellationToken cancellation);

    /// <summary>Delivers all changes after a position again. For editors.</summary>
    [Alias("replay-since")]
    Task<Outcome<WebhookView>> ReplayChangesSince(Caller by, long seq, CancellationToken cancellation);

    /// <summary>Returns the log of deliveries, newest first, after a cursor. For its organisation.</summary>
    [Alias("deliveries")]
    Task<Outcome<ImmutableArray<DeliveryView>>> ListDeliveries(
        Caller by,
        DeliveryState? state,
        DeliveryPlace? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Delivers everything that is due. Returns when nothing is left to deliver now, or after some minutes.
    /// </summary>
    [Alias("deliver"), ResponseTimeout("00:20:00")]
    Task DeliverDueMessages(CancellationToken cancellation);
}

/// <summary>A cursor in the log of deliveries.</summary>
/// <param name="Created">When the last delivery was created.</param>
/// <param name="Id">The id of the last message.</param>
[GenerateSerializer, Immutable, Alias("delivery-place")]
public sealed partial record DeliveryPlace(DateTimeOffset Created, string Id);
