namespace NetworkBackend.Webhooks;

/// <summary>
/// Maps a webhook's events to read-model rows: the webhook, its subscribed types, and the notifications to the
/// organisation's staff.
/// </summary>
internal sealed class WebhookDefinition : IAggregateDefinition<Webhook, WebhookEvent>
{
    /// <summary>Subscribes to all types, including future ones.</summary>
    public const string AllTypes = "*";

    public string GrainTypeName => "webhook";

    public char KeyPrefix => 'w';

    public Webhook InitialState => Webhook.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["webhook_row", "webhook_type", "webhook_notice"];

    public int SnapshotFormatVersion => 2;

    public Webhook With(Webhook state, WebhookEvent change) => state.With(change);

    public string AuditSentence(string id, WebhookEvent change) =>
        change switch
        {
            WebhookRegistered { Organisation: { } organisation } => $"registered the webhook {id} for {organisation}",
            WebhookRegistered => $"registered the webhook {id}",
            WebhookChanged => $"changed the URL, the event types or the selection of the webhook {id}",
            WebhookRotated => $"rotated the secret of the webhook {id}",
            WebhookDisabled { Code: null } => $"disabled the webhook {id}",
            WebhookDisabled disabled => $"disabled the webhook {id} ({disabled.Code})",
            WebhookEnabled => $"enabled the webhook {id}",
            WebhookRemoved => $"removed the webhook {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Webhook, WebhookEvent> applied) =>
        applied.After.Organisation is { } organisation ? [organisation] : [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Webhook, WebhookEvent> applied)
    {
        if (applied.Change is WebhookRemoved)
        {
            return
            [
                Statement.Of($"DELETE FROM webhook_row WHERE id = {applied.Id}"),
                Statement.Of($"DELETE FROM webhook_type WHERE webhook = {applied.Id}"),
            ];
        }

        return [.. WebhookRowStatements(applied), .. SubscribedTypeStatements(applied), .. NoticeStatements(applied)];
    }

    /// <summary>A webhook receives the changes after its registration, or after it was enabled again.</summary>
    private static ImmutableArray<Statement> WebhookRowStatements(AppliedEvent<Webhook, WebhookEvent> applied)
    {
        var data = JournalJson.Write(applied.After);
        if (applied.Change is WebhookRegistered or WebhookEnabled)
        {
            return
            [
                Statement.Of(
                    $"""
                    INSERT INTO webhook_row (id, version, organisation, active, since, data)
                    VALUES ({applied.Id}, {applied.Version}, {applied.After.Organisation?.Value}, {true}, {EventPosition.OfThisEvent}, {data})
                    ON CONFLICT (id) DO UPDATE SET version = excluded.version, active = excluded.active, since = excluded.since, data = excluded.data
                    """
                ),
            ];
        }

        return
        [
            Statement.Of(
                $"UPDATE webhook_row SET version = {applied.Version}, active = {applied.After.IsActive}, data = {data} WHERE id = {applied.Id}"
            ),
        ];
    }

    private static IEnumerable<Statement> SubscribedTypeStatements(AppliedEvent<Webhook, WebhookEvent> applied)
    {
        if (applied.Change is not (WebhookRegistered or WebhookChanged))
        {
            return [];
        }

        var settings = applied.After.Settings!;
        var types = settings.Types.IsEmpty ? [AllTypes] : settings.Types;
        return
        [
            Statement.Of($"UPDATE webhook_row SET selection = {settings.Selection} WHERE id = {applied.Id}"),
            Statement.Of($"DELETE FROM webhook_type WHERE webhook = {applied.Id}"),
            .. types.Select(type =>
                Statement.Of($"INSERT INTO webhook_type (type, webhook) VALUES ({type}, {applied.Id})")
            ),
        ];
    }

    private static IEnumerable<Statement> NoticeStatements(AppliedEvent<Webhook, WebhookEvent> applied)
    {
        if (applied is not { Change: WebhookDisabled { Code: not null }, After.Organisation: { } organisation })
        {
            return [];
        }

        return
        [
            Statement.Of(
                $"""
                INSERT INTO webhook_notice (organisation, seq, type, webhook, at) VALUES ({organisation.Value}, {EventPosition.OfThisEvent}, {"webhook.disabled"}, {applied.Id}, {applied.At})
                """
            ),
        ];
    }
}
