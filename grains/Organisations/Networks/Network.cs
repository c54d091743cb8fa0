using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Networks;

/// <summary>The events of a network. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(NetworkCreated), "network.created")]
[JsonDerivedType(typeof(NetworkChanged), "network.changed")]
internal abstract record NetworkEvent;

internal sealed record NetworkCreated(NetworkProfile Profile) : NetworkEvent;

internal sealed record NetworkChanged(NetworkProfile Profile) : NetworkEvent;

/// <summary>The state of a network.</summary>
internal sealed record Network
{
    public static Network None { get; } = new();

    public NetworkProfile? Profile { get; init; }

    public Decision<NetworkEvent> Put(Caller by, NetworkProfile profile) => Profile switch
    {
        _ when !by.IsOperator => NetworkRefusals.NotTheOperator,
        _ when string.IsNullOrWhiteSpace(profile.Name) => NetworkRefusals.NoName,
        _ when profile is { From: { } from, To: { } to } && to < from => NetworkRefusals.EndsBeforeItBegins,
        _ when profile is { Kind: NetworkKind.Learning, To: null } => NetworkRefusals.NoEnd,
        null => new NetworkCreated(profile),
        { } now when now == profile => Decision.AlreadySo,
        _ => new NetworkChanged(profile),
    };

    public Network With(NetworkEvent change) => change switch
    {
        NetworkCreated it => this with { Profile = it.Profile },
        NetworkChanged it => this with { Profile = it.Profile },
        _ => this,
    };
}

/// <summary>The refusals for networks. Their codes are public and never change.</summary>
internal static class NetworkRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "network.not_found", "No network has this id. `/v1/networks` lists the networks. Operators create new ones.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "network.not_operator", "Only operators can create networks and change their profiles. Ask one.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "network.no_name", "Give the network a name.");
    public static Refusal EndsBeforeItBegins { get; } = new(RefusalKind.Invalid, "network.dates", "The last day is before the first one. Correct the dates.");
    public static Refusal NoEnd { get; } = new(RefusalKind.Invalid, "network.no_end", "A learning network needs a last day. Give it in `to`.");
}

internal sealed class NetworkDefinition : IAggregateDefinition<Network, NetworkEvent>
{
    public string Name => "network";

    public char Prefix => 'n';

    public Network Empty => Network.None;

    public ImmutableArray<string> Tables { get; } = ["network_row", "change", SearchDocument.Table];

    public int SnapshotForm => 1;

    public Network With(Network state, NetworkEvent change) => state.With(change);

    public string Act(string id, NetworkEvent change) => change switch
    {
        NetworkCreated => $"created the network {id}",
        NetworkChanged => $"changed the profile of the network {id}",
        _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
    };

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Network, NetworkEvent> it) => [];

    public ImmutableArray<Statement> Rows(AppliedEvent<Network, NetworkEvent> it) =>
    [
        Statement.Of($"""
            INSERT INTO network_row (id, version, profile) VALUES ({it.Id}, {it.Version}, {JournalJson.Write(it.After.Profile!)})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, profile = excluded.profile
            """),
        PublicChanges.Of(it.Change is NetworkCreated ? "network.created" : "network.changed", "network", it.Id, it.Version, it.At),
        .. SearchDocument.Rows($"network/n:{it.Id}", it.Id, Sheet(it.Id, it.Before), Sheet(it.Id, it.After)),
    ];

    private static SearchDocument? Sheet(string id, Network of) => of.Profile is not { } profile ? null : new()
    {
        Kind = ThingKind.Network,
        Texts = [new(null, null, profile.Name, string.Join(" · ", NetworkProfileFields.All.Searched(profile, NetworkProfileFields.Name)))],
        Networks = [new(id)],
    };
}
