using System.Globalization;
using System.Text.Json;
using NetworkBackend.Changes;

namespace NetworkBackend.Webhooks;

/// <summary>
/// Creates the messages to webhooks: the change as returned by <c>/v1/changes</c>, as a CloudEvents 1.0.2 event that
/// also follows Standard Webhooks 1.0.0. Messages do not contain the resource itself, which may be deleted a moment
/// later.
/// </summary>
internal static class WebhookMessage
{
    public const string TestType = "webhook.test";

    private const string TypePrefix = "no.recoveryknutepunkt.";

    /// <summary>The body, the same for each attempt.</summary>
    /// <param name="source">The URL of this installation's changes.</param>
    public static byte[] BuildBody(string source, WebhookNotification notification)
    {
        using MemoryStream stream = new();
        using (Utf8JsonWriter json = new(stream))
        {
            json.WriteStartObject();
            json.WriteString("specversion", "1.0");
            json.WriteString("id", notification.Id);
            json.WriteString("source", source);
            json.WriteString("type", CloudEventTypeOf(notification.Type));
            json.WriteString("subject", $"{notification.ResourceKind}/{notification.ResourceId}");
            json.WriteString("time", FormatTime(notification.At));
            json.WriteString("timestamp", FormatTime(notification.At)); // the name in Standard Webhooks
            json.WriteString("datacontenttype", "application/json");
            json.WriteStartObject("data");
            json.WriteNumber("seq", notification.Seq);
            json.WriteString("type", notification.Type);
            json.WriteString("resource", notification.ResourceKind);
            json.WriteString("id", notification.ResourceId);
            json.WriteNumber("revision", notification.Revision);
            json.WriteString("at", FormatTime(notification.At));
            json.WriteBoolean("deleted", notification.IsDeleted);
            json.WriteString("url", ChangedThing.UrlOf(notification.ResourceKind, notification.ResourceId));
            WriteRelatedPaths(json, RelatedUrls.Of(notification.ResourceKind, notification.ResourceId));
            json.WriteEndObject();
            json.WriteEndObject();
        }

        return stream.ToArray();
    }

    private static void WriteRelatedPaths(Utf8JsonWriter json, ImmutableArray<string> paths)
    {
        if (!paths.IsEmpty)
        {
            json.WritePropertyName("related");
            JsonSerializer.Serialize(json, paths);
        }
    }

    /// <summary>
    /// Whole seconds have no decimals, as in every release; other times have six, for clients with strict parsers.
    /// </summary>
    private static string FormatTime(DateTimeOffset at) =>
        at.UtcDateTime.ToString(
            at.Ticks % TimeSpan.TicksPerSecond < TimeSpan.TicksPerMicrosecond
                ? "yyyy-MM-dd'T'HH:mm:ss'Z'"
                : "yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'",
            CultureInfo.InvariantCulture
        );

    /// <summary>The type in the message, for example <c>no.recoveryknutepunkt.update.published.v1</c>.</summary>
    public static string CloudEventTypeOf(string type) => $"{TypePrefix}{type}.v1";
}

/// <summary>A notification about a change.</summary>
internal sealed record WebhookNotification(
    string Id,
    long Seq,
    string Type,
    string ResourceKind,
    string ResourceId,
    long Revision,
    DateTimeOffset At,
    bool IsDeleted
);
