using NetworkBackend.Changes;

namespace NetworkBackend.Webhooks;

/// <summary>The changes of one item, and where it stands to a webhook's selection. Pure.</summary>
/// <param name="Changes">At least one, oldest first.</param>
/// <param name="WasInSelection">Whether it was in the selection before them; null if it never has been.</param>
/// <param name="IsInSelection">Whether it is in the selection now.</param>
internal sealed record ItemChanges(ImmutableArray<ChangeEntry> Changes, bool? WasInSelection, bool IsInSelection)
{
    private ChangeEntry LastChange => Changes[^1];

    /// <summary>The changes to deliver to a webhook that has subscribed to some types, or to all with none.</summary>
    public IEnumerable<ChangeEntry> ChangesToDeliver(ImmutableArray<string> types)
    {
        bool Wants(string type) => types.IsEmpty || types.Contains(type);
        var wantedEntries = Changes.Where(it => Wants(it.Type));
        var (entering, leaving) = EventTypesForEnteringAndLeaving(LastChange.Resource);
        return (WasInSelection, IsInSelection) switch
        {
            (null, false) => [],
            (not true, true) when Wants($"{LastChange.Resource}.{entering}") => wantedEntries.DefaultIfEmpty(
                LastChange
            ),
            (_, true) => wantedEntries,

            // A centre is no item of the list. Its change says that the list has to be read again.
            (true, false) when LastChange.Resource == "centre" => wantedEntries,
            (true, false) when Wants($"{LastChange.Resource}.{leaving}") || wantedEntries.Any() => wantedEntries
                .Where(it => it.Deleted)
                .Union([LastChange with { Deleted = true }]),

            // Receivers may have kept a copy, so they still learn of withdrawals and redactions.
            _ => wantedEntries.Where(it => it.Deleted),
        };
    }

    /// <summary>
    /// Whoever asks for new items wants those that enter, whichever change brings them; likewise for those that leave.
    /// </summary>
    private static (string Entering, string Leaving) EventTypesForEnteringAndLeaving(string resource) =>
        resource switch
        {
            "update" => ("published", "withdrawn"),
            "offering" => ("published", "ended"),
            "activity" => ("confirmed", "changed"),
            "consultation" => ("submitted", "changed"),
            _ => ("changed", "changed"),
        };
}
