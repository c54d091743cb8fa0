using NetworkBackend.Webhooks;

namespace NetworkBackend.Activities;

/// <summary>Turns changes of registrations into deliveries, for the organisations that may know of them.</summary>
internal sealed class RegistrationWebhooks(
    RegistrationChanges queue,
    Registrants registrants,
    IEventStore store,
    TimeProvider clock
) : ISingleton
{
    private const string Type = "registration.changed";
    private const string Pending = nameof(DeliveryState.Pending);

    /// <summary>A change leaves the queue in the transaction that creates its deliveries.</summary>
    public async Task CreateDeliveries(
        ActivityId id,
        IJournal<Activity, ActivityEvent> journal,
        CancellationToken cancellation
    )
    {
        var changes = await queue.ReadOldest(id, cancellation);
        if (changes.IsEmpty)
        {
            return;
        }

        // The receiver must find the change when it asks for the registration.
        await journal.WaitForCommitsInFlight(cancellation);
        var people = await registrants.Find([.. changes.Select(it => it.Registration)], cancellation);
        RegistrationReaders? pastReaders = null;
        List<Statement> statements = [];
        foreach (var change in changes)
        {
            IEnumerable<OrganisationId> recipients = [];
            if (change.IsErasure)
            {
                pastReaders ??= await RegistrationReaders.FromHistory(journal.ReadHistory(cancellation));
                recipients = pastReaders.ListFor(change.Registration);
            }
            else if (people.TryGetValue(change.Registration, out var registrant))
            {
                recipients = CurrentReadersOf(registrant, journal.LastCommit.State);
            }

            statements.AddRange(recipients.Select(it => DeliveryStatement(id, change, it)));
            statements.Add(RegistrationChanges.DeleteStatement(id, change));
        }

        await store.TryWrite([.. statements], clock.Now(), cancellation);
    }

    /// <summary>Those whose list has the registration. A seatless repeat is in no organiser's.</summary>
    private IEnumerable<OrganisationId> CurrentReadersOf(Registrant registrant, Activity activity)
    {
        var isListed = activity.Seats.FindRegistration(registrant.Registration)?.RepeatOf is null;
        var senders = RegistrationReaders.CoOrganisingPartnersOf(activity).Where(HasSent);
        return isListed ? activity.OwnerAndAcceptedCentres.Union(senders) : senders;

        bool HasSent(OrganisationId partner)
        {
            Caller editor = new(Person: null, partner, Role.Editor, Scopes: [], Key: null);
            return registrants.Pseudonyms.IsSentByCaller(editor, registrant);
        }
    }

    private Statement DeliveryStatement(ActivityId activity, RegistrationChange change, OrganisationId recipient)
    {
        // Not made from the position, which two corrections in a row have in common.
        var messageId = $"chg-{Guid.CreateVersion7():N}";
        var resourceId = $"{activity}/{change.Registration}";
        var now = clock.Now();
        return Statement.Of(
            $"""
            INSERT INTO webhook_delivery (webhook, id, seq, type, resource, resource_id, revision, at, deleted, state, created, attempts, next)
            SELECT w.id, {messageId}, {change.Seq}, {Type}, 'registration', {resourceId}, 0, {now}, {change.IsErasure}, {Pending}, {now}, 0, {now}
            FROM webhook_row w JOIN webhook_type t ON t.webhook = w.id AND t.type IN ({Type}, {WebhookDefinition.AllTypes})
            WHERE w.organisation = {recipient.Value} AND w.active = {true} AND w.since <= {change.Seq}
            ON CONFLICT DO NOTHING
            """
        );
    }
}
