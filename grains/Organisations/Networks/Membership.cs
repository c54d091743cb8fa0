using System.Text.Json.Serialization;
using NetworkBackend.Centres;

namespace NetworkBackend.Networks;

/// <summary>
/// Facts that a membership needs for a decision: the state of the network and the organisation, and the caller's
/// permissions.
/// </summary>
/// <param name="IsNetworkClosed">The network's last day has passed.</param>
/// <param name="MayActForNetwork">
/// The caller may act for the network: a leader of one of its coordinators, or an operator.
/// </param>
/// <param name="MayActForMember">The caller may act for the organisation.</param>
/// <param name="IsOperator">The caller is an operator, who may import past memberships.</param>
/// <param name="MemberIfClosedCentre">The organisation, if it is a centre that has closed down.</param>
/// <param name="HasNoEditorOrLeader">
/// The organisation has no editor or leader. Loaded only for recording its acceptance of an invitation.
/// </param>
internal sealed record MembershipContext(
    bool NetworkExists,
    bool IsNetworkClosed,
    bool OrganisationExists,
    bool MayActForNetwork,
    bool MayActForMember,
    bool IsOperator,
    OrganisationId? MemberIfClosedCentre = null,
    bool HasNoEditorOrLeader = false
)
{
    public NetworkId Network { get; init; }

    public OrganisationId Member { get; init; }
}

/// <summary>The membership of one organisation in one network.</summary>
internal sealed record Membership
{
    public static Membership None { get; } = new();

    public static ImmutableArray<string> AllowedRoles => MembershipView.Roles;

    public MembershipState State { get; init; }
    public string Role { get; init; } = "member";
    public DateOnly? Since { get; init; }
    public DateOnly? Until { get; init; }

    /// <summary>The periods of active membership, oldest first. A current period has no end.</summary>
    public ImmutableArray<MembershipPeriod> Periods { get; init; } = [];

    /// <summary>The role of the current membership, or of the last one; null if there never was one.</summary>
    public string? TookPartAs { get; init; }

    /// <summary>True while it is invited, and takes part according to a coordinator. That gives it no rights.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasRecordedYes { get; init; }

    /// <summary>True once it has declined an invitation. Nobody can record its acceptance after that.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasDeclined { get; init; }

    /// <summary>The network invites the organisation.</summary>
    public Decision<MembershipEvent> Invite(MembershipContext context, string role) =>
        State switch
        {
            _ when CheckNetworkAndMemberExist(context) is { } refusal => refusal,
            _ when !context.MayActForNetwork => MembershipRefusals.NotForTheNetwork,
            _ when !AllowedRoles.Contains(role) => MembershipRefusals.UnknownRole,
            _ when context.IsNetworkClosed && !context.IsOperator => MembershipRefusals.Closed,
            MembershipState.Invited when Role == role => Decision.AlreadySo,
            MembershipState.Active => MembershipRefusals.IsMember,
            MembershipState.Applied => MembershipRefusals.HasApplied,
            _ when context.MemberIfClosedCentre is { } closed => ClosedCentres.CentresClosedRefusal(closed),
            _ => new MemberInvited(role),
        };

    /// <summary>The organisation asks to join.</summary>
    public Decision<MembershipEvent> Apply(MembershipContext context, string role) =>
        State switch
        {
            _ when CheckNetworkAndMemberExist(context) is { } refusal => refusal,
            _ when !context.MayActForMember => MembershipRefusals.NotForTheMember,
            _ when !AllowedRoles.Contains(role) => MembershipRefusals.UnknownRole,
            _ when context.IsNetworkClosed => MembershipRefusals.Closed,
            MembershipState.Applied when Role == role => Decision.AlreadySo,
            MembershipState.Active => MembershipRefusals.IsMember,
            MembershipState.Invited => MembershipRefusals.IsInvited,
            _ when context.MemberIfClosedCentre is { } closed => ClosedCentres.CentresClosedRefusal(closed),
            _ => new MemberApplied(role),
        };

    /// <summary>
    /// The organisation accepts an invitation, or the network an application. Only operators can backdate it.
    /// </summary>
    public Decision<MembershipEvent> Accept(MembershipContext context, DateOnly? since, DateOnly today) =>
        State switch
        {
            _ when CheckNetworkAndMemberExist(context) is { } refusal => refusal,
            _ when since is not null && !context.IsOperator => MembershipRefusals.SinceNotAllowed,
            _ when since > today => MembershipRefusals.SinceInTheFuture,
            MembershipState.Active when context.MayActForMember || context.MayActForNetwork => Decision.AlreadySo,
            MembershipState.Invited when !context.MayActForMember => MembershipRefusals.NotForTheMember,
            MembershipState.Applied when !context.MayActForNetwork => MembershipRefusals.NotForTheNetwork,
            not (MembershipState.Invited or MembershipState.Applied) => MembershipRefusals.NothingToAccept,
            _ when context.IsNetworkClosed && !context.IsOperator => MembershipRefusals.Closed,
            _ when OverlapsPreviousPeriod(since) => MembershipRefusals.SinceOverlaps,
            _ when context.MemberIfClosedCentre is { } closed => ClosedCentres.CentresClosedRefusal(closed),
            _ => new MembershipAgreed(since ?? today),
        };

    /// <summary>
    /// Sets the organisation's role for the network. The network decides the role, even if the application named
    /// another one. The membership itself needs the consent of both sides, except when an operator imports an existing
    /// one.
    /// </summary>
    public Decision<MembershipEvent> Sync(MembershipContext context, string role, DateOnly? since, DateOnly today)
    {
        var decision = ChangeRoleInviteOrAdmit(context, role, since, today);
        var joins = decision.Events.Any(it => it is MemberInvited or MembershipAgreed);
        return joins && context.MemberIfClosedCentre is { } closed
            ? ClosedCentres.CentresClosedRefusal(closed)
            : RequireRemainingCoordinator(context, decision);
    }

    /// <summary>Gives an active member another role.</summary>
    public Decision<MembershipEvent> ChangeRole(MembershipContext context, string role, DateOnly today) =>
        RequireRemainingCoordinator(context, ChangeRoleInviteOrAdmit(context, role, since: null, today))
            .WithFallbackRefusal(State == MembershipState.Active ? null : MembershipRefusals.NotFound);

    /// <summary>
    /// The network records the organisation's acceptance. It can take that back also after its last day.
    /// </summary>
    public Decision<MembershipEvent> RecordYes(MembershipContext context, RecordedYes yes) =>
        yes.TakesPart switch
        {
            _ when CheckNetworkAndMemberExist(context) is { } refusal => refusal,
            _ when !context.MayActForNetwork => MembershipRefusals.NotForTheNetwork,
            _ when State == MembershipState.None => MembershipRefusals.NotFound,
            _ when yes.TakesPart == HasRecordedYes => Decision.AlreadySo,
            false => new YesRecorded(TakesPart: false),
            _ when CheckCanRecordAcceptance(context.HasNoEditorOrLeader) is { } refusal => refusal,
            _ when context.IsNetworkClosed && !context.IsOperator => MembershipRefusals.Closed,
            _ when context.MemberIfClosedCentre is { } closed => ClosedCentres.CentresClosedRefusal(closed),
            _ => new YesRecorded(TakesPart: true),
        };

    /// <summary>Why nobody can record an acceptance for the organisation; null if the network can.</summary>
    public Refusal? CheckCanRecordAcceptance(bool isUnattended) =>
        State switch
        {
            MembershipState.Active => MembershipRefusals.IsMember,
            _ when HasDeclined => MembershipRefusals.HasDeclined,
            MembershipState.Applied => MembershipRefusals.HasApplied,
            not MembershipState.Invited => MembershipRefusals.NothingToAccept,
            _ when !isUnattended => MembershipRefusals.HasStaff,
            _ => null,
        };

    /// <summary>Either side ends the membership, the invitation or the application.</summary>
    public Decision<MembershipEvent> Leave(MembershipContext context, DateOnly today)
    {
        Decision<MembershipEvent> decision = State switch
        {
            _ when CheckNetworkAndMemberExist(context) is { } refusal => refusal,
            _ when !context.MayActForMember && !context.MayActForNetwork => MembershipRefusals.NotForTheMember,
            MembershipState.Left => Decision.AlreadySo,
            MembershipState.None => MembershipRefusals.NotFound,
            _ when HasRecordedYes && context.MayActForMember => new MemberLeft(today) { IsDeclined = true },
            _ when context.IsNetworkClosed && !context.IsOperator => MembershipRefusals.Closed,
            MembershipState.Invited when !context.MayActForNetwork => new MemberLeft(today) { IsDeclined = true },
            _ => new MemberLeft(today),
        };
        return RequireRemainingCoordinator(context, decision);
    }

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
                HasRecordedYes = false,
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
                HasDeclined = HasDeclined || left.IsDeclined,
            },
            MemberLeft left => this with
            {
                State = MembershipState.Left,
                Until = left.Until,
                HasRecordedYes = false,
                HasDeclined = HasDeclined || left.IsDeclined,
            },
            YesRecorded recorded => this with { HasRecordedYes = recorded.TakesPart },
            _ => this,
        };

    /// <summary>A former member is shown as it was when it left, until it is accepted again.</summary>
    public Membership AsSeenByOutsiders()
    {
        if (State == MembershipState.Active || Periods is not [.., var (since, until)])
        {
            return this;
        }

        return this with
        {
            State = MembershipState.Left,
            Role = TookPartAs!,
            Since = since,
            Until = until,
            HasRecordedYes = false,
        };
    }

    public MembershipView ToView(NetworkId network, OrganisationId member, long version) =>
        new(network, member, version, Role, State, Since, Until) { HasRecordedYes = HasRecordedYes };

    /// <summary>
    /// Refuses a decision that takes the network's last coordinator away, unless an operator makes it. Each membership
    /// is a grain of its own, so only the transaction can know that another coordinator stays.
    /// </summary>
    private Decision<MembershipEvent> RequireRemainingCoordinator(
        MembershipContext context,
        Decision<MembershipEvent> decision
    )
    {
        var after = decision.Events.Aggregate(this, (membership, change) => membership.With(change));
        var stepsDown = IsCoordinator(this) && !IsCoordinator(after);
        return stepsDown && !context.IsOperator
            ? decision.Writing(MembershipRows.RequireOtherCoordinatorStatement(context.Network, context.Member))
            : decision;

        static bool IsCoordinator(Membership membership) =>
            membership is { State: MembershipState.Active, Role: MembershipView.Coordinator };
    }

    private Decision<MembershipEvent> ChangeRoleInviteOrAdmit(
        MembershipContext context,
        string role,
        DateOnly? since,
        DateOnly today
    ) =>
        State switch
        {
            _ when CheckNetworkAndMemberExist(context) is { } refusal => refusal,
            _ when !context.MayActForNetwork => MembershipRefusals.NotForTheNetwork,
            _ when !AllowedRoles.Contains(role) => MembershipRefusals.UnknownRole,
            _ when since is not null && !context.IsOperator => MembershipRefusals.SinceNotAllowed,
            _ when since > today => MembershipRefusals.SinceInTheFuture,
            _ when context.IsNetworkClosed && !context.IsOperator => MembershipRefusals.Closed,
            MembershipState.Active when Role == role => Decision.AlreadySo,
            MembershipState.Active => new MembershipRoleChanged(role),
            MembershipState.Invited when !context.IsOperator && Role == role => Decision.AlreadySo,
            MembershipState.None or MembershipState.Left or MembershipState.Invited when !context.IsOperator =>
                new MemberInvited(role),
            _ when OverlapsPreviousPeriod(since) => MembershipRefusals.SinceOverlaps,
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

    /// <summary>True if the date lies before the end of the previous membership.</summary>
    private bool OverlapsPreviousPeriod(DateOnly? since) => Periods is [.., { Until: { } until }] && since < until;

    private static Refusal? CheckNetworkAndMemberExist(MembershipContext context) =>
        context switch
        {
            { NetworkExists: false } => NetworkRefusals.NotFound,
            { OrganisationExists: false } => MembershipRefusals.NoSuchOrganisation,
            _ => null,
        };
}
