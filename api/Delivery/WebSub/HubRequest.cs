using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.WebSub;

/// <summary>A request to the WebSub hub.</summary>
internal sealed record HubRequest
{
    /// <summary>Whether to subscribe or unsubscribe.</summary>
    [JsonPropertyName("hub.mode"), OneOf("subscribe", "unsubscribe")]
    public required string Mode { get; init; }

    /// <summary>The URL of the feed, with any selection.</summary>
    [JsonPropertyName("hub.topic"), StringLength(2000)]
    public required string Topic { get; init; }

    /// <summary>Your callback URL: http or https, at a public address.</summary>
    [JsonPropertyName("hub.callback"), StringLength(2000)]
    public required string Callback { get; init; }

    /// <summary>
    /// The duration of the subscription in seconds. Values outside of 300 to 2592000 are adjusted. Default: ten days.
    /// </summary>
    [JsonPropertyName("hub.lease_seconds"), Range(1, int.MaxValue)]
    public int? LeaseSeconds { get; init; }

    /// <summary>The secret with which deliveries are signed, less than 200 bytes.</summary>
    [JsonPropertyName("hub.secret"), StringLength(199)]
    public string? Secret { get; init; }
}
