using Microsoft.Extensions.Logging;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Centres;

/// <summary>The outbox message that says which of a centre's telephone number and address has changed.</summary>
internal sealed record TellHours(bool Telephone, bool Address);

/// <summary>Tells a centre's opening hours, which show its telephone number and address, that one has changed. One instance per activation.</summary>
internal sealed partial class ContactOutbox(IGrainFactory grains, TimeProvider clock, ILogger<ContactOutbox> log) : IScoped
{
    private readonly OutboxDispatcher _dispatcher = new(clock);

    /// <summary>The message for a change of the profile; null for none. A new centre has no opening hours yet.</summary>
    public static string? MessageFor(CentreProfile? before, CentreProfile? after)
    {
        TellHours message = new(before?.Contact?.Telephone != after?.Contact?.Telephone, before?.Contact?.Address != after?.Contact?.Address);
        return before is not null && (message.Telephone || message.Address) ? JournalJson.Write(message) : null;
    }

    /// <summary>Dispatches messages and waits up to two seconds. <see cref="OutboxSweeperGrain"/> delivers the rest. Never throws.</summary>
    public Task DispatchSoon(OrganisationId id, IJournal<Centre, CentreEvent> journal, CancellationToken cancellation) =>
        journal.Outbox.IsEmpty ? Task.CompletedTask
            : _dispatcher.DispatchSoon(journal, (version, message) => Tell(id, version, message), e => DeliveryFailed(e, id), cancellation);

    /// <summary>Delivers all undelivered messages in the database, whichever activation recorded them. Returns true if none is left.</summary>
    public Task<bool> DispatchAll(OrganisationId id, IJournal<Centre, CentreEvent> journal, CancellationToken cancellation) =>
        _dispatcher.DispatchAll(journal, (version, message) => Tell(id, version, message), e => DeliveryFailed(e, id), cancellation);

    private Task Tell(OrganisationId id, long version, string message)
    {
        var changed = JournalJson.Read<TellHours>(message);
        return grains.Hours(id).FollowContact(new(version, changed.Telephone, changed.Address), CancellationToken.None);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The opening hours of {Centre} were not told of its new contact details; the next sweep tries again")]
    private partial void DeliveryFailed(Exception error, OrganisationId centre);
}
