using System.Globalization;

namespace NetworkBackend.Webhooks;

/// <summary>
/// Creates a delivery for each change and matching webhook, finds webhooks with due deliveries, and deletes old ones.
/// <see cref="DeliveryLog"/> records the results.
/// </summary>
internal sealed class DeliveryFanout(
    IEventStore store,
    IReadModel readModel,
    SelectedDeliveries selected,
    ChangeVisibility visibility,
    TimeProvider clock
) : ISingleton
{
    private const string Pending = nameof(DeliveryState.Pending);

    /// <summary>The name of the stored position in the list of changes.</summary>
    public const string Changes = "changes";

    /// <summary>The name of the stored position in the notifications of registrations.</summary>
    private const string Seats = "registrations";

    /// <summary>How long finished deliveries are kept.</summary>
    private static readonly TimeSpan kept = TimeSpan.FromDays(30);

    private const int RowsAtOnce = 10_000;
    public const int ChangesAtOnce = 100;

    private const string Old = """
        SELECT d.webhook, d.id FROM webhook_delivery d
        WHERE d.created < @p0 AND (d.next IS NULL OR NOT EXISTS (SELECT 1 FROM webhook_row w WHERE w.id = d.webhook AND w.active = @p1)) ORDER BY d.created LIMIT @p2
        """;

    /// <summary>Creates the deliveries for the next changes. Returns true if there may be more.</summary>
    /// <param name="epoch">The installation's epoch, which makes message ids unique after a restored backup.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<bool> FanOutNextPublicChanges(long epoch, CancellationToken cancellation)
    {
        var positions = await readModel.Query(
            $"SELECT seq FROM webhook_fanout WHERE name = {Changes}",
            row => row.Long("seq"),
            cancellation
        );
        if (positions is not [var from])
        {
            // Changes from before the first webhook are not delivered. It may have been registered before this first
            // run.
            await ExecuteInTransaction(
                cancellation,
                Statement.Of(
                    $"""
                    INSERT INTO webhook_fanout (name, seq) VALUES ({Changes}, COALESCE((SELECT MIN(since) FROM webhook_row), (SELECT MAX(seq) FROM change), 0)) ON CONFLICT DO NOTHING
                    """
                )
            );
            return true;
        }

        // Limits the size of the transaction, because it blocks other writers.
        var counts = await readModel.Query(
            $"SELECT COUNT(*) AS number FROM webhook_row",
            row => row.Long("number"),
            cancellation
        );
        var webhooks = counts[0];
        var maxCount = Math.Clamp(RowsAtOnce / Math.Max(1, webhooks), 1, ChangesAtOnce);
        var next = await readModel.Query(
            $"SELECT seq FROM change WHERE seq > {from} ORDER BY seq LIMIT {maxCount}",
            row => row.Long("seq"),
            cancellation
        );
        if (next.IsEmpty)
        {
            return false;
        }

        if (webhooks > 0)
        {
            await visibility.WaitUntilChangesAreVisible(from, next[^1], cancellation);
        }

        var to = next[^1];
        var now = clock.Now();
        var prefix = MessageIdPrefix(epoch);

        // Repeating this adds nothing.
        var unselected = Statement.Of(
            $"""
            INSERT INTO webhook_delivery (webhook, id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, next)
            SELECT w.id, {prefix} || c.seq, c.seq, c.type, c.resource, c.id, c.revision, c.at, c.deleted, {Pending}, {now}, 0, {now}
            FROM change c JOIN webhook_type t ON t.type IN (c.type, {WebhookDefinition.AllTypes}) JOIN webhook_row w ON w.id = t.webhook
            WHERE c.seq > {from} AND c.seq <= {to} AND w.active = {true} AND w.since < c.seq AND w.selection IS NULL
            ON CONFLICT DO NOTHING
            """
        );
        var position = Statement.Of($"UPDATE webhook_fanout SET seq = {to} WHERE name = {Changes} AND seq < {to}");
        await ExecuteInTransaction(
            cancellation,
            [unselected, .. await selected.FanOutStatements(from, to, prefix, cancellation), position]
        );
        return next.Length == maxCount;
    }

    /// <summary>
    /// Creates the deliveries for notices about seats, to webhooks of the activity's organisers. Returns true if
    /// there may be more.
    /// </summary>
    public async Task<bool> FanOutSeatNotices(long epoch, CancellationToken cancellation)
    {
        var positions = await readModel.Query(
            $"SELECT seq FROM webhook_fanout WHERE name = {Seats}",
            row => row.Long("seq"),
            cancellation
        );
        var from = positions.FirstOrDefault();
        var next = await readModel.Query(
            $"SELECT DISTINCT seq FROM registration_notice WHERE seq > {from} ORDER BY seq LIMIT {(long)ChangesAtOnce}",
            row => row.Long("seq"),
            cancellation
        );
        if (next.IsEmpty)
        {
            return false;
        }

        await visibility.AnnounceAndWaitForPosition(next[^1]);
        var to = next[^1];
        var now = clock.Now();
        var prefix = MessageIdPrefix(epoch);
        await ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"""
                INSERT INTO webhook_delivery (webhook, id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, next)
                SELECT w.id, {prefix} || n.seq || '-' || n.registration, n.seq, n.type, 'registration', n.activity || '/' || n.registration, 0, n.at, {false}, {Pending}, {now}, 0, {now}
                FROM registration_notice n JOIN activity_label l ON l.activity = n.activity AND l.kind IN ('centre', 'unlisted') JOIN webhook_row w ON w.organisation = l.value
                  JOIN webhook_type t ON t.webhook = w.id AND t.type IN (n.type, {WebhookDefinition.AllTypes})
                WHERE n.seq > {from} AND n.seq <= {to} AND n.type LIKE 'registration.%' AND w.active = {true} AND w.since < n.seq AND NOT n.concealed
                ON CONFLICT DO NOTHING
                """
            ),
            Statement.Of($"UPDATE webhook_fanout SET seq = {to} WHERE name = {Seats} AND seq < {to}")
        );
        return next.Length == ChangesAtOnce;
    }

    /// <summary>
    /// The webhooks with a delivery that is due, longest overdue first. The cost depends on the number of webhooks, not
    /// of deliveries.
    /// </summary>
    public Task<ImmutableArray<string>> WebhooksWithDueDeliveries(int maxCount, CancellationToken cancellation)
    {
        var now = clock.Now();
        return readModel.Query(
            $"""
            SELECT id FROM (
              SELECT w.id AS id, (SELECT MIN(d.next) FROM webhook_delivery d WHERE d.webhook = w.id AND d.next IS NOT NULL) AS next, r.webhook AS replay
              FROM webhook_row w LEFT JOIN webhook_replay r ON r.webhook = w.id
              WHERE w.active = {true} AND NOT EXISTS (SELECT 1 FROM webhook_health h WHERE h.webhook = w.id AND h.rests > {now})) due
            WHERE next <= {now} OR replay IS NOT NULL ORDER BY COALESCE(next, {now}), id LIMIT {(long)maxCount}
            """,
            row => row.Text("id"),
            cancellation
        );
    }

    /// <summary>
    /// Deletes a batch of old deliveries that are finished or whose webhook is inactive. Returns false if none are
    /// left. Other writers can run between two batches.
    /// </summary>
    public async Task<bool> PruneOldDeliveries(CancellationToken cancellation)
    {
        var before = clock.Now() - kept;
        if (
            (await readModel.Query(new Statement(Old, [before, true, 1L]), row => row.Text("id"), cancellation)).IsEmpty
        )
        {
            return false;
        }

        await ExecuteInTransaction(
            cancellation,
            new Statement(
                $"DELETE FROM webhook_delivery WHERE (webhook, id) IN ({Old})",
                [before, true, (long)RowsAtOnce]
            )
        );
        return true;
    }

    /// <summary>The prefix of message ids for changes.</summary>
    public static string MessageIdPrefix(long epoch) => string.Create(CultureInfo.InvariantCulture, $"chg-{epoch}-");

    /// <summary>Executes the statements in one transaction, which is durable on return.</summary>
    private Task ExecuteInTransaction(CancellationToken cancellation, params ImmutableArray<Statement> statements) =>
        store.Write(statements, clock.Now(), cancellation);
}
