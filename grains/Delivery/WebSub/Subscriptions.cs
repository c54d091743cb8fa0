using System.Globalization;
using System.Security.Cryptography;
using NetworkBackend.Feeds;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.WebSub;

/// <summary>A request to subscribe or unsubscribe that is not verified yet.</summary>
/// <param name="Id">The request's id. A later request for the same callback has another.</param>
/// <param name="Feed">The feed in the document.</param>
/// <param name="CallbackUrl">The subscriber's callback URL.</param>
/// <param name="IsSubscribeRequest">True to subscribe, false to unsubscribe.</param>
/// <param name="LeaseDuration">The duration of the subscription.</param>
/// <param name="EncryptedSecret">The subscriber's secret, encrypted.</param>
internal sealed record PendingRequest(
    string Id,
    FeedId Feed,
    string CallbackUrl,
    bool IsSubscribeRequest,
    TimeSpan LeaseDuration,
    string? EncryptedSecret,
    int FailedVerifications
);

/// <summary>A subscriber with a delivery that is due.</summary>
/// <param name="LastDeliveredETag">The tag of the last version delivered; null if there was none.</param>
internal sealed record DueSubscriber(
    string Id,
    string CallbackUrl,
    string? EncryptedSecret,
    string? LastDeliveredETag,
    int RecentFailedDeliveries
);

/// <summary>
/// Stores WebSub subscriptions, and the version that each subscriber has received. Unlike the read model, it cannot be
/// rebuilt from the journal. If it is lost, subscribers have to subscribe again.
/// </summary>
internal sealed class Subscriptions(IEventStore store, IReadModel readModel, SealedSecrets secrets, TimeProvider clock)
    : ISingleton
{
    /// <summary>The default duration of a subscription.</summary>
    public static readonly TimeSpan UsualLease = TimeSpan.FromDays(10);

    public static readonly TimeSpan MinLease = TimeSpan.FromMinutes(5);
    public static readonly TimeSpan MaxLease = TimeSpan.FromDays(30);

    /// <summary>The maximum number of subscriptions per server. High enough for feed readers with many users.</summary>
    public const int MaxPerServer = 5000;

    /// <summary>The initial version of a document, so that its first real version counts as new.</summary>
    private const long Never = -1;

    /// <summary>
    /// False if the callback's server has reached its limit and this would be a new subscription. Unconfirmed requests
    /// do not count, because anybody can name another's server. Concurrent confirmations can therefore exceed the limit
    /// slightly.
    /// </summary>
    public async Task<bool> IsWithinServerLimit(string topic, string callback, CancellationToken cancellation)
    {
        var others = await readModel.Query(
            $"SELECT count(*) AS number FROM push_subscription WHERE server = {HostOfCallback(callback)} AND NOT EXISTS (SELECT 1 FROM push_subscription s WHERE s.topic = {topic} AND s.callback = {callback})",
            row => row.Long("number"),
            cancellation
        );
        return others[0] < MaxPerServer;
    }

    public Task SavePendingRequest(SubscriptionRequest request, CancellationToken cancellation)
    {
        var id = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
        var wanted = request.Lease ?? UsualLease;
        var leaseSeconds = (long)Math.Clamp(wanted.TotalSeconds, MinLease.TotalSeconds, MaxLease.TotalSeconds);
        var secret = request.Secret is null
            ? null
            : secrets.Encrypt(request.Secret, EncryptionPurposeOf(request.Callback));
        return ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"""
                INSERT INTO push_request (id, topic, feed, callback, subscribes, lease, secret, next, failures)
                VALUES ({id}, {request.Topic}, {request.Feed.Value}, {request.Callback}, {request.Subscribes}, {leaseSeconds}, {secret}, {clock.Now()}, 0)
                ON CONFLICT (topic, callback) DO UPDATE SET
                  id = excluded.id, subscribes = excluded.subscribes, lease = excluded.lease, secret = excluded.secret, next = excluded.next, failures = 0
                """
            )
        );
    }

    /// <summary>The requests for a document that must be verified now.</summary>
    public Task<ImmutableArray<PendingRequest>> PendingRequests(string topic, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT id, feed, callback, subscribes, lease, secret, failures FROM push_request WHERE topic = {topic} AND next <= {clock.Now()}",
            row => new PendingRequest(
                row.Text("id"),
                new FeedId(row.Text("feed")),
                row.Text("callback"),
                row.Bool("subscribes"),
                TimeSpan.FromSeconds(row.Long("lease")),
                row.TextOrNull("secret"),
                (int)row.Long("failures")
            ),
            cancellation
        );

    /// <summary>
    /// Completes a verified request. A renewed subscription keeps its delivery state. If a later request has replaced
    /// this one, nothing happens (WebSub, section 5.1).
    /// </summary>
    public Task ApplyVerifiedRequest(string topic, PendingRequest request, CancellationToken cancellation)
    {
        var now = clock.Now();
        var done = Statement.Of($"DELETE FROM push_request WHERE id = {request.Id}");
        if (!request.IsSubscribeRequest)
        {
            return ExecuteInTransaction(
                cancellation,
                Statement.Of(
                    $"DELETE FROM push_subscription WHERE topic = {topic} AND callback = {request.CallbackUrl} AND EXISTS (SELECT 1 FROM push_request r WHERE r.id = {request.Id})"
                ),
                DeleteUnsubscribedTopicStatement(topic),
                done
            );
        }

        var server = HostOfCallback(request.CallbackUrl);
        var until = now + request.LeaseDuration;
        return ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"INSERT INTO push_topic (topic, feed, version, tag) SELECT topic, feed, {Never}, '' FROM push_request WHERE id = {request.Id} ON CONFLICT (topic) DO NOTHING"
            ),
            Statement.Of(
                $"""
                INSERT INTO push_subscription (id, topic, callback, server, secret, until, delivered, next, failures)
                SELECT id, topic, callback, {server}, secret, {until}, NULL, {now}, 0 FROM push_request WHERE id = {request.Id}
                ON CONFLICT (topic, callback) DO UPDATE SET
                  server = excluded.server, secret = excluded.secret, until = excluded.until, next = CASE WHEN push_subscription.next IS NULL THEN NULL ELSE excluded.next END
                """
            ),
            done
        );
    }

    /// <summary>Deletes a request that was denied or could not be verified.</summary>
    public Task DropRequest(PendingRequest request, CancellationToken cancellation) =>
        ExecuteInTransaction(cancellation, Statement.Of($"DELETE FROM push_request WHERE id = {request.Id}"));

    /// <summary>Schedules another verification.</summary>
    public Task PostponeVerification(PendingRequest request, TimeSpan wait, CancellationToken cancellation) =>
        ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"UPDATE push_request SET next = {clock.Now() + wait}, failures = {(long)request.FailedVerifications + 1} WHERE id = {request.Id}"
            )
        );

    /// <summary>
    /// Records the current version of a document, and schedules deliveries to subscribers with another one. Failing
    /// subscribers keep their retry time. Returns false if a later version is recorded already, or if there are no
    /// subscribers.
    /// </summary>
    public async Task<bool> RecordVersionAndScheduleDeliveries(
        string topic,
        string tag,
        long version,
        CancellationToken cancellation
    )
    {
        var known = await readModel.Query(
            $"SELECT version, tag FROM push_topic WHERE topic = {topic}",
            row => (Version: row.Long("version"), Tag: row.Text("tag")),
            cancellation
        );
        if (known is not [var last] || last.Version > version)
        {
            return false;
        }

        if (last != (version, tag))
        {
            await ExecuteInTransaction(
                cancellation,
                Statement.Of(
                    $"UPDATE push_topic SET version = {version}, tag = {tag} WHERE topic = {topic} AND version <= {version}"
                ),
                Statement.Of(
                    $"UPDATE push_subscription SET next = {clock.Now()} WHERE topic = {topic} AND next IS NULL AND delivered <> {tag}"
                )
            );
        }

        return true;
    }

    /// <summary>The tag of the last distributed version; null if there are no subscribers.</summary>
    public async Task<string?> LastDistributedTag(string topic, CancellationToken cancellation)
    {
        var tags = await readModel.Query(
            $"SELECT tag FROM push_topic WHERE topic = {topic}",
            row => row.Text("tag"),
            cancellation
        );
        return tags.FirstOrDefault();
    }

    /// <summary>The subscribers of a document with a delivery that is due.</summary>
    public Task<ImmutableArray<DueSubscriber>> DueSubscribers(string topic, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT id, callback, secret, delivered, failures FROM push_subscription WHERE topic = {topic} AND next <= {clock.Now()} AND until > {clock.Now()} ORDER BY failures, next",
            row => new DueSubscriber(
                row.Text("id"),
                row.Text("callback"),
                row.TextOrNull("secret"),
                row.TextOrNull("delivered"),
                (int)row.Long("failures")
            ),
            cancellation
        );

    /// <summary>
    /// Records a delivery and halves the number of failures. If a later version exists by now, schedules its delivery.
    /// </summary>
    public Task RecordDelivery(string topic, DueSubscriber subscriber, string tag, CancellationToken cancellation) =>
        ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"""
                UPDATE push_subscription SET delivered = {tag}, failures = failures / 2, next = CASE WHEN EXISTS (SELECT 1 FROM push_topic t WHERE t.topic = {topic} AND t.tag <> {tag}) THEN {clock.Now()} END
                WHERE id = {subscriber.Id}
                """
            )
        );

    /// <summary>Records a failed delivery and schedules a retry.</summary>
    public Task RecordFailedDelivery(DueSubscriber subscriber, TimeSpan wait, CancellationToken cancellation) =>
        ExecuteInTransaction(
            cancellation,
            Statement.Of(
                $"UPDATE push_subscription SET failures = {(long)subscriber.RecentFailedDeliveries + 1}, next = {clock.Now() + wait} WHERE id = {subscriber.Id}"
            )
        );

    /// <summary>Deletes a subscription that its subscriber has ended.</summary>
    public Task DeleteSubscription(string topic, DueSubscriber subscriber, CancellationToken cancellation) =>
        ExecuteInTransaction(
            cancellation,
            Statement.Of($"DELETE FROM push_subscription WHERE id = {subscriber.Id}"),
            DeleteUnsubscribedTopicStatement(topic)
        );

    /// <summary>The callback URLs of all subscribers to a document.</summary>
    public Task<ImmutableArray<string>> CallbackUrls(string topic, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT callback FROM push_subscription WHERE topic = {topic}",
            row => row.Text("callback"),
            cancellation
        );

    /// <summary>Deletes a document with all its subscriptions and requests.</summary>
    public Task DeleteTopic(string topic, CancellationToken cancellation) =>
        ExecuteInTransaction(
            cancellation,
            Statement.Of($"DELETE FROM push_subscription WHERE topic = {topic}"),
            Statement.Of($"DELETE FROM push_request WHERE topic = {topic}"),
            Statement.Of($"DELETE FROM push_topic WHERE topic = {topic}")
        );

    /// <summary>The documents with requests that must be verified now.</summary>
    public Task<ImmutableArray<string>> TopicsWithPendingRequests(int limit, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT topic, min(next) AS since FROM push_request WHERE next <= {clock.Now()} GROUP BY topic ORDER BY since, topic LIMIT {(long)limit}",
            row => row.Text("topic"),
            cancellation
        );

    /// <summary>
    /// The documents to distribute: those that have changed, then those with deliveries that are due, the ones with the
    /// fewest failures first.
    /// </summary>
    public async Task<ImmutableArray<DueTopic>> DueTopics(int limit, CancellationToken cancellation)
    {
        var any = SubscriptionRequest.AnyChange.Value;
        var version = await ReadPublicContentVersion(cancellation);
        var names = await ReadLastNameChangePosition(cancellation);
        var changed = await readModel.Query(
            $"""
            SELECT topic, version FROM (
              SELECT t.topic, t.version AS known, CASE WHEN t.feed = {any} THEN {version} ELSE COALESCE(f.version, 0) + {names} END AS version
              FROM push_topic t LEFT JOIN feed_row f ON f.id = t.feed) v
            WHERE known < version ORDER BY version - known DESC, topic LIMIT {(long)limit}
            """,
            row => ReadDueTopic(row, true),
            cancellation
        );
        var due = await readModel.Query(
            $"""
            SELECT t.topic, COALESCE(f.version + {names}, t.version) AS version
            FROM (SELECT s.topic, min(s.failures) AS failures, min(s.next) AS next FROM push_subscription s WHERE s.next <= {clock.Now()} GROUP BY s.topic) o
            JOIN push_topic t ON t.topic = o.topic LEFT JOIN feed_row f ON f.id = t.feed
            ORDER BY o.failures, o.next, t.topic LIMIT {(long)limit}
            """,
            row => ReadDueTopic(row, false),
            cancellation
        );
        var known = changed.Select(it => it.Address).ToHashSet();
        return [.. changed, .. due.Where(it => !known.Contains(it.Address))];
    }

    /// <summary>Deletes expired subscriptions.</summary>
    public async Task DeleteExpiredSubscriptions(CancellationToken cancellation)
    {
        var now = clock.Now();
        var ended = await readModel.Query(
            $"SELECT DISTINCT topic FROM push_subscription WHERE until <= {now}",
            row => row.Text("topic"),
            cancellation
        );
        if (!ended.IsEmpty)
        {
            await ExecuteInTransaction(
                cancellation,
                [
                    Statement.Of($"DELETE FROM push_subscription WHERE until <= {now}"),
                    .. ended.Select(DeleteUnsubscribedTopicStatement),
                ]
            );
        }
    }

    /// <summary>The decrypted secret of a subscriber; null if it gave none.</summary>
    /// <exception cref="System.Security.Cryptography.CryptographicException">
    /// The secret cannot be decrypted, for example after a change of the server's key.
    /// </exception>
    public string? DecryptSecret(DueSubscriber subscriber) =>
        subscriber.EncryptedSecret is null
            ? null
            : secrets.Decrypt(subscriber.EncryptedSecret, EncryptionPurposeOf(subscriber.CallbackUrl));

    /// <summary>
    /// A number that grows with every public change, and every quarter of an hour, because dates of the agenda pass.
    /// </summary>
    private async Task<long> ReadPublicContentVersion(CancellationToken cancellation)
    {
        var last = await readModel.Query(
            $"SELECT seq FROM change ORDER BY seq DESC LIMIT 1",
            row => row.Long("seq"),
            cancellation
        );
        return last.FirstOrDefault() + (clock.Now().UtcTicks / (15 * TimeSpan.TicksPerMinute));
    }

    /// <summary>
    /// A number that grows when a name may have changed. Feeds show names, and have no event for them.
    /// </summary>
    private async Task<long> ReadLastNameChangePosition(CancellationToken cancellation)
    {
        var last = await readModel.Query(
            $"""
            SELECT MAX(seq) AS seq FROM change WHERE type = 'centre.changed'
            UNION ALL SELECT MAX(seq) FROM change WHERE type = 'member.changed'
            UNION ALL SELECT MAX(seq) FROM change WHERE type = 'network.changed'
            """,
            row => row.LongOrNull("seq"),
            cancellation
        );
        return last.Max() ?? 0;
    }

    private static DueTopic ReadDueTopic(IRow row, bool isChanged) =>
        new(row.Text("topic"), row.Long("version"), isChanged);

    private static Statement DeleteUnsubscribedTopicStatement(string topic) =>
        Statement.Of(
            $"DELETE FROM push_topic WHERE topic = {topic} AND NOT EXISTS (SELECT 1 FROM push_subscription s WHERE s.topic = {topic})"
        );

    private static string HostOfCallback(string callback) => new Uri(callback).IdnHost;

    private static string EncryptionPurposeOf(string callback) =>
        string.Create(CultureInfo.InvariantCulture, $"push {callback}");

    /// <summary>Executes the statements in one transaction, which is durable on return.</summary>
    private Task ExecuteInTransaction(CancellationToken cancellation, params ImmutableArray<Statement> statements) =>
        store.Write(statements, clock.Now(), cancellation);
}
