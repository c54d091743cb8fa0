using NetworkBackend.Changes;
using NetworkBackend.Selections;
using NetworkBackend.Selections.News;
using NetworkBackend.Updates;

namespace NetworkBackend.Webhooks;

/// <summary>
/// Creates the deliveries of webhooks with a selection. It notes which items each has, to tell when one leaves.
/// It only returns statements, so that they are written in one
/// transaction with the caller's position.
/// </summary>
/// <remarks>
/// <para>A partner often wants webhooks only for the items of one filtered feed. A webhook's filter is therefore given
/// as the URL of a public feed or list. To decide whether a changed item matches, the server runs the same query that
/// serves that URL. The server remembers which items have matched, and when one of them stops matching, it sends a
/// delivery with <c>deleted: true</c>.</para>
/// <para>Each filtered webhook costs a few queries for each batch of changes, so the design suits hundreds of such
/// webhooks.</para>
/// <para>Rejected alternative: Storing each item's labels, such as tags, in the change log, and filtering by them.
/// Labels would not cover a filter by search words, or items that start or stop matching because their centre
/// moves.</para>
/// <para>Rejected alternative: A filter on the current state alone. A withdrawn item matches no filter, so the receiver
/// would never learn of the withdrawal.</para>
/// </remarks>
internal sealed class SelectedDeliveries(
    IReadModel readModel,
    SelectedResources resources,
    NewsSelector news,
    TimeProvider clock
) : ISingleton
{
    private const string Pending = nameof(DeliveryState.Pending);

    /// <summary>
    /// Notes the items that a selection begins with, which its receiver can have read from the list. Null changes
    /// nothing.
    /// </summary>
    public async Task<ImmutableArray<Statement>> TrackInitialItemsStatements(
        WebhookId webhook,
        string? address,
        CancellationToken cancellation
    )
    {
        var items =
            address is not null && SelectedList.Read(address).List is { } list
                ? await resources.ListResources(list, cancellation)
                : [];
        return [.. items.Select(it => TrackItemStatement(webhook, it, isInside: true))];
    }

    public static Statement DeleteItemsStatement(WebhookId webhook) =>
        Statement.Of($"DELETE FROM webhook_item WHERE webhook = {webhook.Value}");

    /// <summary>
    /// The deliveries of the changes between two positions, for all active webhooks with a selection.
    /// </summary>
    public async Task<List<Statement>> FanOutStatements(
        long after,
        long until,
        string prefix,
        CancellationToken cancellation
    )
    {
        var webhooks = await readModel.Query(
            $"SELECT id, since, data FROM webhook_row WHERE selection IS NOT NULL AND active = {true}",
            WebhookWithSelection.Of,
            cancellation
        );
        var changes = webhooks.IsEmpty ? [] : await ReadChanges(after, until, cancellation);
        List<Statement> statements = [];
        foreach (var webhook in webhooks)
        {
            foreach (
                var item in await ChangesOfSelectedItems(
                    webhook,
                    changes.Where(it => it.Seq > webhook.SincePosition),
                    cancellation
                )
            )
            {
                statements.Add(
                    TrackItemStatement(webhook.Id, (item.Changes[0].Resource, item.Changes[0].Id), item.IsInSelection)
                );
                statements.AddRange(
                    item.ChangesToDeliver(webhook.State.Settings!.Types)
                        .Select(it => InsertDeliveryStatement(webhook.Id, prefix, it, isReplay: false))
                );
            }
        }

        return statements;
    }

    /// <summary>The same again for one webhook, by what is in its selection now; null if it has none.</summary>
    public async Task<List<Statement>?> ReplayStatements(
        WebhookId id,
        long after,
        long until,
        string prefix,
        CancellationToken cancellation
    )
    {
        var selections = await readModel.Query(
            $"SELECT id, since, data FROM webhook_row WHERE id = {id.Value} AND selection IS NOT NULL",
            WebhookWithSelection.Of,
            cancellation
        );
        if (selections is not [var webhook])
        {
            return null;
        }

        // Nobody knows what the receiver still has, so each item enters or leaves once more.
        var items = await ChangesOfSelectedItems(webhook, await ReadChanges(after, until, cancellation), cancellation);
        return
        [
            .. items
                .SelectMany(it =>
                    (it with { WasInSelection = !it.IsInSelection }).ChangesToDeliver(webhook.State.Settings!.Types)
                )
                .Select(it => InsertDeliveryStatement(id, prefix, it, isReplay: true)),
        ];
    }

    /// <summary>The changed items that are or have been in the selection.</summary>
    private async Task<IEnumerable<ItemChanges>> ChangesOfSelectedItems(
        WebhookWithSelection webhook,
        IEnumerable<ChangeEntry> changes,
        CancellationToken cancellation
    )
    {
        var selected = SelectedList.Read(webhook.State.Settings!.Selection!).List;
        var items = changes
            .Where(it => selected is not null && SelectedResources.IsAffectedByResource(selected, it.Resource))
            .ToLookup(it => (it.Resource, it.Id));
        if (selected is null || items.Count == 0)
        {
            return [];
        }

        var before = await ReadInSelectionFlags(webhook.Id, items.Select(it => it.Key.Id), cancellation);
        var current = await resources.ListResources(selected, cancellation);
        if (selected.List.Feed is { } feed)
        {
            // The index of news knows what the selection had before anything was noted.
            var updates = items.Where(it => it.Key.Resource == "update").Select(it => new UpdateId(it.Key.Id));
            var (inside, left) = await (
                await news.PrepareQuery(feed, selected.Selection, cancellation)
            ).SplitBySelectionMembership(updates, cancellation);
            current.UnionWith(inside.Select(it => ("update", it.Item.Id.Value)));
            var earlier = inside
                .Where(it => it.At < webhook.State.Registered && selected.Selection.Words is null)
                .Select(it => it.Item);
            foreach (var update in earlier.Concat(left))
            {
                before.TryAdd(("update", update.Id.Value), true);
            }
        }

        return items
            .Select(it => new ItemChanges([.. it], before.GetValueOrDefault(it.Key), current.Contains(it.Key)))
            .Where(it => it.IsInSelection || it.WasInSelection is not null);
    }

    private async Task<Dictionary<(string, string), bool?>> ReadInSelectionFlags(
        WebhookId webhook,
        IEnumerable<string> ids,
        CancellationToken cancellation
    )
    {
        var items = await readModel.Query(
            Statements.WithInList(
                "SELECT resource, id, inside FROM webhook_item WHERE webhook = @p0 AND id IN",
                ids,
                webhook.Value
            ),
            row => KeyValuePair.Create((row.Text("resource"), row.Text("id")), (bool?)row.Bool("inside")),
            cancellation
        );
        return items.ToDictionary();
    }

    private async Task<ImmutableArray<ChangeEntry>> ReadChanges(long after, long until, CancellationToken cancellation)
    {
        ChangeSelection next = new(after, Types: [], MembersOf: null, IsCoalesced: false, DeliveryFanout.ChangesAtOnce);
        return (await ChangeSequence.ReadChanges(readModel, next, cancellation)).RemoveAll(it => it.Seq > until);
    }

    private static Statement TrackItemStatement(WebhookId webhook, (string Resource, string Id) item, bool isInside) =>
        Statement.Of(
            $"""
            INSERT INTO webhook_item (webhook, resource, id, inside) SELECT id, {item.Resource}, {item.Id}, {isInside} FROM webhook_row WHERE id = {webhook.Value}
            ON CONFLICT (webhook, id, resource) DO UPDATE SET inside = excluded.inside
            """
        );

    private Statement InsertDeliveryStatement(WebhookId webhook, string prefix, ChangeEntry change, bool isReplay) =>
        Statement.Of(
            $"""
            INSERT INTO webhook_delivery (webhook, id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, next)
            SELECT {webhook.Value}, {prefix} || c.seq, c.seq, c.type, c.resource, c.id, c.revision, c.at, {change.Deleted}, {Pending}, {clock.Now()}, 0, {clock.Now()}
            FROM change c WHERE c.seq = {change.Seq}
            ON CONFLICT (webhook, id) DO UPDATE SET state = excluded.state, attempts = 0, next = excluded.next, deleted = excluded.deleted WHERE {isReplay}
            """
        );

    /// <summary>A webhook, and the position after which it gets changes.</summary>
    private sealed record WebhookWithSelection(WebhookId Id, long SincePosition, Webhook State)
    {
        public static WebhookWithSelection Of(IRow row) =>
            new(new WebhookId(row.Text("id")), row.Long("since"), JournalJson.Read<Webhook>(row.Text("data")));
    }
}
