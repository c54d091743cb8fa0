using NetworkBackend.Networks;

namespace NetworkBackend.Changes;

/// <summary>A change to a public resource.</summary>
/// <param name="Seq">Its position in the journal. Positions only increase, and no lower one ever appears later.</param>
/// <param name="Type">The event type, e.g. <c>update.published</c>.</param>
/// <param name="Resource">The type of resource, e.g. <c>update</c>.</param>
/// <param name="Id">The id of the resource.</param>
/// <param name="Revision">Its revision after the change.</param>
/// <param name="At">When it happened.</param>
/// <param name="Deleted">
/// True if the resource is gone: delete your copy. After <c>update.redacted</c> only one revision is gone: read the
/// update again.
/// </param>
[GenerateSerializer, Immutable, Alias("change-entry")]
public sealed partial record ChangeEntry(
    long Seq,
    string Type,
    string Resource,
    string Id,
    int Revision,
    DateTimeOffset At,
    bool Deleted
);

/// <summary>Selects changes.</summary>
/// <param name="After">Changes after this position.</param>
/// <param name="Types">Changes of these types; empty for all.</param>
/// <param name="MembersOf">
/// Changes to resources that only this network's members may see; null for public changes.
/// </param>
/// <param name="IsCoalesced">True to return only the latest change of each resource. Redactions are always returned,
/// because each concerns a single revision.</param>
/// <param name="Limit">The maximum number of changes.</param>
[GenerateSerializer, Immutable, Alias("change-selection")]
public sealed partial record ChangeSelection(
    long After,
    ImmutableArray<string> Types,
    NetworkId? MembersOf,
    bool IsCoalesced,
    int Limit
);
