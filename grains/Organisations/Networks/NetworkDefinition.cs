using System.Collections.Immutable;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Networks;

/// <summary>Tells the journal how to store the events of a network, and how the audit log describes them.</summary>
internal sealed class NetworkDefinition : IAggregateDefinition<Network, NetworkEvent>
{
    public string Name => "network";

    public char Prefix => 'n';

    public Network Empty => Network.None;

    public ImmutableArray<string> Tables { get; } = ["network_row", "change", PictureUses.Table, SearchDocument.Table];

    public ImmutableArray<string> Writing { get; } = ["network.created", "network.changed"];

    public EventTexts Texts { get; } = EventTexts.At([.. NetworkProfileFields.All.ErasablePaths("profile")]);

    public int SnapshotForm => 1;

    public bool HasOutbox => true;

    /// <summary>The message is empty, because <see cref="FounderOutbox"/> reads the founder from the state.</summary>
    public string? MessageFor(Network before, Network after) => before.Founder == after.Founder ? null : "{}";

    public Network With(Network state, NetworkEvent change) => state.With(change);

    public string AuditSentence(string id, NetworkEvent change) =>
        change switch
        {
            NetworkCreated => $"created the network {id}",
            NetworkChanged => $"changed the profile of the network {id}",
            NetworkRedacted => $"erased the texts of earlier profiles of the network {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>Repeats an erasure after a restore. Erased texts are read as empty, so the profile is recorded again without them.</summary>
    public IEnumerable<NetworkEvent> ErasedAgain(RepeatedErasure<Network, NetworkEvent> erased) =>
        [
            new NetworkRedacted(erased.Hashes),
            new NetworkChanged(NetworkProfileFields.All.KeepOmitted(erased.Now.Profile!, stored: null)),
        ];

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Network, NetworkEvent> applied) => [];

    public ImmutableArray<Statement> Rows(AppliedEvent<Network, NetworkEvent> applied) => [.. NetworkRows.Of(applied)];
}
