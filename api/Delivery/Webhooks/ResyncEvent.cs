using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Webhooks;

/// <summary>The event that says that the server was restored from a backup.</summary>
/// <param name="Specversion">The version of CloudEvents.</param>
/// <param name="Id">Equal to <c>webhook-id</c>.</param>
/// <param name="Source">The URL of the list of changes.</param>
/// <param name="Type">Always the same.</param>
/// <param name="Subject"><c>webhook/</c> and the id of the webhook.</param>
/// <param name="Time">The time of the restore.</param>
/// <param name="Timestamp">The same time, as Standard Webhooks names it.</param>
/// <param name="Datacontenttype">The media type of <c>data</c>.</param>
/// <param name="Data">The webhook.</param>
internal sealed record ResyncEvent(
    [property: OneOf("1.0")] string Specversion,
    string Id,
    string Source,
    [property: OneOf("no.recoveryknutepunkt.webhook.resync.v1")] string Type,
    string Subject,
    DateTimeOffset Time,
    DateTimeOffset Timestamp,
    [property: OneOf("application/json")] string Datacontenttype,
    ResyncData Data
);

/// <summary>The webhook whose receiver has to copy everything again.</summary>
/// <param name="Seq">Always 0. Later changes can have numbers that you have seen before.</param>
/// <param name="Type">Always the same.</param>
/// <param name="Resource">Always <c>webhook</c>.</param>
/// <param name="Id">The id of the webhook.</param>
/// <param name="Revision">The version of the webhook.</param>
/// <param name="At">The time of the restore.</param>
/// <param name="Deleted">Always false.</param>
/// <param name="Url">The path of the webhook.</param>
internal sealed record ResyncData(
    long Seq,
    [property: OneOf("webhook.resync")] string Type,
    string Resource,
    string Id,
    long Revision,
    DateTimeOffset At,
    bool Deleted,
    string Url
);
