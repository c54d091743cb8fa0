using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.WebSub;

/// <summary>Holds the latest version of a WebSub topic, and delivers it to the subscribers.</summary>
/// <remarks>
/// <para>Reentrant, so that a slow subscriber does not delay the others. Deliveries run concurrently, but never twice
/// for the same subscriber.</para>
/// <para>The server is its own hub, for public feeds only.</para>
/// <para>The hub stores only the <c>ETag</c> that each subscriber last received, and renders the feed when it delivers.
/// A withdrawn text therefore never waits in a queue. Subscribers get a change within a second or two, and may get the
/// same document twice. A subscription request is stored before the server answers <c>202</c>, so that a crash cannot
/// lose it. Subscriptions are private, so they are kept outside the event log.</para>
/// <para>Rejected alternative: The hub fetches its own feeds over HTTP. It would have to trust that its public host
/// name leads back to this server.</para>
/// <para>Rejected alternative: A queue of documents. After a day offline, a subscriber wants the current feed, and not
/// yesterday's.</para>
/// <para>Rejected alternative: A delivery for each event. Ten changes within a second need only one delivery.</para>
/// </remarks>
[GrainType("topic"), Reentrant]
internal sealed partial class TopicGrain(
    Subscriptions subscriptions,
    SubscriberClient client,
    Diagnostics diagnostics,
    ILogger<TopicGrain> log
) : Grain, ITopicGrain
{
    private const int MaxAttemptsToVerify = 4;
    private static readonly TimeSpan firstWait = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan maxWait = TimeSpan.FromHours(6);
    private readonly HashSet<string> _verifying = [];
    private readonly HashSet<string> _delivering = [];
    private (TopicContent Content, string Tag)? _latest;
    private int _rounds;

    public async Task<bool> RequestSubscription(SubscriptionRequest request, CancellationToken cancellation)
    {
        if (
            request.Subscribes
            && !await subscriptions.IsWithinServerLimit(request.Topic, request.Callback, cancellation)
        )
        {
            return false;
        }

        await subscriptions.SavePendingRequest(request, cancellation);

        // The stored request is verified in any case: now, or by the next pass of the hub.
        _ = VerifyPendingRequests(request.Topic, CancellationToken.None);
        return true;
    }

    public async Task VerifyPendingRequests(string topic, CancellationToken cancellation)
    {
        try
        {
            var pending = await subscriptions.PendingRequests(topic, cancellation);
            await Task.WhenAll(
                pending.Where(it => _verifying.Add(it.Id)).Select(it => VerifyAndSettleRequest(topic, it))
            );
        }
        catch (StorageException e)
        {
            NotVerified(e);
        }
    }

    public async Task DistributeContent(string topic, TopicContent content, CancellationToken cancellation)
    {
        var tag = Convert.ToHexStringLower(SHA256.HashData(content.Bytes.AsSpan()));
        if (!await subscriptions.RecordVersionAndScheduleDeliveries(topic, tag, content.Version, cancellation))
        {
            return;
        }

        if (_latest is null || _latest.Value.Content.Version <= content.Version)
        {
            _latest = (content, tag);
        }

        await DeliverToDueSubscribers(topic);
    }

    public async Task EndSubscriptions(string topic, CancellationToken cancellation)
    {
        var callbacks = await subscriptions.CallbackUrls(topic, cancellation);
        await subscriptions.DeleteTopic(topic, cancellation);
        _ = Task.WhenAll(
            callbacks.Select(it =>
                client.SendDenial(topic, it, "There is no such feed any more.", CancellationToken.None)
            )
        ); // in the background
    }

    private async Task VerifyAndSettleRequest(string topic, PendingRequest request)
    {
        try
        {
            var intent = await client.VerifyIntent(
                topic,
                request.CallbackUrl,
                request.IsSubscribeRequest,
                request.LeaseDuration,
                CancellationToken.None
            );
            FailurePoint.TriggerIfSelected("before-subscription-recorded");
            if (
                intent == IntentVerification.Confirmed
                && request.IsSubscribeRequest
                && !await subscriptions.IsWithinServerLimit(topic, request.CallbackUrl, CancellationToken.None)
            )
            {
                // The server has reached its limit since the request arrived.
                await subscriptions.DropRequest(request, CancellationToken.None);
                await client.SendDenial(
                    topic,
                    request.CallbackUrl,
                    "This server has as many subscriptions as one may.",
                    CancellationToken.None
                );
                return;
            }

            await (
                intent switch
                {
                    IntentVerification.Confirmed => subscriptions.ApplyVerifiedRequest(
                        topic,
                        request,
                        CancellationToken.None
                    ),
                    IntentVerification.Unknown when request.FailedVerifications + 1 < MaxAttemptsToVerify =>
                        subscriptions.PostponeVerification(
                            request,
                            RetryDelay(request.FailedVerifications),
                            CancellationToken.None
                        ),
                    _ => subscriptions.DropRequest(request, CancellationToken.None),
                }
            );
            Verified(topic, intent);
            if (
                intent == IntentVerification.Confirmed
                && request.IsSubscribeRequest
                && _latest?.Tag == await subscriptions.LastDistributedTag(topic, CancellationToken.None)
            )
            {
                // Delivers the current version immediately, without waiting for other deliveries.
                _ = DeliverToDueSubscribers(topic);
            }
        }
        catch (StorageException e)
        {
            NotVerified(e);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Drops the request, so that an unexpected error is not retried forever.
            NotVerified(e);
            await subscriptions.DropRequest(request, CancellationToken.None);
        }
        finally
        {
            _verifying.Remove(request.Id);
        }
    }

    /// <summary>Never throws, because undelivered versions stay due.</summary>
    private async Task DeliverToDueSubscribers(string topic)
    {
        _rounds++;
        try
        {
            var due = await subscriptions.DueSubscribers(topic, CancellationToken.None);
            await Task.WhenAll(due.Where(it => _delivering.Add(it.Id)).Select(it => DeliverUntilUpToDate(topic, it)));
        }
        catch (StorageException e)
        {
            DeliveryFailed(e);
        }
        finally
        {
            // Each selection is a topic of its own, so kept documents would add up. A gateway renders it again when it
            // is due.
            _latest = --_rounds == 0 ? null : _latest;
        }
    }

    /// <summary>Delivers to a subscriber until it has the latest version or a delivery fails.</summary>
    private async Task DeliverUntilUpToDate(string topic, DueSubscriber subscriber)
    {
        try
        {
            while (_latest is var (content, tag))
            {
                if (subscriber.LastDeliveredETag != tag)
                {
                    var delivery = await client.Deliver(
                        topic,
                        subscriber.CallbackUrl,
                        subscriptions.DecryptSecret(subscriber),
                        content,
                        subscriber.RecentFailedDeliveries > 0,
                        CancellationToken.None
                    );
                    FailurePoint.TriggerIfSelected("before-delivery-recorded");
                    Notified(topic, delivery.IsDelivered);
                    var result = delivery switch
                    {
                        { IsDelivered: true } => "ok",
                        { IsGone: true } => "gone",
                        _ => "failed",
                    };
                    diagnostics.CountOutboundCall("subscriber", result);
                    if (delivery.IsGone)
                    {
                        await subscriptions.DeleteSubscription(topic, subscriber, CancellationToken.None);
                        return;
                    }

                    if (!delivery.IsDelivered)
                    {
                        var wait = RetryDelay(subscriber.RecentFailedDeliveries);
                        await subscriptions.RecordFailedDelivery(
                            subscriber,
                            delivery.RetryAfter is { } retryAfter && retryAfter > wait ? retryAfter : wait,
                            CancellationToken.None
                        );
                        return;
                    }
                }

                subscriber = subscriber with { LastDeliveredETag = tag, RecentFailedDeliveries = 0 };
                await subscriptions.RecordDelivery(topic, subscriber, tag, CancellationToken.None);
                if (_latest?.Tag == tag)
                {
                    return;
                }
            }
        }
        catch (CryptographicException)
        {
            // The server's key has changed, so the secret is lost. The subscriber has to subscribe again.
            await subscriptions.DeleteSubscription(topic, subscriber, CancellationToken.None);
        }
        catch (StorageException e)
        {
            DeliveryFailed(e);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Schedules a retry, so that an unexpected error does not cause a busy loop.
            DeliveryFailed(e);
            await subscriptions.RecordFailedDelivery(
                subscriber,
                RetryDelay(subscriber.RecentFailedDeliveries),
                CancellationToken.None
            );
        }
        finally
        {
            _delivering.Remove(subscriber.Id);
        }
    }

    /// <summary>
    /// Exponential backoff with up to 20 % jitter, so that subscribers that failed together are not retried together.
    /// </summary>
    private static TimeSpan RetryDelay(int failures)
    {
        var wait = failures > 8 ? maxWait : firstWait * Math.Pow(3, failures);
        return (wait < maxWait ? wait : maxWait) * (1 - (RandomNumberGenerator.GetInt32(200) / 1000.0));
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Subscription to {Topic}: {Intent}")]
    private partial void Verified(string topic, IntentVerification intent);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Topic} delivered: {Taken}")]
    private partial void Notified(string topic, bool taken);

    [LoggerMessage(Level = LogLevel.Warning, Message = "A subscription could not be verified; it is tried again")]
    private partial void NotVerified(Exception error);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The result of a delivery to a subscriber could not be recorded; it is delivered again"
    )]
    private partial void DeliveryFailed(Exception error);
}
