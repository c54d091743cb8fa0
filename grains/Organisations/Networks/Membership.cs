using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Networks;

/// <summary>The events of a membership. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(MemberInvited), "membership.invited")]
[JsonDerivedType(typeof(MemberApplied), "membership.applied")]
[JsonDerivedType(typeof(MembershipAgreed), "membership.agreed")]
[JsonDerivedType(typeof(MemberLeft), "membership.left")]
[JsonDerivedType(typeof(MembershipRoleChanged), "membership.role_changed")]
internal abstract record MembershipEvent;

internal sealed record MemberInvited(string Role) : MembershipEvent;

internal sealed record MemberApplied(string Role) : MembershipEvent;

internal sealed record MembershipAgreed(DateOnly Since) : MembershipEvent;

internal sealed record MemberLeft(DateOnly Until) : MembershipEvent;

internal sealed record MembershipRoleChanged(string Role) : MembershipEvent;

/// <summary>Facts that a membership needs for a decision: the state of the network and the organisation, and the caller's permissions.</summary>
/// <param name="IsClosed">The network's last day has passed.</param>
/// <param name="ForNetwork">The caller may act for the network: a leader of one of its coordinators, or an operator.</param>
/// <param name="ForMember">The caller may act for the organisation.</param>
/// <param name="IsOperator">The caller is an operator, who may import past memberships.</param>
internal sealed record MembershipContext(
    bool NetworkExists,
    bool IsClosed,
    bool OrganisationExists,
    bool ForNetwork,
    bool ForMember,
    bool IsOperator
);

/// <summary>The membership of one organisation in one network.</summary>
internal sealed record Membership
{
    public static Membership None { get; } = new();

    public static ImmutableArray<string> Roles => MembershipView.Roles;

    public MembershipState State { get; init; }
    public string Role { get; init; } = "member";
    public DateOnly? Since { get; init; }
    public DateOnly? Until { get; init; }

    /// <summary>The periods of active membership, oldest first. A current period has no end.</summary>
    public ImmutableArray<MembershipPeriod> Periods { get; init; } = [];

    /// <summary>The role of the current membership, or of the last one; null if there never was one.</summary>
    public string? TookPartAs { get; init; }

    public Decision<MembershipEvent> Invite(MembershipContext facts, string role) =>
        State switch
        {
            _ when Unknown(facts) is { } refusal => refusal,
            _ when !facts.ForNetwork => MembershipRefusals.NotForTheNetwork,
            _ when !Roles.Contains(role) => MembershipRefusals.UnknownRole,
            _ when facts.IsClosed && !facts.IsOperator => MembershipRefusals.Closed,
            MembershipState.Invited when Role == role => Decision.AlreadySo,
            MembershipState.Active => MembershipRefusals.IsMember,
            MembershipState.Applied => MembershipRefusals.HasApplied,
            _ => new MemberInvited(role),
        };

    public Decision<MembershipEvent> Apply(MembershipContext facts, string role) =>
        State switch
        {
            _ when Unknown(facts) is { } refusal => refusal,
            _ when !facts.ForMember => MembershipRefusals.NotForTheMember,
            _ when !Roles.Contains(role) => MembershipRefusals.UnknownRole,
            _ when facts.IsClosed => MembershipRefusals.Closed,
            MembershipState.Applied when Role == role => Decision.AlreadySo,
            MembershipState.Active => MembershipRefusals.IsMember,
            MembershipState.Invited => MembershipRefusals.IsInvited,
            _ => new MemberApplied(role),
        };

    public Decision<MembershipEvent> Accept(MembershipContext facts, DateOnly? since, DateOnly today) =>
        State switch
        {
            _ when Unknown(facts) is { } refusal => refusal,
            _ when since is not null && !facts.IsOperator => MembershipRefusals.SinceNotAllowed,
            _ when since > today => MembershipRefusals.SinceInTheFuture,
            MembershipState.Active when facts.ForMember || facts.ForNetwork => Decision.AlreadySo,
            MembershipState.Invited when !facts.ForMember => MembershipRefusals.NotForTheMember,
            MembershipState.Applied when !facts.ForNetwork => MembershipRefusals.NotForTheNetwork,
            MembershipState.Invited or MembershipState.Applied when facts.IsClosed && !facts.IsOperator =>
                MembershipRefusals.Closed,
            MembershipState.Invited or MembershipState.Applied when Overlaps(since) => MembershipRefusals.SinceOverlaps,
            MembershipState.Invited or MembershipState.Applied => new MembershipAgreed(
                facts.IsOperator ? since ?? today : today
            ),
            _ => MembershipRefusals.NothingToAccept,
        };

    /// <summary>
    /// Sets the organisation's role for the network. The network decides the role, even if the application named another one. The membership itself needs the
    /// consent of both sides, except when an operator imports an existing one.
    /// </summary>
    public Decision<MembershipEvent> Sync(MembershipContext facts, string role, DateOnly? since, DateOnly today) =>
        State switch
        {
            _ when Unknown(facts) is { } refusal => refusal,
            _ when !facts.ForNetwork => MembershipRefusals.NotForTheNetwork,
            _ when !Roles.Contains(role) => MembershipRefusals.UnknownRole,
            _ when since is not null && !facts.IsOperator => MembershipRefusals.SinceNotAllowed,
            _ when since > today => MembershipRefusals.SinceInTheFuture,
            _ when facts.IsClosed && !facts.IsOperator => MembershipRefusals.Closed,
            MembershipState.Active when Role == role => Decision.AlreadySo,
            MembershipState.Active => new MembershipRoleChanged(role),
            MembershipState.Invited when !facts.IsOperator && Role == role => Decision.AlreadySo,
            MembershipState.None or MembershipState.Left or MembershipState.Invited when !facts.IsOperator =>
                new MemberInvited(role),
            _ when Overlaps(since) => MembershipRefusals.SinceOverlaps,
            MembershipState.None or MembershipState.Left => ImmutableArray.Create<MembershipEvent>(
                new MemberInvited(role),
                new MembershipAgreed(since ?? today)
            ),
            _ when Role == role => new MembershipAgreed(since ?? today),
            _ => ImmutableArray.Create<MembershipEvent>(
                new MembershipRoleChanged(role),
                new MembershipAgreed(since ?? today)
            ),
        };

    public Decision<MembershipEvent> ChangeRole(MembershipContext facts, string role, DateOnly today) =>
        Sync(facts, role, since: null, today)
            .Unless(State == MembershipState.Active ? null : MembershipRefusals.NotFound);

    public Decision<MembershipEvent> Leave(MembershipContext facts, DateOnly today) =>
        State switch
        {
            _ when Unknown(facts) is { } refusal => refusal,
            _ when !facts.ForMember && !facts.ForNetwork => MembershipRefusals.NotForTheMember,
            MembershipState.Left => Decision.AlreadySo,
            MembershipState.None => MembershipRefusals.NotFound,
            _ when facts.IsClosed && !facts.IsOperator => MembershipRefusals.Closed,
            _ => new MemberLeft(today),
        };

    public Membership With(MembershipEvent change) =>
        change switch
        {
            MemberInvited invited => this with
            {
                State = MembershipState.Invited,
                Role = invited.Role,
                Since = null,
                Until = null,
            },
            MemberApplied applied => this with
            {
                State = MembershipState.Applied,
                Role = applied.Role,
                Since = null,
                Until = null,
            },
            MembershipAgreed agreed => this with
            {
                State = MembershipState.Active,
                Since = agreed.Since,
                Periods = Periods.Add(new(agreed.Since, null)),
                TookPartAs = Role,
            },
            MembershipRoleChanged changed => this with
            {
                Role = changed.Role,
                TookPartAs = State == MembershipState.Active ? changed.Role : TookPartAs,
            },
            MemberLeft left when State == MembershipState.Active => this with
            {
                State = MembershipState.Left,
                Until = left.Until,
                Periods = Periods.SetItem(Periods.Length - 1, Periods[^1] with { Until = left.Until }),
            },
            MemberLeft left => this with { State = MembershipState.Left, Until = left.Until },
            _ => this,
        };

    /// <summary>A former member is shown as it was when it left, until it is accepted again.</summary>
    public Membership ForOutsiders() =>
        State != MembershipState.Active && Periods is [.., var (since, until)]
            ? this with
            {
                State = MembershipState.Left,
                Role = TookPartAs!,
                Since = since,
                Until = until,
            }
            : this;

    public MembershipView View(NetworkId network, OrganisationId member, long version) =>
        new(network, member, version, Role, State, Since, Until);

    /// <summary>True if the date lies before the end of the previous membership.</summary>
    private bool Overlaps(DateOnly? since) => Periods is [.., { Until: { } until }] && since < until;

    private static Refusal? Unknown(MembershipContext facts) =>
        !facts.NetworkExists ? NetworkRefusals.NotFound
        : !facts.OrganisationExists ? MembershipRefusals.NoSuchOrganisation
        : null;
}
