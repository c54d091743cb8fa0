namespace NetworkBackend.Webhooks;

/// <summary>Lists webhooks. Stateless; any key works.</summary>
[Alias("webhook-queries"), GrainKey('q', "webhooks")]
public interface IWebhookQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns webhooks by id, after a cursor: those of an organisation or, for operators without a filter, all.
    /// </summary>
    [Alias("list")]
    Task<Outcome<ImmutableArray<WebhookView>>> List(
        Caller by,
        OrganisationId? organisation,
        string? after,
        int limit,
        CancellationToken cancellation
    );
}
