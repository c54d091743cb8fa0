namespace NetworkBackend.Webhooks;

/// <summary>
/// Notifies receivers after a restore that they must copy everything again, whichever types they have chosen.
/// </summary>
internal static class WebhookResyncNotice
{
    private const string Pending = nameof(DeliveryState.Pending);

    public const string Type = "webhook.resync";

    /// <summary>A disabled webhook gets the message when it is enabled. Repeating this adds nothing.</summary>
    public static Statement QueueStatement(long epoch, DateTimeOffset now) =>
        Statement.Of(
            $"""
            INSERT INTO webhook_delivery (webhook, id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, next)
            SELECT id, {$"resync-{epoch}"}, 0, {Type}, 'webhook', id, version, {now}, FALSE, {Pending}, {now}, 0, {now}
            FROM webhook_row WHERE TRUE ON CONFLICT DO NOTHING
            """
        );
}
