using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Networks;

/// <summary>The events of a network. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(NetworkCreated), "network.created")]
[JsonDerivedType(typeof(NetworkChanged), "network.changed")]
[JsonDerivedType(typeof(NetworkRedacted), "network.redacted")]
internal abstract record NetworkEvent;

/// <param name="Profile">Its profile.</param>
/// <param name="Founder">The organisation that becomes its coordinator; null if an operator created it.</param>
internal sealed record NetworkCreated(NetworkProfile Profile, OrganisationId? Founder = null) : NetworkEvent;

internal sealed record NetworkChanged(NetworkProfile Profile) : NetworkEvent;

/// <summary>The texts of earlier profiles were erased.</summary>
internal sealed record NetworkRedacted(ImmutableArray<string> Hashes) : NetworkEvent;

/// <summary>Facts that a network needs to decide on a leader's request.</summary>
/// <param name="Today">The day in Norway.</param>
/// <param name="Coordinates">The caller leads one of its coordinators.</param>
/// <param name="IsNameTaken">Another network or an organisation has the requested name.</param>
internal readonly record struct NetworkContext(DateOnly Today, bool Coordinates, bool IsNameTaken);

/// <summary>The state of a network.</summary>
internal sealed record Network
{
    public static Network None { get; } = new();

    public NetworkProfile? Profile { get; init; }

    public OrganisationId? Founder { get; init; }

    public Decision<NetworkEvent> Put(Caller by, NetworkProfile sent, NetworkContext facts = default)
    {
        var membersPublish = sent.MembersPublish ?? Profile?.MembersPublish;
        var profile = NetworkProfileFields.All.KeepOmitted(sent, Profile) with
        {
            // Stored as earlier releases did, so that sending their profile back changes nothing.
            MembersPublish = membersPublish is true ? true : null,
            Logo = Logos.After(sent.Logo, Profile?.Logo),
        };
        return Profile switch
        {
            _ when !by.IsOperator && CheckLeader(by, profile, facts) is { } refusal => refusal,
            _ when string.IsNullOrWhiteSpace(profile.Name) => NetworkRefusals.NoName,
            _ when profile.To < profile.From => NetworkRefusals.EndsBeforeItBegins,
            _ when profile is { Kind: NetworkKind.Learning, To: null } => NetworkRefusals.NoEnd,
            _ when NetworkProfileFields.All.Check(profile, Profile) is { } tooLong => tooLong,
            null => new NetworkCreated(profile, by.IsOperator ? null : by.Organisation),
            { } now when now == profile => Decision.AlreadySo,
            _ => new NetworkChanged(profile),
        };
    }

    /// <summary>True if the network would get another name, and not just another spelling.</summary>
    public bool IsRenamedBy(NetworkProfile profile) =>
        Profile is null || NetworkNames.KeyOf(Profile.Name) != NetworkNames.KeyOf(profile.Name);

    public Network With(NetworkEvent change) => change switch
    {
        NetworkCreated it => this with { Profile = it.Profile, Founder = it.Founder },
        NetworkChanged it => this with { Profile = it.Profile },
        _ => this,
    };

    private Refusal? CheckLeader(Caller by, NetworkProfile profile, NetworkContext facts) => Profile switch
    {
        null when by.Role != Role.Leader || profile.Kind == NetworkKind.National => NetworkRefusals.NotTheOperator,
        { } now when !facts.Coordinates || NeedsOperator(now, profile, facts.Today) => NetworkRefusals.NotTheOperator,
        _ when facts.IsNameTaken && IsRenamedBy(profile) => NetworkRefusals.NameTaken,

        // A mistyped year would close the network, and its leader could not undo that.
        _ when profile.To < facts.Today => NetworkRefusals.EndsInThePast,
        _ => null,
    };

    private static bool NeedsOperator(NetworkProfile now, NetworkProfile next, DateOnly today)
    {
        var isClosed = now.To < today;
        var changesPeriod = now.From != next.From || now.To != next.To;
        return isClosed || now.Kind != next.Kind || (now.Kind == NetworkKind.National && changesPeriod);
    }
}

/// <summary>The refusals for networks. Their codes are public and never change.</summary>
internal static class NetworkRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "network.not_found", "No network has this id. `/v1/networks` lists the networks.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "network.not_operator",
        "Leaders start regional and learning networks, and leaders of coordinators change them. Ask an operator to "
        + "create the national network, to change its period or a network's `kind`, or to reopen a network.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "network.no_name", "Give the network a name.");
    public static Refusal EndsBeforeItBegins { get; } = new(RefusalKind.Invalid, "network.dates", "The last day is before the first one. Correct the dates.");
    public static Refusal NoEnd { get; } = new(RefusalKind.Invalid, "network.no_end", "A learning network needs a last day. Give it in `to`.");

    public static Refusal NameTaken { get; } = new(
        RefusalKind.Conflict, "network.name_taken", "Another network or an organisation has this name. Choose another one.");

    public static Refusal EndsInThePast { get; } = new(
        RefusalKind.Invalid, "network.ends_in_the_past", "The last day has passed. Give today or a later day in `to`.");

    public static Refusal CentresOnly { get; } = new(
        RefusalKind.Forbidden, "network.centres_only",
        "Only centres can own new items in this network. Ask its coordinator to switch `membersPublish` on.");

    public static Refusal NotOpenToOwner { get; } = new(
        RefusalKind.Forbidden, "network.not_a_member",
        "The owner is not a member of this network, or its last day has passed. Leave `network` out, or join it.");

    public static Refusal Removed { get; } = new(
        RefusalKind.Conflict, "network.removed",
        "A coordinator has removed the network from this item for good. Leave the network out.");

    public static Refusal NoSuchItem { get; } = new(
        RefusalKind.NotFound, "network.no_such_item", "The network has no published item with this id. Check both ids.");

    public static Refusal NoReason { get; } = new(
        RefusalKind.Invalid, "network.no_reason", "Tell the item's owner why, in `reason`.");
}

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

    public string Act(string id, NetworkEvent change) => change switch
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

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Network, NetworkEvent> it) => [];

    public ImmutableArray<Statement> Rows(AppliedEvent<Network, NetworkEvent> it) =>
    [
        Statement.Of($"""
            INSERT INTO network_row (id, version, profile, name_key, kind)
            VALUES ({it.Id}, {it.Version}, {JournalJson.Write(it.After.Profile!)}, {NetworkNames.KeyOf(it.After.Profile!.Name)},
              {it.After.Profile!.Kind.Word()})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, profile = excluded.profile, name_key = excluded.name_key,
              kind = excluded.kind
            """),
        .. it.Change is NetworkRedacted ? ImmutableArray<Statement>.Empty
            : [PublicChanges.Of(it.Change is NetworkCreated ? "network.created" : "network.changed", Name, it.Id, it.Version, it.At)],
        .. Logos.Rows(Name, it.Id, it.Before.Profile?.Logo, it.After.Profile?.Logo),
        .. SearchDocument.Rows($"network/n:{it.Id}", it.Id, Sheet(it.Id, it.Before), Sheet(it.Id, it.After)),
    ];

    private static SearchDocument? Sheet(string id, Network of) => of.Profile is not { } profile ? null : new()
    {
        Kind = ThingKind.Network,
        Texts = [new(null, null, profile.Name, string.Join(" · ", NetworkProfileFields.All.Searched(profile, NetworkProfileFields.Name)))],
        Networks = [new(id)],
    };
}
