using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Sources.Following;

/// <summary>Decides when to subscribe at a source's hub, and how rarely to poll a source whose hub delivers.</summary>
internal sealed class PushPlan(SealedSecrets secrets, OutboundOptions options) : ISingleton
{
    /// <summary>The polling interval of a source whose hub delivers. Polling finds what the hub missed (WebSub, 3).</summary>
    public static readonly TimeSpan Seldom = TimeSpan.FromHours(6);

    private const double ShareOfLease = 0.8;
    private static readonly TimeSpan shortestLease = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan betweenAttempts = TimeSpan.FromHours(1);
    private static readonly TimeSpan afterRefusal = TimeSpan.FromDays(1);

    /// <summary>The subscription record after the next request; unchanged if none is due.</summary>
    /// <param name="before">The current record.</param>
    /// <param name="offer">The hub that the source names now; null for none.</param>
    public PushRecord? Next(PushRecord? before, PushOffer? offer, SourceId source, DateTimeOffset now)
    {
        if (offer is null || options.PublicAddress is null)
        {
            return null;
        }

        if (before is null || before.Offer != offer || !CanUnseal(before))
        {
            var token = secrets.Seal(NewToken(), AddressOf(source));
            var secret = secrets.Seal(NewToken(), PurposeOf(source));
            return new(offer, token, secret, now) { Again = now + betweenAttempts };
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

        bool CanUnseal(PushRecord record) =>
            SecretOf(source, record) is not null && TokenOf(source, record) is not null;
    }

    /// <summary>The record after the hub has confirmed the subscription.</summary>
    public static PushRecord Confirmed(PushRecord record, TimeSpan lease, DateTimeOffset now) =>
        record with
        {
            Until = now + lease,
            Again = now + (lease > shortestLease ? lease * ShareOfLease : shortestLease),
        };

    /// <summary>The record after the hub has denied the subscription.</summary>
    public static PushRecord Denied(PushRecord record, DateTimeOffset now) =>
        record with
        {
            Until = null,
            Again = now + afterRefusal,
            IsProven = false,
        };

    /// <summary>The time of the next poll: rarely if the hub has delivered before, and early enough to renew the subscription.</summary>
    /// <param name="usual">The time without a hub.</param>
    /// <param name="push">The subscription.</param>
    public static DateTimeOffset? When(DateTimeOffset? usual, PushRecord? push, DateTimeOffset now)
    {
        if (usual is not { } next || push is not { IsProven: true, Until: { } until } || until <= now)
        {
            return usual;
        }

        var seldom = now + Seldom > next ? now + Seldom : next;
        if (push.Again is { } renewal && renewal < seldom)
        {
            return renewal > now ? renewal : next;
        }

        return seldom;
    }

    /// <summary>The callback URL for a source's hub.</summary>
    public string CallbackOf(SourceId source, PushRecord push) =>
        new Uri(options.PublicAddress!, $"/websub/callbacks/{source}/{TokenOf(source, push)}").AbsoluteUri;

    /// <summary>The secret that deliveries are signed with; null if it cannot be decrypted any more and needs a new subscription.</summary>
    public string? SecretOf(SourceId source, PushRecord push) => secrets.TryOpen(push.Secret, PurposeOf(source));

    /// <summary>The delivered document; null if its signature is invalid or it cannot be read.</summary>
    public async Task<ReadOnlyMemory<byte>?> Open(
        SourceId source,
        PushRecord push,
        HubDelivery delivery,
        CancellationToken cancellation
    ) =>
        SecretOf(source, push) is { } secret
            ? await HubDocument.Open(delivery, secret, options.Largest, cancellation)
            : null;

    /// <summary>The record after a request of the hub; null if this server did not subscribe.</summary>
    public PushRecord? Answered(SourceId source, PushRecord? push, HubQuestion question, DateTimeOffset now)
    {
        if (push is null || !IsOurs(source, push, question.Token) || push.Offer.Topic != question.Topic)
        {
            return null;
        }

        return question.Mode switch
        {
            "subscribe" => Confirmed(push, question.Lease, now),
            "denied" => Denied(push, now),
            _ => null,
        };
    }

    /// <summary>True if the token is that of the subscription, compared in constant time.</summary>
    public bool IsOurs(SourceId source, PushRecord push, string token) =>
        TokenOf(source, push) is { } own
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(own), Encoding.UTF8.GetBytes(token));

    /// <summary>The secret part of the callback URL; null if it cannot be decrypted any more.</summary>
    private string? TokenOf(SourceId source, PushRecord push) => secrets.TryOpen(push.Token, AddressOf(source));

    private static string NewToken() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));

    private static string PurposeOf(SourceId source) => $"source {source}";

    private static string AddressOf(SourceId source) => $"address for the hub of source {source}";
}
