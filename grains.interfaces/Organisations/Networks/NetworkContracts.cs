using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Pictures;

namespace NetworkBackend.Networks;

/// <summary>The id of a network, e.g. <c>knutepunkt</c>.</summary>
[GenerateSerializer, Immutable, Alias("network-id"), SlugFormat("knutepunkt")]
public readonly partial record struct NetworkId(string Value);

/// <summary>The kind of network.</summary>
public enum NetworkKind
{
    /// <summary>The network of the regional centres.</summary>
    National,

    /// <summary>A network of the services and organisations of a region.</summary>
    Regional,

    /// <summary>A learning network, with a time limit and stated goals.</summary>
    Learning,
}

/// <summary>A network's profile.</summary>
/// <param name="Kind">The type.</param>
/// <param name="From">Its first day.</param>
/// <param name="To">Its last day; required for a learning network.</param>
/// <param name="Purpose">What the network is for. A change erases the earlier text.</param>
/// <param name="Contact">Whom to contact about the network. A change erases the earlier text.</param>
/// <param name="MembersPublish">
/// True if members that are not centres may own items in it. In a change, null keeps it.
/// </param>
/// <param name="Logo">Its logo. In a change, null keeps the current one and an empty id removes it.</param>
[GenerateSerializer, Immutable, Alias("network-profile")]
public sealed partial record NetworkProfile(
    NetworkKind Kind,
    [Text(200, ErasedBy.Nothing, Public = true, Searched = true)] string Name,
    [Text(1000, ErasedBy.Nothing, MaxItems = 50, Public = true, Searched = true)] ImmutableArray<string> Goals,
    DateOnly? From,
    DateOnly? To,
    [Text(2000, ErasedBy.Change, Kind = TextKind.Paragraphs, Public = true, Searched = true, KeptIfOmitted = true)]
        string? Purpose = null,
    [Text(1000, ErasedBy.Change, Kind = TextKind.Paragraphs, Public = true, KeptIfOmitted = true)]
        string? Contact = null,
    bool? MembersPublish = null,
    PictureId? Logo = null
);

/// <summary>A network, as returned to callers.</summary>
/// <param name="Version">Increases with every change.</param>
/// <param name="ClosedAt">
/// The end of its last day in Europe/Oslo, once that has passed; null while the network is open.
/// </param>
[GenerateSerializer, Immutable, Alias("network-view")]
public sealed partial record NetworkView(NetworkId Id, long Version, NetworkProfile Profile, DateTimeOffset? ClosedAt)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new("network", "/v1/networks/{id}", "network.changed", "network.created");

    /// <summary>True after its last day in Europe/Oslo.</summary>
    public bool IsClosed => ClosedAt is not null;
}

/// <summary>The state of a membership.</summary>
public enum MembershipState
{
    /// <summary>There is no membership.</summary>
    None,

    /// <summary>Invited by the network; the organisation has not responded.</summary>
    Invited,

    /// <summary>Applied for by the organisation; the network has not responded.</summary>
    Applied,

    /// <summary>Active: both sides have agreed.</summary>
    Active,

    /// <summary>Ended.</summary>
    Left,
}

/// <summary>A period in which an organisation was a member of a network.</summary>
/// <param name="Since">Its first day.</param>
/// <param name="Until">Its last day; null while it continues.</param>
[GenerateSerializer, Immutable, Alias("membership-period")]
public sealed partial record MembershipPeriod(DateOnly Since, DateOnly? Until);

/// <summary>An organisation's membership in a network.</summary>
/// <param name="Member">The organisation.</param>
/// <param name="Version">Increases with every change.</param>
/// <param name="Role"><c>coordinator</c>, <c>member</c>, <c>observer</c> or <c>supporter</c>.</param>
/// <param name="Since">The day it became active.</param>
/// <param name="Until">The day it ended.</param>
[GenerateSerializer, Immutable, Alias("membership-view")]
public sealed partial record MembershipView(
    NetworkId Network,
    OrganisationId Member,
    long Version,
    string Role,
    MembershipState State,
    DateOnly? Since,
    DateOnly? Until
)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new(
            "membership",
            "/v1/networks/{network}/members/{member}",
            "membership.agreed",
            "membership.left",
            "membership.role_changed"
        );

    /// <summary>True if it is invited, and takes part according to a coordinator.</summary>
    [Id(0)]
    public bool HasRecordedYes { get; init; }

    /// <summary>The role of those who run a network.</summary>
    public const string Coordinator = "coordinator";

    /// <summary>All roles.</summary>
    public static ImmutableArray<string> Roles { get; } = [Coordinator, "member", "observer", "supporter"];
}

/// <summary>What a coordinator says for an organisation that cannot answer its invitation.</summary>
/// <param name="TakesPart">True to record its yes, false to take that back.</param>
[GenerateSerializer, Immutable, Alias("recorded-yes")]
public sealed partial record RecordedYes(bool TakesPart);

/// <summary>The relation of an organisation to a network.</summary>
/// <param name="Exists">True if the network exists.</param>
/// <param name="IsClosed">True after its last day.</param>
/// <param name="IsMember">True if the organisation is a member now.</param>
/// <param name="MembersPublish">True if members that are not centres may own items in it.</param>
[GenerateSerializer, Immutable, Alias("network-standing")]
public sealed partial record NetworkStanding(
    NetworkId Id,
    bool Exists,
    bool IsClosed,
    bool IsMember,
    bool MembersPublish = false
)
{
    /// <summary>True if the organisation is one of its coordinators.</summary>
    [Id(0)]
    public bool Coordinates { get; init; }
}

/// <summary>A coordinator has removed its network from an item, for good.</summary>
/// <param name="Reason">Why; null if that was erased.</param>
[GenerateSerializer, Immutable, Alias("network-removal")]
public sealed partial record NetworkRemoval(
    NetworkId Network,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string? Reason
);

/// <summary>Selects memberships of a network. Null matches any.</summary>
/// <param name="Role">With this role.</param>
[GenerateSerializer, Immutable, Alias("membership-filter")]
public sealed partial record MembershipFilter(MembershipState? State, string? Role)
{
    /// <summary>Only what this caller may see; null for all.</summary>
    [Id(0)]
    public Caller? SeenBy { get; init; }
}

/// <summary>A current or former member of a network.</summary>
/// <param name="Name">Its current name.</param>
/// <param name="Kind">Its current kind; <c>centre</c> for a centre.</param>
/// <param name="Role">Its current or last role.</param>
/// <param name="Periods">Its periods of membership, oldest first.</param>
[GenerateSerializer, Immutable, Alias("participant")]
public sealed partial record Participant(
    OrganisationId Organisation,
    string Name,
    string Kind,
    string Role,
    ImmutableArray<MembershipPeriod> Periods
);

/// <summary>Statistics of a network.</summary>
/// <param name="Kinds">The number of current and former members, by kind of organisation.</param>
/// <param name="Roles">The number of current and former members, by role.</param>
/// <param name="Updates">The number of public updates, without announcements of activities.</param>
/// <param name="FirstPublished">When the first of them was published.</param>
/// <param name="LastPublished">When the last of them was published.</param>
[GenerateSerializer, Immutable, Alias("network-figures")]
public sealed partial record NetworkFigures(
    ImmutableSortedDictionary<string, long> Kinds,
    ImmutableSortedDictionary<string, long> Roles,
    long Updates,
    DateTimeOffset? FirstPublished,
    DateTimeOffset? LastPublished
);
