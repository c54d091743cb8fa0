using Microsoft.Extensions.Logging;
using NetworkBackend.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Webhooks;

/// <summary>Holds a webhook's settings, and sends its deliveries.</summary>
/// <remarks>
/// Reentrant, so that it answers calls during a slow delivery. Only one delivery run is active at a time.
/// </remarks>
[GrainType("webhook"), Reentrant]
internal sealed partial class WebhookGrain(
    IJournal<Webhook, WebhookEvent> journal,
    DeliveryLog deliveries,
    WebhookClient client,
    IWebhookSecrets secrets,
    Diagnostics diagnostics,
    TimeProvider clock,
    SelectedDeliveries selected,
    ILogger<WebhookGrain> log
) : EventSourcedGrain<Webhook, WebhookEvent>(journal), IWebhookGrain
{
    private const int AtOnce = 50;
    private const int SideBySide = 4;

    /// <summary>The maximum duration of a run, so that a webhook with many deliveries does not delay others.</summary>
    private static readonly TimeSpan shift = TimeSpan.FromMinutes(1);

    private bool _isDelivering;
    private bool _isTrying;

    private WebhookId Id => new(IdText);

    /// <summary>A removed webhook is treated like one that never existed.</summary>
    protected override bool Exists => Committed.State != WebhookState.Unknown;

    public async Task<Outcome<WebhookView>> Register(
        Command command,
        WebhookDraft draft,
        CancellationToken cancellation
    )
    {
        var exists = draft.Organisation is not { } id || await GrainFactory.OrganisationExists(id, cancellation);
        var listed = await OtherWebhooksOf(draft.Organisation, command.By, cancellation);
        var tracking = await selected.TrackInitialItemsStatements(Id, draft.Selection, cancellation);
        var ownCount = draft.Organisation is null ? 0 : listed.Length;
        var outcome = await Execute(
            command,
            it => it.Register(command.By, draft, command.Id, exists, ownCount, clock.Now()).Writing(tracking),
            BuildView,
            cancellation
        );
        return outcome.Select(webhook =>
            webhook with
            {
                Secret = SecretIfStillValid(command),
                SameAddress = [.. listed.Where(other => other.Address == webhook.Address).Select(other => other.Id)],
            }
        );
    }

    public async Task<Outcome<WebhookView>> Get(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return current.State.CheckVisible(by) is { } refusal ? refusal : await BuildView(current, by, cancellation);
    }

    public async Task<Outcome<WebhookView>> Edit(Command command, WebhookChange change, CancellationToken cancellation)
    {
        var state = Committed;
        var selection = change.Selection ?? state.Settings?.Selection;
        var beginsAnew = selection != state.Settings?.Selection || (change.IsDisabled == false && !state.IsActive);
        ImmutableArray<Statement> alongside =
        [
            .. change.Address is not null || change.IsDisabled == false
                ? DeliveryLog.ResumeAndRetryStatements(Id, clock.Now())
                : [],
            .. beginsAnew ? await selected.TrackInitialItemsStatements(Id, selection, cancellation) : [],
        ];
        return await Execute(command, it => it.Change(command.By, change).Writing(alongside), BuildView, cancellation);
    }

    public async Task<Outcome<WebhookView>> RotateSecret(
        Command command,
        TimeSpan overlap,
        CancellationToken cancellation
    )
    {
        var outcome = await Execute(
            command,
            it => it.Rotate(command.By, command.Id, overlap, clock.Now()),
            BuildView,
            cancellation
        );
        return outcome.Select(it => it with { Secret = SecretIfStillValid(command) });
    }

    public Task<Outcome<WebhookView>> Remove(Command command, CancellationToken cancellation) =>
        Execute(
            command,
            it => it.Remove(command.By).Writing(DeliveryLog.RemoveWebhookStatements(Id)),
            BuildView,
            cancellation
        );

    public async Task<Outcome<DeliveryView>> SendTestEvent(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (current.State.CheckEditor(by) is { } refusal)
        {
            return refusal;
        }

        if (_isTrying)
        {
            return WebhookRefusals.IsTried;
        }

        _isTrying = true;
        try
        {
            WebhookNotification notification = new(
                DeliveryLog.NewTestDeliveryId(),
                0,
                WebhookMessage.TestType,
                "webhook",
                Id.Value,
                Journal.LastCommit.Version,
                clock.Now(),
                false
            );
            var tested = await deliveries.RecordTestDelivery(
                Id,
                notification,
                await PostNotification(notification, isDoubtful: true),
                cancellation
            );
            _ = DeliverDueMessages(CancellationToken.None);
            return tested;
        }
        finally
        {
            _isTrying = false;
        }
    }

    public async Task<Outcome<DeliveryView>> ReplayDelivery(Caller by, string message, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (current.State.CheckCanReplay(by) is { } refusal)
        {
            return refusal;
        }

        if (await deliveries.ScheduleRedelivery(Id, message, cancellation) is not { } delivery)
        {
            return WebhookRefusals.NoSuchDelivery;
        }

        _ = DeliverDueMessages(CancellationToken.None);
        return delivery;
    }

    public async Task<Outcome<WebhookView>> ReplayChangesSince(Caller by, long seq, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (current.State.CheckCanReplay(by) is { } refusal)
        {
            return refusal;
        }

        if (seq > await GrainFactory.ChangeQueries.GetLastPosition(cancellation))
        {
            return WebhookRefusals.NotReached;
        }

        await deliveries.RequestReplay(Id, seq, cancellation);
        _ = DeliverDueMessages(CancellationToken.None);
        return await BuildView(current, by, cancellation);
    }

    public async Task<Outcome<ImmutableArray<DeliveryView>>> ListDeliveries(
        Caller by,
        DeliveryState? state,
        DeliveryPlace? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        if (current.State.CheckVisible(by) is { } refusal)
        {
            return refusal;
        }

        var pause = await PausedUntil(cancellation);
        var page = await deliveries.ListDeliveries(Id, state, after, limit, cancellation);
        if (!Committed.IsActive)
        {
            return page.Select(it => it with { Next = null }).ToImmutableArray();
        }

        return page.Select(it => it.Next < pause ? it with { Next = pause } : it).ToImmutableArray();
    }

    /// <summary>Never throws, because the dispatcher tries again.</summary>
    public async Task DeliverDueMessages(CancellationToken cancellation)
    {
        if (_isDelivering)
        {
            return;
        }

        _isDelivering = true;
        try
        {
            // Sends one delivery first, and the rest if it succeeds, so that an unavailable server uses few resources.
            var began = clock.GetTimestamp();
            for (
                var batchSize = 1;
                clock.GetElapsedTime(began) < shift && await DeliverBatch(batchSize);
                batchSize = AtOnce
            ) { }
        }
        catch (StorageException e)
        {
            NotDelivered(e);
        }
        finally
        {
            _isDelivering = false;
        }
    }

    /// <summary>Empty for a caller who may not list them, and who then may not register one either.</summary>
    private async Task<WebhookView[]> OtherWebhooksOf(OrganisationId? owner, Caller by, CancellationToken cancellation)
    {
        if (owner is null && !by.IsOperator)
        {
            return [];
        }

        var all = await GrainFactory.WebhookQueries.List(
            by,
            owner,
            after: null,
            Webhook.MaxPerOrganisation,
            cancellation
        );
        return all.Succeeded ? [.. all.Value.Where(it => it.Id != Id && it.Organisation == owner)] : [];
    }

    /// <summary>Returns true if there may be more deliveries to send now.</summary>
    private async Task<bool> DeliverBatch(int batchSize)
    {
        var streak = await deliveries.ReadFailureStreak(Id, CancellationToken.None);
        if (!Committed.IsActive || streak?.PausedUntil > clock.Now())
        {
            return false;
        }

        var due = await deliveries.DueDeliveries(Id, batchSize, CancellationToken.None);
        if (due.IsEmpty)
        {
            await deliveries.PostponeBlockedDeliveries(Id, CancellationToken.None);
            return await deliveries.CreateNextReplayDeliveries(
                Id,
                await GrainFactory.Installation.GetEpoch(CancellationToken.None),
                AtOnce,
                CancellationToken.None
            );
        }

        using SemaphoreSlim free = new(SideBySide);
        var isDelivered = true;
        await Task.WhenAll(
            due.Select(async delivery =>
            {
                await free.WaitAsync();
                try
                {
                    if (isDelivered && !await SendAndRecordDelivery(delivery, streak))
                    {
                        isDelivered = false;
                    }
                }
                finally
                {
                    free.Release();
                }
            })
        );
        return isDelivered;
    }

    /// <summary>Sends a delivery and records the result. Returns false if no more can be sent now.</summary>
    private async Task<bool> SendAndRecordDelivery(DueDelivery delivery, WebhookFailureStreak? before)
    {
        var result = await PostNotification(delivery.Notification, before is not null);
        FailurePoint.TriggerIfSelected("before-webhook-recorded");
        Called(Id, delivery.Notification.Id, result.ErrorKind ?? "ok");
        if (Committed.State == WebhookState.Unknown)
        {
            return false; // removed during the request, with its log
        }

        if (result.IsDelivered)
        {
            await deliveries.RecordSuccess(Id, delivery, result, isBack: before is not null, CancellationToken.None);
            return true;
        }

        var now = clock.Now();
        var attempts = delivery.Attempts + 1;
        var wait = RetrySchedule.DelayAfterAttempts(attempts, result.RetryAfter);
        WebhookFailureStreak streak = new(before?.FailingSince ?? now, (before?.ConsecutiveFailures ?? 0) + 1, null);
        streak = streak with
        {
            PausedUntil = result.IsServerUnavailable
                ? now + RetrySchedule.PauseAfterFailures(streak.ConsecutiveFailures, result.RetryAfter)
                : null,
        };
        await deliveries.RecordFailure(Id, delivery, result, now + wait, streak, CancellationToken.None);

        // The time alone would count this server's own downtime.
        var hasFailedForLong =
            now - streak.FailingSince >= RetrySchedule.MaxFailurePeriod
            && streak.ConsecutiveFailures >= RetrySchedule.MaxAttempts;
        var code = result switch
        {
            { IsGone: true } => WebhookRefusals.GoneCode,
            _ when (wait is null || result.IsServerUnavailable) && hasFailedForLong => WebhookRefusals.FailingCode,
            _ => null,
        };
        if (code is not null)
        {
            var command = Command.Internal(Caller.System, $"webhook:{Id}:{code}@{Journal.LastCommit.Version}");
            await Execute(command, it => it.Disable(code), CancellationToken.None);
            return false;
        }

        return !result.IsServerUnavailable;
    }

    private async Task<WebhookCallResult> PostNotification(WebhookNotification notification, bool isDoubtful)
    {
        var state = Committed;
        var result = await client.Post(
            Id,
            state.Settings!.Address,
            notification.Id,
            WebhookMessage.BuildBody(state.Source, notification),
            [.. state.ValidSecretSeeds(clock.GetUtcNow()).Select(it => secrets.DeriveSecret(Id, it))],
            isDoubtful,
            CancellationToken.None
        );
        diagnostics.CountOutboundCall("webhook", result.ErrorKind ?? "ok");
        return result;
    }

    private async Task<WebhookView> BuildView(Versioned<Webhook> current, Caller by, CancellationToken cancellation) =>
        current.State.ToView(Id, current.Version, secret: null) with
        {
            PausedUntil = await PausedUntil(cancellation),
        };

    /// <summary>Until when deliveries are paused; null if they are not.</summary>
    private async Task<DateTimeOffset?> PausedUntil(CancellationToken cancellation) =>
        Committed.IsActive
        && await deliveries.ReadFailureStreak(Id, cancellation) is { PausedUntil: { } until }
        && until > clock.Now()
            ? until
            : null;

    /// <summary>The secret that a command made. A repeated request returns it again, unless it is no longer valid.</summary>
    private string? SecretIfStillValid(Command command) =>
        Committed.ValidSecretSeeds(clock.GetUtcNow()).Contains(command.Id)
            ? secrets.DeriveSecret(Id, command.Id)
            : null;

    [LoggerMessage(Level = LogLevel.Debug, Message = "Webhook {Webhook} got {Message}: {Outcome}")]
    private partial void Called(WebhookId webhook, string message, string outcome);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The result of a webhook delivery could not be recorded; it is delivered again"
    )]
    private partial void NotDelivered(Exception error);
}
