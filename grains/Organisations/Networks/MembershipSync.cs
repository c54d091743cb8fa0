using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Networks;

/// <summary>The events of a membership synchronisation. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(SyncBegun), "sync.begun")]
[JsonDerivedType(typeof(SyncFinished), "sync.finished")]
internal abstract record SyncEvent;

internal sealed record SyncBegun(int Entries) : SyncEvent;

internal sealed record SyncFinished(ImmutableArray<SyncedMember> Results) : SyncEvent;

/// <summary>Facts that a synchronisation needs for a decision.</summary>
/// <param name="IsClosed">The network's last day has passed.</param>
/// <param name="ForNetwork">The caller may act for the network: a leader of one of its coordinators, or an operator.</param>
/// <param name="IsOperator">The caller is an operator.</param>
/// <param name="Unknown">The ids in the list that belong to no organisation.</param>
internal sealed record SyncContext(
    bool NetworkExists,
    bool IsClosed,
    bool ForNetwork,
    bool IsOperator,
    ImmutableArray<OrganisationId> Unknown
);

/// <summary>A synchronisation of a network's memberships with a list. The list is validated as a whole and then applied entry by entry.</summary>
internal sealed record MembershipSync
{
    public static MembershipSync None { get; } = new();

    public bool IsBegun { get; init; }

    /// <summary>The result of each entry, in the list's order; null until all are applied.</summary>
    public ImmutableArray<SyncedMember>? Results { get; init; }

    public Decision<SyncEvent> Begin(SyncContext facts, ImmutableArray<SyncEntry> entries, DateOnly today) =>
        IsBegun switch
        {
            true => Decision.AlreadySo,
            _ when !facts.NetworkExists => NetworkRefusals.NotFound,
            _ when !facts.ForNetwork => MembershipRefusals.NotForTheNetwork,
            _ when facts.IsClosed && !facts.IsOperator => MembershipRefusals.Closed,
            _ when Wrong(entries, MembershipRefusals.SinceNotAllowed, it => it.Since is not null && !facts.IsOperator)
                    is { } refusal => refusal,
            _ when Wrong(entries, MembershipRefusals.UnknownRole, it => !Membership.Roles.Contains(it.Role))
                    is { } refusal => refusal,
            _ when Wrong(entries, MembershipRefusals.SinceInTheFuture, it => it.Since > today) is { } refusal =>
                refusal,
            _ when Repeated(entries) is { } refusal => refusal,
            _ when Unknown(entries, facts.Unknown) is { } refusal => refusal,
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

    private static Refusal? Repeated(ImmutableArray<SyncEntry> entries)
    {
        HashSet<OrganisationId> seen = [];
        return Wrong(entries, MembershipRefusals.ListedTwice, it => !seen.Add(it.Member));
    }

    private static Refusal? Unknown(ImmutableArray<SyncEntry> entries, ImmutableArray<OrganisationId> unknown)
    {
        var missing = unknown.ToHashSet();
        return Wrong(entries, MembershipRefusals.NoSuchOrganisation, it => missing.Contains(it.Member));
    }

    private static Refusal? Wrong(ImmutableArray<SyncEntry> entries, Refusal refusal, Func<SyncEntry, bool> isWrong)
    {
        ImmutableArray<int> wrong = [.. entries.Index().Where(it => isWrong(it.Item)).Select(it => it.Index)];
        return wrong.IsEmpty ? null : refusal with { Elements = wrong };
    }
}
