using System.Security.Cryptography;

namespace NetworkBackend.Webhooks;

/// <summary>The state of a webhook whose last delivery failed.</summary>
/// <param name="FailingSince">The time of the first failure since the last successful delivery.</param>
/// <param name="PausedUntil">Until when deliveries are paused; null if they are not.</param>
internal sealed record WebhookFailureStreak(
    DateTimeOffset FailingSince,
    int ConsecutiveFailures,
    DateTimeOffset? PausedUntil
);

/// <summary>A delivery that is due.</summary>
/// <param name="Attempts">The number of attempts so far.</param>
internal sealed record DueDelivery(WebhookNotification Notification, int Attempts);

/// <summary>
/// Stores the deliveries of each webhook and their results. Unlike the read model, it cannot be rebuilt from the
/// journal. Each decision is written in one transaction, so every notification is delivered at least once, also after a
/// crash.
/// </summary>
internal sealed class DeliveryLog(
    IEventStore store,
    IReadModel readModel,
    SelectedDeliveries selected,
    TimeProvider clock
) : ISingleton
{
    private const string Pending = nameof(DeliveryState.Pending);

    /// <summary>Concerns one revision only, so it does not supersede earlier deliveries.</summary>
    private const string RedactedType = "update.redacted";

    private const string Columns =
        "id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, attempted, status, error, took";

    /// <summary>When a delivery is sent, if those before it succeed. Only a deletion does not wait for them.</summary>
    private const string Turn = """
        CASE WHEN d.next IS NULL OR d.deleted THEN d.next ELSE (
          SELECT MAX(e.next) FROM webhook_delivery e
          WHERE e.webhook = d.webhook AND e.resource = d.resource AND e.resource_id = d.resource_id AND e.seq <= d.seq AND e.next IS NOT NULL) END AS next
        """;

    /// <summary>
    /// The deliveries that are due. Only the first of each resource is included, because they are delivered in order. A
    /// deletion is the exception: it does not wait for the retries of earlier deliveries, so that receivers remove
    /// deleted content as soon as possible.
    /// </summary>
    /// <remarks>
    /// If only one is asked for, an untried one is preferred, so that a delivery that always times out does not delay
    /// all others.
    /// </remarks>
    public async Task<ImmutableArray<DueDelivery>> DueDeliveries(
        WebhookId webhook,
        int maxCount,
        CancellationToken cancellation
    )
    {
        if (
            maxCount == 1
            && await DueDeliveries(webhook, maxCount, mayBeTried: false, cancellation) is { IsEmpty: false } untried
        )
        {
            return untried;
        }

        return await DueDeliveries(webhook, maxCount, mayBeTried: true, cancellation);
    }

    private Task<ImmutableArray<DueDelivery>> DueDeliveries(
        WebhookId webhook,
        int maxCount,
        bool mayBeTried,
        CancellationToken cancellation
    )
    {
        var now = clock.Now();
        return readModel.Query(
            $"""
            SELECT d.id, d.seq, d.type, d.resource, d.resource_id, d.revision, d.at, d.deleted, d.attempts FROM webhook_delivery d
            WHERE d.webhook = {webhook.Value} AND d.next <= {now} AND (d.attempts = 0 OR {mayBeTried}) AND (NOT EXISTS (
                SELECT 1 FROM webhook_delivery e WHERE e.webhook = d.webhook AND e.resource = d.resource AND e.resource_id = d.resource_id AND e.seq < d.seq AND e.next IS NOT NULL)
              OR (d.deleted = {true} AND EXISTS (
                SELECT 1 FROM webhook_delivery f WHERE f.webhook = d.webhook AND f.resource = d.resource AND f.resource_id = d.resource_id AND f.seq < d.seq AND f.next > {now} AND f.attempts > 0)))
            ORDER BY d.seq LIMIT {(long)maxCount}
            """,
            row => new DueDelivery(ReadNotification(row), (int)row.Long("attempts")),
            cancellation
        );
    }

    /// <summary>
    /// Postpones deliveries that wait for an earlier one of the same resource until its next attempt, so that the
    /// dispatcher does not keep polling the webhook.
    /// </summary>
    public async Task PostponeBlockedDeliveries(WebhookId webhook, CancellationToken cancellation)
    {
        var now = clock.Now();
        var due = await readModel.Query(
            $"SELECT id FROM webhook_delivery WHERE webhook = {webhook.Value} AND next <= {now} LIMIT 1",
            row => row.Text("id"),
            cancellation
        );
        if (!due.IsEmpty)
        {
            await ExecuteInTransaction(
                cancellation,
                Statement.Of(
                    $"""
                    UPDATE webhook_delivery SET next = COALESCE((
                      SELECT e.next FROM webhook_delivery e
                      WHERE e.webhook = webhook_delivery.webhook AND e.resource = webhook_delivery.resource AND e.resource_id = webhook_delivery.resource_id
                        AND e.seq < webhook_delivery.seq AND e.next IS NOT NULL ORDER BY e.seq LIMIT 1), next)
                    WHERE webhook = {webhook.Value} AND next <= {now} AND deleted = {false}
                    """
                )
            );
        }
    }

    public async Task<WebhookFailureStreak?> ReadFailureStreak(WebhookId webhook, CancellationToken cancellation)
    {
        var rows = await readModel.Query(
            $"SELECT failing, failures, rests FROM webhook_health WHERE webhook = {webhook.Value}",
            row => new WebhookFailureStreak(row.Time("failing"), (int)row.Long("failures"), row.TimeOrNull("rests")),
            cancellation
        );
        return rows.FirstOrDefault();
    }

    /// <summary>Records a successful delivery.</summary>
    /// <param name="isBack">True if the delivery before it failed.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task RecordSuccess(
        WebhookId webhook,
        DueDelivery delivery,
        WebhookCallResult result,
        bool isBack,
        CancellationToken cancellation
    ) =>
        ExecuteInTransaction(
            cancellation,
            [
                RecordAttemptStatement(webhook, delivery, DeliveryState.Delivered, result, null),
                Statement.Of($"DELETE FROM webhook_health WHERE webhook = {webhook.Value}"),
                .. isBack ? [RetryAfterOutageStatement(webhook, clock.Now())] : (Statement[])[],
                .. delivery.Notification is { IsDeleted: true, Type: not RedactedType }
                    ? [DropOutdatedStatement(webhook, delivery.Notification)]
                    : (Statement[])[],
            ]
        );

    /// <summary>Records a failed delivery.</summary>
    /// <param name="next">The time of the next attempt; null to give up.</param>
    /// <param name="streak">The webhook's new state.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task RecordFailure(
        WebhookId webhook,
        DueDelivery delivery,
        WebhookCallResult result,
        DateTimeOffset? next,
        WebhookFailureStreak streak,
        CancellationToken cancellation
    )
    {
        long failures = streak.ConsecutiveFailures;
        return ExecuteInTransaction(
            cancellation,
            RecordAttemptStatement(
                webhook,
                delivery,
                next is null ? DeliveryState.Failed : DeliveryState.Pending,
                result,
                next
            ),
            Statement.Of(
                $"""
                INSERT INTO webhook_health (webhook, failing, failures, rests) VALUES ({webhook.Value}, {streak.FailingSince}, {failures}, {streak.PausedUntil})
                ON CONFLICT (webhook) DO UPDATE SET failing = excluded.failing, failures = excluded.failures, rests = excluded.rests
                """
            )
        );
    }

    /// <summary>
    /// Records a test delivery and its result. If it succeeded, everything that waits is due at once.
    /// </summary>
    public async Task<DeliveryView> RecordTestDelivery(
        WebhookId webhook,
        WebhookNotification notification,
        WebhookCallResult result,
        CancellationToken cancellation
    )
    {
        var now = clock.Now();
        var state = result.IsDelivered ? DeliveryState.Delivered : DeliveryState.Failed;
        var log = Statement.Of(
            $"""
            INSERT INTO webhook_delivery (webhook, id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, attempted, status, error, took)
            VALUES ({webhook.Value}, {notification.Id}, 0, {notification.Type}, {notification.ResourceKind}, {notification.ResourceId}, {notification.Revision}, {notification.At}, {notification.IsDeleted}, {state.ToString()}, {now}, 1, {now},
              {(long?)result.HttpStatus}, {result.ErrorKind}, {(long)result.Duration.TotalMilliseconds})
            """
        );
        await ExecuteInTransaction(
            cancellation,
            result.IsDelivered ? [log, .. ResumeAndRetryStatements(webhook, now)] : [log]
        );
        return new(
            Id: notification.Id,
            Seq: 0,
            Type: notification.Type,
            Resource: notification.ResourceKind,
            ResourceId: notification.ResourceId,
            State: state,
            Created: now,
            Attempts: 1,
            Attempted: now,
            Next: null,
            Status: result.HttpStatus,
            Error: result.ErrorKind,
            Took: TruncateToMilliseconds(result.Duration)
        );
    }

    /// <summary>
    /// Schedules a logged delivery again, and those that wait for it. Returns null if the log does not contain it.
    /// </summary>
    public async Task<DeliveryView?> ScheduleRedelivery(WebhookId webhook, string id, CancellationToken cancellation)
    {
        var now = clock.Now();
        await ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"UPDATE webhook_delivery SET state = {Pending}, attempts = 0, next = {now} WHERE webhook = {webhook.Value} AND id = {id} AND seq > 0"
            ),
            Statement.Of(
                $"""
                UPDATE webhook_delivery SET next = {now} WHERE webhook = {webhook.Value} AND next > {now} AND attempts = 0 AND EXISTS (
                  SELECT 1 FROM webhook_delivery e WHERE e.webhook = webhook_delivery.webhook AND e.id = {id} AND e.seq > 0 AND e.seq < webhook_delivery.seq
                    AND e.resource = webhook_delivery.resource AND e.resource_id = webhook_delivery.resource_id)
                """
            ),
            EndPauseStatement(webhook)
        );
        var rows = await readModel.Query(
            new Statement(
                $"SELECT {Columns}, next FROM webhook_delivery WHERE webhook = @p0 AND id = @p1 AND seq > 0",
                [webhook.Value, id]
            ),
            ReadDelivery,
            cancellation
        );
        return rows.FirstOrDefault();
    }

    /// <summary>Requests a replay of all changes after a position.</summary>
    public Task RequestReplay(WebhookId webhook, long seq, CancellationToken cancellation) =>
        ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"""
                INSERT INTO webhook_replay (webhook, seq, until) SELECT {webhook.Value}, {seq}, seq FROM webhook_fanout WHERE name = {DeliveryFanout.Changes}
                ON CONFLICT (webhook) DO UPDATE SET seq = CASE WHEN excluded.seq < webhook_replay.seq THEN excluded.seq ELSE webhook_replay.seq END, until = excluded.until
                """
            ),
            EndPauseStatement(webhook)
        );

    /// <summary>Creates the next deliveries of a requested replay. Returns false if there is none.</summary>
    public async Task<bool> CreateNextReplayDeliveries(
        WebhookId webhook,
        long epoch,
        int maxCount,
        CancellationToken cancellation
    )
    {
        var replays = await readModel.Query(
            $"SELECT seq, until FROM webhook_replay WHERE webhook = {webhook.Value}",
            row => (Seq: row.Long("seq"), Until: row.Long("until")),
            cancellation
        );
        if (replays is not [var (from, until)])
        {
            return false;
        }

        var next = await readModel.Query(
            $"""
            SELECT c.seq FROM change c WHERE c.seq > {from} AND c.seq <= {until}
              AND (EXISTS (SELECT 1 FROM webhook_type t WHERE t.webhook = {webhook.Value} AND t.type IN (c.type, {WebhookDefinition.AllTypes}))
                OR EXISTS (SELECT 1 FROM webhook_row w WHERE w.id = {webhook.Value} AND w.selection IS NOT NULL))
            ORDER BY c.seq LIMIT {(long)maxCount}
            """,
            row => row.Long("seq"),
            cancellation
        );
        if (next.IsEmpty)
        {
            await ExecuteInTransaction(
                cancellation,
                Statement.Of($"DELETE FROM webhook_replay WHERE webhook = {webhook.Value} AND seq = {from}")
            );
            return true;
        }

        var to = next[^1];
        var now = clock.Now();
        var prefix = DeliveryFanout.MessageIdPrefix(epoch);
        var deliveries = await selected.ReplayStatements(webhook, from, to, prefix, cancellation);
        deliveries ??=
        [
            Statement.Of(
                $"""
                INSERT INTO webhook_delivery (webhook, id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, next)
                SELECT {webhook.Value}, {prefix} || c.seq, c.seq, c.type, c.resource, c.id, c.revision, c.at, c.deleted, {Pending}, {now}, 0, {now}
                FROM change c WHERE c.seq > {from} AND c.seq <= {to}
                  AND EXISTS (SELECT 1 FROM webhook_type t WHERE t.webhook = {webhook.Value} AND t.type IN (c.type, {WebhookDefinition.AllTypes}))
                ON CONFLICT (webhook, id) DO UPDATE SET state = excluded.state, attempts = 0, next = excluded.next
                """
            ),
        ];
        await ExecuteInTransaction(
            cancellation,
            [
                .. deliveries,
                Statement.Of($"UPDATE webhook_replay SET seq = {to} WHERE webhook = {webhook.Value} AND seq = {from}"),
            ]
        );
        return true;
    }

    /// <summary>A page of the log, newest first.</summary>
    public Task<ImmutableArray<DeliveryView>> ListDeliveries(
        WebhookId webhook,
        DeliveryState? state,
        DeliveryPlace? after,
        int limit,
        CancellationToken cancellation
    )
    {
        Conditions where = new(("webhook =", webhook.Value), ("state =", state?.ToString()));
        where.AddIfGiven("(created, id) <", after?.Created, after?.Id);
        return readModel.Query(
            where.ToStatement(
                $"SELECT {Columns}, {Turn} FROM webhook_delivery d WHERE {where} ORDER BY created DESC, id DESC LIMIT {where.AddParameter((long)limit)}"
            ),
            ReadDelivery,
            cancellation
        );
    }

    /// <summary>Drops earlier deliveries of a deleted resource, which would be outdated.</summary>
    private static Statement DropOutdatedStatement(WebhookId webhook, WebhookNotification by) =>
        Statement.Of(
            $"""
            UPDATE webhook_delivery SET state = {nameof(DeliveryState.Failed)}, next = NULL, error = {"overtaken"}
            WHERE webhook = {webhook.Value} AND resource = {by.ResourceKind} AND resource_id = {by.ResourceId} AND seq < {by.Seq} AND next IS NOT NULL
            """
        );

    /// <summary>
    /// The statements for the transaction that removes a webhook. Its log, which can be long, is deleted later by
    /// <see cref="DeliveryFanout.PruneOldDeliveries"/>.
    /// </summary>
    public static ImmutableArray<Statement> RemoveWebhookStatements(WebhookId webhook) =>
        [
            ClearFailuresStatement(webhook),
            SelectedDeliveries.DeleteItemsStatement(webhook),
            Statement.Of($"DELETE FROM webhook_replay WHERE webhook = {webhook.Value}"),
        ];

    /// <summary>
    /// The statements that end a pause and make everything due that waits, for the transaction that enables the webhook
    /// or changes its URL.
    /// </summary>
    public static ImmutableArray<Statement> ResumeAndRetryStatements(WebhookId webhook, DateTimeOffset now) =>
        [
            ClearFailuresStatement(webhook),
            Statement.Of($"UPDATE webhook_delivery SET next = {now} WHERE webhook = {webhook.Value} AND next > {now}"),
        ];

    private static Statement ClearFailuresStatement(WebhookId webhook) =>
        Statement.Of($"DELETE FROM webhook_health WHERE webhook = {webhook.Value}");

    /// <summary>
    /// Ends a pause, but remembers that the last delivery failed, so that the next success makes due what waits.
    /// </summary>
    private static Statement EndPauseStatement(WebhookId webhook) =>
        Statement.Of($"UPDATE webhook_health SET rests = NULL WHERE webhook = {webhook.Value}");

    /// <summary>
    /// Makes due what failed while the server was unavailable. None gets more than one attempt ahead of its schedule,
    /// so that one that always times out is still tried for days.
    /// </summary>
    private static Statement RetryAfterOutageStatement(WebhookId webhook, DateTimeOffset now)
    {
        var attempts = Enumerable.Range(1, RetrySchedule.MaxAttempts - 1).ToArray();
        var onSchedule = string.Join(' ', attempts.Select(it => $"WHEN {it} THEN @p{it + 1}"));
        return new(
            $"""
            UPDATE webhook_delivery SET next = @p1 WHERE webhook = @p0 AND next > @p1
              AND (attempts = 0 OR ((status IS NULL OR status IN (429, 502, 503, 504)) AND created <= CASE attempts {onSchedule} END))
            """,
            [webhook.Value, now, .. attempts.Select(it => (object)(now - RetrySchedule.TimeUntilAttempt(it)))]
        );
    }

    /// <summary>A new id for a test delivery.</summary>
    public static string NewTestDeliveryId() => $"test-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16))}";

    private Statement RecordAttemptStatement(
        WebhookId webhook,
        DueDelivery delivery,
        DeliveryState state,
        WebhookCallResult result,
        DateTimeOffset? next
    )
    {
        var attempts = delivery.Attempts + 1L;
        long? status = result.HttpStatus;
        return Statement.Of(
            $"""
            UPDATE webhook_delivery SET state = {state.ToString()}, attempts = {attempts}, attempted = {clock.Now()}, next = {next}, status = {status},
              error = {result.ErrorKind}, took = {(long)result.Duration.TotalMilliseconds}
            WHERE webhook = {webhook.Value} AND id = {delivery.Notification.Id}
            """
        );
    }

    private static TimeSpan TruncateToMilliseconds(TimeSpan time) =>
        TimeSpan.FromMilliseconds((long)time.TotalMilliseconds);

    private static WebhookNotification ReadNotification(IRow row) =>
        new(
            row.Text("id"),
            row.Long("seq"),
            row.Text("type"),
            row.Text("resource"),
            row.Text("resource_id"),
            row.Long("revision"),
            row.Time("at"),
            row.Bool("deleted")
        );

    private static DeliveryView ReadDelivery(IRow row) =>
        new(
            Id: row.Text("id"),
            Seq: row.Long("seq"),
            Type: row.Text("type"),
            Resource: row.Text("resource"),
            ResourceId: row.Text("resource_id"),
            State: row.ReadEnum<DeliveryState>("state"),
            Created: row.Time("created"),
            Attempts: (int)row.Long("attempts"),
            Attempted: row.TimeOrNull("attempted"),
            Next: row.TimeOrNull("next"),
            Status: (int?)row.LongOrNull("status"),
            Error: row.TextOrNull("error"),
            Took: row.LongOrNull("took") is { } took ? TimeSpan.FromMilliseconds(took) : null
        );

    /// <summary>Executes the statements in one transaction, which is durable on return.</summary>
    private Task ExecuteInTransaction(CancellationToken cancellation, params ImmutableArray<Statement> statements) =>
        store.Write(statements, clock.Now(), cancellation);
}
