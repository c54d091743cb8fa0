namespace NetworkBackend.Networks;

/// <summary>Facts that a synchronisation needs for a decision.</summary>
/// <param name="IsNetworkClosed">The network's last day has passed.</param>
/// <param name="MayActForNetwork">
/// The caller may act for the network: a leader of one of its coordinators, or an operator.
/// </param>
/// <param name="IsOperator">The caller is an operator.</param>
/// <param name="UnknownOrganisations">The ids in the list that belong to no organisation.</param>
internal sealed record SyncContext(
    bool NetworkExists,
    bool IsNetworkClosed,
    bool MayActForNetwork,
    bool IsOperator,
    ImmutableArray<OrganisationId> UnknownOrganisations
);

/// <summary>
/// A synchronisation of a network's memberships with a list. The list is validated as a whole and then applied entry by
/// entry.
/// </summary>
internal sealed record MembershipSync
{
    public static MembershipSync None { get; } = new();

    public bool IsBegun { get; init; }

    /// <summary>The result of each entry, in the list's order; null until all are applied.</summary>
    public ImmutableArray<SyncedMember>? Results { get; init; }

    public Decision<SyncEvent> Begin(SyncContext context, ImmutableArray<SyncEntry> entries, DateOnly today) =>
        IsBegun switch
        {
            true => Decision.AlreadySo,
            _ when !context.NetworkExists => NetworkRefusals.NotFound,
            _ when !context.MayActForNetwork => MembershipRefusals.NotForTheNetwork,
            _ when context.IsNetworkClosed && !context.IsOperator => MembershipRefusals.Closed,
            _ when CheckEntries(context, entries, today) is { } refusal => refusal,
            _ => new SyncBegun(entries.Length),
        };

    public Decision<SyncEvent> Finish(ImmutableArray<SyncedMember> results) =>
        Results is null ? new SyncFinished(results) : Decision.AlreadySo;

    /// <summary>The result of an entry, derived from its last event.</summary>
    public static SyncResult ResultOf(MembershipEvent last, bool isOperator) =>
        last switch
        {
            MemberInvited => SyncResult.Invited,
            MembershipRoleChanged => SyncResult.RoleChanged,
            _ => isOperator ? SyncResult.Added : SyncResult.Accepted,
        };

    public MembershipSync With(SyncEvent change) =>
        change switch
        {
            SyncBegun => this with { IsBegun = true },
            SyncFinished finished => this with { Results = finished.Results },
            _ => this,
        };

    private static Refusal? CheckEntries(SyncContext context, ImmutableArray<SyncEntry> entries, DateOnly today) =>
        CheckEachEntry(entries, MembershipRefusals.SinceNotAllowed, it => it.Since is not null && !context.IsOperator)
        ?? CheckEachEntry(entries, MembershipRefusals.UnknownRole, it => !Membership.AllowedRoles.Contains(it.Role))
        ?? CheckEachEntry(entries, MembershipRefusals.SinceInTheFuture, it => it.Since > today)
        ?? CheckDuplicates(entries)
        ?? CheckOrganisationsExist(entries, context.UnknownOrganisations);

    private static Refusal? CheckDuplicates(ImmutableArray<SyncEntry> entries)
    {
        HashSet<OrganisationId> seenIds = [];
        return CheckEachEntry(entries, MembershipRefusals.ListedTwice, it => !seenIds.Add(it.Member));
    }

    private static Refusal? CheckOrganisationsExist(
        ImmutableArray<SyncEntry> entries,
        ImmutableArray<OrganisationId> unknown
    )
    {
        var missing = unknown.ToHashSet();
        return CheckEachEntry(entries, MembershipRefusals.NoSuchOrganisation, it => missing.Contains(it.Member));
    }

    private static Refusal? CheckEachEntry(
        ImmutableArray<SyncEntry> entries,
        Refusal refusal,
        Func<SyncEntry, bool> isWrong
    )
    {
        ImmutableArray<int> wrong = [.. entries.Index().Where(it => isWrong(it.Item)).Select(it => it.Index)];
        return wrong.IsEmpty ? null : refusal with { Elements = wrong };
    }
}
