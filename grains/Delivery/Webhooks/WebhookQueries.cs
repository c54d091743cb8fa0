using Orleans.Concurrency;

namespace NetworkBackend.Webhooks;

[GrainType("webhook-queries"), StatelessWorker, Reentrant]
internal sealed class WebhookQueries(IReadModel readModel, TimeProvider clock) : Grain, IWebhookQueries
{
    public async Task<Outcome<ImmutableArray<WebhookView>>> List(
        Caller by,
        OrganisationId? organisation,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!Webhook.MayRead(by, organisation))
        {
            return WebhookRefusals.NotYours;
        }

        Conditions where = new(("organisation =", organisation?.Value), ("id >", after));
        var now = clock.Now();
        return await readModel.Query(
            where.ToStatement(
                $"""
                SELECT id, version, data, (SELECT h.rests FROM webhook_health h WHERE h.webhook = webhook_row.id AND webhook_row.active) AS rests
                FROM webhook_row WHERE {where} ORDER BY id LIMIT {where.AddParameter((long)limit)}
                """
            ),
            row =>
                JournalJson
                    .Read<Webhook>(row.Text("data"))
                    .ToView(new WebhookId(row.Text("id")), row.Long("version"), null) with
                {
                    PausedUntil = row.TimeOrNull("rests") is { } until && until > now ? until : null,
                },
            cancellation
        );
    }
}
