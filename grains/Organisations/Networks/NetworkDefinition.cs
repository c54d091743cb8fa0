using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Networks;

/// <summary>Tells the journal how to store the events of a network, and how the audit log describes them.</summary>
internal sealed class NetworkDefinition : IAggregateDefinition<Network, NetworkEvent>
{
    public string GrainTypeName => "network";

    public char KeyPrefix => 'n';

    public Network InitialState => Network.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    ["network_row", "change", PictureUses.Table, SearchDocument.Table];

    public ImmutableArray<string> EditEventTypes { get; } = ["network.created", "network.changed"];

    public EventTexts TextLocations { get; } =
        EventTexts.FromJsonPaths([.. NetworkProfileFields.All.ErasablePaths("profile")]);

    public IErasurePlanner<Network, NetworkEvent> ErasureOfEarlierVersions { get; } =
        new ProfileErasure<Network, NetworkEvent>
        {
            ReplacesProfile = it => it is NetworkCreated or NetworkChanged,
            Redaction = (hashes, _) => new NetworkRedacted(hashes),
            Pictures = it => [it.Profile?.Logo],
            ErasesPictures = it => !it.Events.IsEmpty,
        };

    public int SnapshotFormatVersion => 2;

    public bool HasOutbox => true;

    /// <summary>The message is empty, because <see cref="NetworkGrain"/> reads the founder from the state.</summary>
    public string? OutboxMessageFor(Network before, Network after) => before.Founder == after.Founder ? null : "{}";

    public Network With(Network state, NetworkEvent change) => state.With(change);

    public string AuditSentence(string id, NetworkEvent change) =>
        change switch
        {
            NetworkCreated => $"created the network {id}",
            NetworkChanged => $"changed the profile of the network {id}",
            NetworkRedacted => $"erased the texts of earlier profiles of the network {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>
    /// Repeats an erasure after a restore. Erased texts are read as empty, so the profile is recorded again without
    /// them.
    /// </summary>
    public IEnumerable<NetworkEvent> RepeatedErasureEvents(RepeatedErasure<Network, NetworkEvent> erased) =>
        [
            new NetworkRedacted(erased.ErasedTextHashes),
            new NetworkChanged(NetworkProfileFields.All.KeepOmitted(erased.CurrentState.Profile!, stored: null)),
        ];

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Network, NetworkEvent> applied) => [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Network, NetworkEvent> applied) =>
        [.. NetworkRows.StatementsFor(applied)];
}
