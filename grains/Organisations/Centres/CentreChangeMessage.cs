namespace NetworkBackend.Centres;

/// <summary>
/// The outbox message that says which of a centre's telephone number and address has changed, that it has closed down,
/// or who succeeds it.
/// </summary>
internal sealed record CentreChangeMessage(
    bool Telephone,
    bool Address,
    OrganisationId? Successor = null,
    bool ClosedDown = false
)
{
    /// <summary>The message for a new profile; null for none. A new centre has no opening hours yet.</summary>
    public static string? JsonForChange(CentreProfile? before, CentreProfile? after)
    {
        CentreChangeMessage message = new(
            before?.Contact?.Telephone != after?.Contact?.Telephone,
            before?.Contact?.Address != after?.Contact?.Address
        );
        return before is not null && (message.Telephone || message.Address) ? JournalJson.Write(message) : null;
    }

    /// <summary>The message for a closing; null unless the centre closes down now, or gets a new successor.</summary>
    public static string? JsonForChange(CentreClosing? before, CentreClosing? after)
    {
        var closesDown = before is null && after is not null;
        var newSuccessor = after?.Successor == before?.Successor ? null : after?.Successor;
        CentreChangeMessage message = new(Telephone: false, Address: false, newSuccessor, closesDown);
        return closesDown || newSuccessor is not null ? JournalJson.Write(message) : null;
    }
}
