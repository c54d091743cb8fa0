using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Sources.Following;

/// <summary>Decides when to subscribe at a source's hub, and how rarely to poll a source whose hub delivers.</summary>
internal sealed class WebSubPlan(SealedSecrets secrets, OutboundOptions options) : ISingleton
{
    /// <summary>
    /// The polling interval of a source whose hub delivers. Polling finds what the hub missed (WebSub, 3).
    /// </summary>
    public static readonly TimeSpan Seldom = TimeSpan.FromHours(6);

    private const double ShareOfLease = 0.8;
    private static readonly TimeSpan minLease = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan betweenAttempts = TimeSpan.FromHours(1);
    private static readonly TimeSpan afterRefusal = TimeSpan.FromDays(1);

    /// <summary>The subscription record after the next request; unchanged if none is due.</summary>
    /// <param name="before">The current record.</param>
    /// <param name="advertisedHub">The hub that the source names now; null for none.</param>
    public HubSubscriptionRecord? SubscriptionForNextRequest(
        HubSubscriptionRecord? before,
        AdvertisedHub? advertisedHub,
        SourceId source,
        DateTimeOffset now
    )
    {
        if (advertisedHub is null || options.InstallationUrl is null)
        {
            return null;
        }

        if (before is null || before.Offer != advertisedHub || !CanUnseal(before))
        {
            var token = secrets.Encrypt(NewToken(), TokenEncryptionPurpose(source));
            var secret = secrets.Encrypt(NewToken(), SecretEncryptionPurpose(source));
            return new(advertisedHub, token, secret, now) { Again = now + betweenAttempts };
        }

        var isFromWrongClock = before.Asked > now + ClockWatch.Tolerance;
        if (before.Again <= now || isFromWrongClock)
        {
            return before with
            {
                Asked = now,
                Again = now + betweenAttempts,
                Until = before.Until > now ? before.Until : null,
            };
        }

        return before;

        bool CanUnseal(HubSubscriptionRecord record) =>
            DecryptSecret(source, record) is not null && DecryptToken(source, record) is not null;
    }

    /// <summary>The record after the hub has confirmed the subscription.</summary>
    public static HubSubscriptionRecord SubscriptionAfterConfirmation(
        HubSubscriptionRecord record,
        TimeSpan lease,
        DateTimeOffset now
    ) => record with { Until = now + lease, Again = now + (lease > minLease ? lease * ShareOfLease : minLease) };

    /// <summary>The record after the hub has denied the subscription.</summary>
    public static HubSubscriptionRecord SubscriptionAfterDenial(HubSubscriptionRecord record, DateTimeOffset now) =>
        record with
        {
            Until = null,
            Again = now + afterRefusal,
            IsProven = false,
        };

    /// <summary>
    /// The time of the next poll: rarely if the hub has delivered before, and early enough to renew the subscription.
    /// </summary>
    /// <param name="usual">The time without a hub.</param>
    public static DateTimeOffset? NextPollTime(
        DateTimeOffset? usual,
        HubSubscriptionRecord? subscription,
        DateTimeOffset now
    )
    {
        if (usual is not { } next || subscription is not { IsProven: true, Until: { } until } || until <= now)
        {
            return usual;
        }

        var seldom = now + Seldom > next ? now + Seldom : next;
        if (subscription.Again is { } renewal && renewal < seldom)
        {
            return renewal > now ? renewal : next;
        }

        return seldom;
    }

    /// <summary>The callback URL for a source's hub.</summary>
    public string CallbackUrlOf(SourceId source, HubSubscriptionRecord subscription) =>
        new Uri(
            options.InstallationUrl!,
            $"/websub/callbacks/{source}/{DecryptToken(source, subscription)}"
        ).AbsoluteUri;

    /// <summary>
    /// The secret that deliveries are signed with; null if it cannot be decrypted any more and needs a new
    /// subscription.
    /// </summary>
    public string? DecryptSecret(SourceId source, HubSubscriptionRecord subscription) =>
        secrets.TryDecrypt(subscription.Secret, SecretEncryptionPurpose(source));

    /// <summary>The delivered document; null if its signature is invalid or it cannot be read.</summary>
    public async Task<ReadOnlyMemory<byte>?> VerifyAndDecompress(
        SourceId source,
        HubSubscriptionRecord subscription,
        HubDelivery delivery,
        CancellationToken cancellation
    ) =>
        DecryptSecret(source, subscription) is { } secret
            ? await HubDocument.VerifyAndDecompress(delivery, secret, options.MaxResponseBytes, cancellation)
            : null;

    /// <summary>The record after a request of the hub; null if this server did not subscribe.</summary>
    public HubSubscriptionRecord? SubscriptionAfterHubCallback(
        SourceId source,
        HubSubscriptionRecord? subscription,
        HubQuestion question,
        DateTimeOffset now
    )
    {
        if (
            subscription is null
            || !IsValidToken(source, subscription, question.Token)
            || subscription.Offer.Topic != question.Topic
        )
        {
            return null;
        }

        return question.Mode switch
        {
            "subscribe" => SubscriptionAfterConfirmation(subscription, question.Lease, now),
            "denied" => SubscriptionAfterDenial(subscription, now),
            _ => null,
        };
    }

    /// <summary>True if the token is that of the subscription, compared in constant time.</summary>
    public bool IsValidToken(SourceId source, HubSubscriptionRecord subscription, string token) =>
        DecryptToken(source, subscription) is { } own
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(own), Encoding.UTF8.GetBytes(token));

    /// <summary>The secret part of the callback URL; null if it cannot be decrypted any more.</summary>
    private string? DecryptToken(SourceId source, HubSubscriptionRecord subscription) =>
        secrets.TryDecrypt(subscription.Token, TokenEncryptionPurpose(source));

    private static string NewToken() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));

    private static string SecretEncryptionPurpose(SourceId source) => $"source {source}";

    private static string TokenEncryptionPurpose(SourceId source) => $"address for the hub of source {source}";
}
