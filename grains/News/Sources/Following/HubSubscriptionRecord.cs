namespace NetworkBackend.Sources.Following;

/// <summary>The WebSub hub that a source names (WebSub, 4).</summary>
/// <param name="Hub">The URL of the hub.</param>
/// <param name="Topic">The URL to subscribe to.</param>
internal sealed record AdvertisedHub(string Hub, string Topic);

/// <summary>A subscription at a source's hub.</summary>
/// <param name="Offer">The hub and the topic.</param>
/// <param name="Token">The secret part of the callback URL, encrypted.</param>
/// <param name="Secret">The secret that deliveries are signed with, encrypted.</param>
/// <param name="Asked">The time of the last request.</param>
internal sealed record HubSubscriptionRecord(AdvertisedHub Offer, string Token, string Secret, DateTimeOffset Asked)
{
    /// <summary>The end of the lease; null before the hub has confirmed it, and after it has denied it.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>When to subscribe again: before the lease ends, or some time after a refusal.</summary>
    public DateTimeOffset? Again { get; init; }

    /// <summary>True after the first delivery, until a poll finds something that was not delivered.</summary>
    public bool IsProven { get; init; }
}
