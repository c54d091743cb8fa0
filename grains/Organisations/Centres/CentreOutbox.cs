using Microsoft.Extensions.Logging;
using NetworkBackend.OpenDoors;

namespace NetworkBackend.Centres;

/// <summary>
/// The outbox message that says which of a centre's telephone number and address has changed, or who succeeds it.
/// </summary>
internal sealed record CentreChangeMessage(bool Telephone, bool Address, OrganisationId? Successor = null);

/// <summary>
/// Notifies a centre's opening hours of a new telephone number or address, and its joint texts of a successor. One
/// instance per activation.
/// </summary>
internal sealed partial class CentreOutbox(IGrainFactory grains, TimeProvider clock, ILogger<CentreOutbox> log)
    : IScoped
{
    private readonly OutboxDispatcher _dispatcher = new(clock);

    /// <summary>
    /// The message for a change of the profile; null for none. A new centre has no opening hours yet.
    /// </summary>
    public static string? OutboxMessageForChange(CentreProfile? before, CentreProfile? after)
    {
        CentreChangeMessage message = new(
            before?.Contact?.Telephone != after?.Contact?.Telephone,
            before?.Contact?.Address != after?.Contact?.Address
        );
        return before is not null && (message.Telephone || message.Address) ? JournalJson.Write(message) : null;
    }

    /// <summary>The message for a closing; null if it names no new successor.</summary>
    public static string? OutboxMessageForChange(CentreClosing? before, CentreClosing? after) =>
        after?.Successor is { } successor && successor != before?.Successor
            ? JournalJson.Write(new CentreChangeMessage(Telephone: false, Address: false, successor))
            : null;

    /// <summary>
    /// Dispatches messages and waits up to two seconds. <see cref="OutboxSweeperGrain"/> delivers the rest. Never
    /// throws.
    /// </summary>
    public Task DispatchAndWaitBriefly(
        OrganisationId id,
        IJournal<Centre, CentreEvent> journal,
        CancellationToken cancellation
    )
    {
        if (journal.UndeliveredMessages.IsEmpty)
        {
            return Task.CompletedTask;
        }

        return _dispatcher.DispatchAndWaitBriefly(
            journal,
            (version, message) => DeliverMessage(id, version, message),
            e => DeliveryFailed(e, id),
            cancellation
        );
    }

    /// <summary>
    /// Delivers all undelivered messages in the database, whichever activation recorded them. Returns true if none is
    /// left.
    /// </summary>
    public Task<bool> DispatchAll(
        OrganisationId id,
        IJournal<Centre, CentreEvent> journal,
        CancellationToken cancellation
    ) =>
        _dispatcher.DispatchAll(
            journal,
            (version, message) => DeliverMessage(id, version, message),
            e => DeliveryFailed(e, id),
            cancellation
        );

    private Task DeliverMessage(OrganisationId id, long version, string message)
    {
        var changed = JournalJson.Read<CentreChangeMessage>(message);
        return changed.Successor is { } successor
            ? TransferLedConsultationsToSuccessor(id, successor)
            : grains
                .Hours(id)
                .FollowContact(new ContactChanged(version, changed.Telephone, changed.Address), CancellationToken.None);
    }

    private async Task TransferLedConsultationsToSuccessor(OrganisationId closed, OrganisationId successor)
    {
        foreach (var consultation in await grains.ConsultationQueries.Unsubmitted(closed, CancellationToken.None))
        {
            await grains.Consultation(consultation).InheritLead(closed, successor, CancellationToken.None);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The new contact details or the successor of {Centre} were not passed on; the next sweep tries again"
    )]
    private partial void DeliveryFailed(Exception error, OrganisationId centre);
}
