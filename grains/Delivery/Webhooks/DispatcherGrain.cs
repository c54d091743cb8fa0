using Microsoft.Extensions.Logging;
using NetworkBackend.Activities;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Deadlines;
using Orleans.Concurrency;

namespace NetworkBackend.Webhooks;

/// <summary>
/// Every second, creates the deliveries for new changes, and calls the webhooks with deliveries that are due.
/// </summary>
/// <remarks>
/// <para>Reentrant, so that no pass waits for a server.</para>
/// <para>The receiver of a webhook needs every change, in order, even if the server crashes or the receiver is down for
/// days. One installation can have thousands of receivers.</para>
/// <para>A delivery identifies the changed resource, but does not include its content, so a text that is withdrawn
/// later never waits in a queue.</para>
/// <para>Each delivery is a row in the database, and those rows are also the delivery log that the webhook's owner can
/// read.</para>
/// <para>Order is guaranteed only among deliveries about the same resource, so a delivery that the receiver rejects
/// does not block deliveries about other resources.</para>
/// <para>Signing secrets are derived from a key outside the database, so somebody who steals a copy of the database
/// cannot forge a delivery.</para>
/// <para>For each change, the server writes one row for every webhook that subscribes to that type of change.</para>
/// <para>Rejected alternative: The whole resource in the body. It is outdated when delivered late, and personal data
/// would have to be removed from queues.</para>
/// <para>Rejected alternative: One cursor into the event log for each webhook, instead of a row for each delivery. One
/// rejected delivery would block all later ones.</para>
/// </remarks>
[GrainType("dispatcher"), Reentrant]
internal sealed partial class DispatcherGrain(
    DeliveryFanout deliveries,
    RegistrationChanges registrationChanges,
    TimeProvider clock,
    ILogger<DispatcherGrain> log
) : PollingGrain(clock), IDispatcherGrain
{
    /// <summary>
    /// The maximum number of webhooks to call concurrently. Most of the time they wait for a server or in a queue.
    /// </summary>
    private const int MaxConcurrentCalls = 2000;

    private const int MaxReportingActivities = 50;

    private static readonly TimeSpan betweenPrunings = TimeSpan.FromHours(1);
    private readonly HashSet<string> _busy = [];
    private readonly HashSet<ActivityId> _reporting = [];
    private DateTimeOffset _pruned;

    protected override TimeSpan? TimerPeriod => TimeSpan.FromSeconds(1);

    protected override bool CallsOtherServers => true;

    /// <summary>Never throws, because the next pass tries again.</summary>
    protected override async Task Poll(CancellationToken cancellation)
    {
        try
        {
            var epoch = await GrainFactory.Installation.GetEpoch(cancellation);
            await CallActivitiesWithChangedRegistrations(cancellation);
            bool isMore;
            do
            {
                isMore =
                    await deliveries.FanOutNextPublicChanges(epoch, cancellation)
                    | await deliveries.FanOutSeatNotices(epoch, cancellation);
                await CallDueWebhooks(cancellation);
            } while (isMore);

            var now = Clock.GetUtcNow();
            var isTime = (now - _pruned).Duration() >= betweenPrunings;
            if (
                isTime
                && await ClockWatch.VerifyClockAndStoreTime(cancellation)
                && !await deliveries.PruneOldDeliveries(cancellation)
            )
            {
                _pruned = now;
            }
        }
        catch (StorageException e)
        {
            PollFailed(e);
        }
    }

    private async Task CallActivitiesWithChangedRegistrations(CancellationToken cancellation)
    {
        foreach (var activity in await registrationChanges.ListActivities(cancellation))
        {
            if (_reporting.Count < MaxReportingActivities && _reporting.Add(activity))
            {
                _ = ReportRegistrationChanges(activity);
            }
        }
    }

    /// <summary>Never throws, so that an unreachable activity does not delay others.</summary>
    private async Task ReportRegistrationChanges(ActivityId activity)
    {
        try
        {
            await GrainFactory.Activity(activity).QueueRegistrationWebhooks(CancellationToken.None);
            await CallDueWebhooks(CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            PollFailed(e);
        }
        finally
        {
            _reporting.Remove(activity);
        }
    }

    private async Task CallDueWebhooks(CancellationToken cancellation)
    {
        while (MaxConcurrentCalls - _busy.Count is > 0 and var free)
        {
            var due = (await deliveries.WebhooksWithDueDeliveries(MaxConcurrentCalls + _busy.Count, cancellation))
                .Where(it => !_busy.Contains(it))
                .Take(free)
                .ToArray();
            foreach (var webhook in due)
            {
                _busy.Add(webhook);
                _ = TriggerWebhookDeliveries(webhook);
            }

            if (due.Length < free)
            {
                return;
            }
        }
    }

    /// <summary>Never throws, so that a failing webhook does not delay others.</summary>
    private async Task TriggerWebhookDeliveries(string webhook)
    {
        try
        {
            await GrainFactory.Webhook(new(webhook)).DeliverDueMessages(CancellationToken.None);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            NotDelivered(e, webhook);
            await Task.Delay(PollInterval, Clock); // keeps a webhook whose grain fails at once from being called in a tight loop; ends after one interval
        }
        finally
        {
            _busy.Remove(webhook);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Webhook {Webhook} could not be called; it is tried again")]
    private partial void NotDelivered(Exception error, string webhook);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Changes could not be queued for webhooks; it is tried again")]
    private partial void PollFailed(Exception error);
}
