using System.Collections.Immutable;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Networks;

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

    /// <summary>The erased texts read as empty ones, so the profile is recorded anew without them.</summary>
    public IEnumerable<NetworkEvent> ErasedAgain(RepeatedErasure<Network, NetworkEvent> erased) =>
        [
            new NetworkRedacted(erased.Hashes),
            new NetworkChanged(NetworkProfileFields.All.KeepOmitted(erased.Now.Profile!, stored: null)),
        ];

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Network, NetworkEvent> applied) => [];

    public ImmutableArray<Statement> Rows(AppliedEvent<Network, NetworkEvent> applied) =>
        [
            Statement.Of(
                $"""
                INSERT INTO network_row (id, version, profile, name_key, kind)
                VALUES ({applied.Id}, {applied.Version}, {JournalJson.Write(applied.After.Profile!)}, {NetworkNames.KeyOf(
                    applied.After.Profile!.Name
                )},
                  {applied.After.Profile!.Kind.Word()})
                ON CONFLICT (id) DO UPDATE SET version = excluded.version, profile = excluded.profile, name_key = excluded.name_key,
                  kind = excluded.kind
                """
            ),
            .. applied.Change is NetworkRedacted
                ? ImmutableArray<Statement>.Empty
                :
                [
                    PublicChanges.Of(
                        applied.Change is NetworkCreated ? "network.created" : "network.changed",
                        Name,
                        applied.Id,
                        applied.Version,
                        applied.At
                    ),
                ],
            .. Logos.Rows(Name, applied.Id, applied.Before.Profile?.Logo, applied.After.Profile?.Logo),
            .. SearchDocument.Rows(
                $"network/n:{applied.Id}",
                applied.Id,
                SearchDocumentOf(applied.Id, applied.Before),
                SearchDocumentOf(applied.Id, applied.After)
            ),
        ];

    private static SearchDocument? SearchDocumentOf(string id, Network of) =>
        of.Profile is not { } profile
            ? null
            : new()
            {
                Kind = ThingKind.Network,
                Texts =
                [
                    new(
                        Language: null,
                        Hash: null,
                        profile.Name,
                        string.Join(" · ", NetworkProfileFields.All.Searched(profile, NetworkProfileFields.Name))
                    ),
                ],
                Networks = [new(id)],
            };
}
