using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;

namespace NetworkBackend.Webhooks;

/// <summary>The id of a webhook, e.g. <c>whk-3f9k…</c>.</summary>
[GenerateSerializer, Immutable, Alias("webhook-id"), PrefixedFormat("whk")]
public readonly partial record struct WebhookId(string Value);

/// <summary>The state of a webhook.</summary>
public enum WebhookState
{
    /// <summary>No webhook with this id exists.</summary>
    Unknown,

    Active,

    /// <summary>
    /// Disabled by its organisation, by its server (410), or after days without a successful delivery.
    /// </summary>
    Disabled,
}

/// <summary>The state of a delivery.</summary>
public enum DeliveryState
{
    /// <summary>Waiting for its first attempt or a retry.</summary>
    Pending,

    Delivered,

    /// <summary>Failed after the maximum number of attempts.</summary>
    Failed,
}

/// <summary>The request to register a webhook.</summary>
/// <param name="Organisation">The organisation that owns it; null for the operator's own.</param>
/// <param name="Address">The URL to call, http or https.</param>
/// <param name="Types">The event types to deliver; empty for all.</param>
/// <param name="Source">The <c>source</c> of its events: the public URL of this installation's change log.</param>
/// <param name="Selection">The address of a public list, whose items alone are delivered; null for all changes.</param>
[GenerateSerializer, Immutable, Alias("webhook-draft")]
public sealed partial record WebhookDraft(
    OrganisationId? Organisation,
    [Text(2000, ErasedBy.Nothing, Kind = TextKind.Url)] string Address,
    ImmutableArray<string> Types,
    string Source,
    [Text(4000, ErasedBy.Nothing)] string? Selection = null
);

/// <summary>Changes to a webhook. Null fields stay unchanged.</summary>
/// <param name="Address">The URL to call.</param>
/// <param name="Types">The event types to deliver.</param>
/// <param name="IsDisabled">True to disable it, false to enable it again.</param>
/// <param name="Selection">The address of a public list; an empty text removes it.</param>
[GenerateSerializer, Immutable, Alias("webhook-change")]
public sealed partial record WebhookChange(
    string? Address,
    ImmutableArray<string>? Types,
    bool? IsDisabled,
    string? Selection = null
);

/// <summary>A webhook, as returned to its organisation.</summary>
/// <param name="Version">Increases with every change.</param>
/// <param name="Organisation">The organisation that owns it; null for the operator's own.</param>
/// <param name="Address">The URL to call.</param>
/// <param name="Types">The event types to deliver; empty for all.</param>
/// <param name="Reason">
/// The reason if it was disabled automatically: <c>gone</c> or <c>failing</c>; null otherwise.
/// </param>
/// <param name="Secret">The secret that signs deliveries; only in the response to the request that created it.</param>
/// <param name="BothUntil">
/// Until when deliveries are also signed with the previous secret; null if there is none.
/// </param>
[GenerateSerializer, Immutable, Alias("webhook-view")]
public sealed partial record WebhookView(
    WebhookId Id,
    long Version,
    OrganisationId? Organisation,
    string Address,
    ImmutableArray<string> Types,
    WebhookState State,
    string? Reason,
    DateTimeOffset Registered,
    string? Secret,
    DateTimeOffset? BothUntil
)
{
    /// <summary>Only test notifications are about a webhook itself.</summary>
    public static ChangedThing Changes { get; } = new("webhook", "/v1/webhooks/{id}") { IsPrivate = true };

    /// <summary>
    /// The organisation's other webhooks with the same URL; only in the response to the registration.
    /// </summary>
    [Id(0)]
    public ImmutableArray<WebhookId> SameAddress { get; init; } = [];

    /// <summary>
    /// Until when deliveries are paused, because its server does not respond or asked for it; null if they are not.
    /// </summary>
    [Id(1)]
    public DateTimeOffset? PausedUntil { get; init; }

    /// <summary>The address of the list whose items alone are delivered; null for all changes.</summary>
    [Id(2)]
    public string? Selection { get; init; }

    /// <summary>Omits the secret, so that logs never contain it.</summary>
    public override string ToString() => $"WebhookView {{ Id = {Id} }}";
}

/// <summary>A delivery to a webhook.</summary>
/// <param name="Id">The message id, the same for every attempt.</param>
/// <param name="Seq">The position in the change log; 0 for a test event.</param>
/// <param name="Attempted">When it was last attempted.</param>
/// <param name="Next">
/// When it is sent next, after a pause of the webhook and earlier deliveries of its resource; null if it is not.
/// </param>
/// <param name="Status">The last HTTP status; null without a response.</param>
/// <param name="Error">The reason for a failure: <c>timeout</c>, <c>unreachable</c>, <c>inside</c> (an internal IP
/// address), <c>offline</c>, <c>redirect</c> or <c>status</c>; or <c>overtaken</c>, if the resource was withdrawn and
/// the webhook was already notified of that.</param>
/// <param name="Took">The response time.</param>
[GenerateSerializer, Immutable, Alias("webhook-delivery")]
public sealed partial record DeliveryView(
    string Id,
    long Seq,
    string Type,
    string Resource,
    string ResourceId,
    DeliveryState State,
    DateTimeOffset Created,
    int Attempts,
    DateTimeOffset? Attempted,
    DateTimeOffset? Next,
    int? Status,
    string? Error,
    TimeSpan? Took
);
