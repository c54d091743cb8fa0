using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Networks;

/// <summary>The events of a network. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(NetworkCreated), "network.created")]
[JsonDerivedType(typeof(NetworkChanged), "network.changed")]
[JsonDerivedType(typeof(NetworkRedacted), "network.redacted")]
internal abstract record NetworkEvent;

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

    public Network With(NetworkEvent change) =>
        change switch
        {
            NetworkCreated created => this with { Profile = created.Profile, Founder = created.Founder },
            NetworkChanged changed => this with { Profile = changed.Profile },
            _ => this,
        };

    private Refusal? CheckLeader(Caller by, NetworkProfile profile, NetworkContext facts) =>
        Profile switch
        {
            null when by.Role != Role.Leader || profile.Kind == NetworkKind.National => NetworkRefusals.NotTheOperator,
            { } now when !facts.Coordinates || NeedsOperator(now, profile, facts.Today) =>
                NetworkRefusals.NotTheOperator,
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
