using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

/// <summary>
/// A list of members to synchronise, each organisation once. Members that are not in the list stay unchanged.
/// </summary>
internal sealed record SyncRequest
{
    [MinLength(1), MaxLength(1000)]
    public required ImmutableArray<SyncMemberRequest> Members { get; init; }

    public ImmutableArray<SyncEntry> ToEntries() =>
        [.. Members.Select(it => new SyncEntry(it.Member, EnumNames.ApiNameOf(it.Role), it.Since))];
}

/// <summary>An organisation and its role in the network.</summary>
internal sealed record SyncMemberRequest
{
    public required OrganisationId Member { get; init; }

    public required MembershipRole Role { get; init; }

    /// <summary>The first day of an existing membership, for imports by operators. Omit it otherwise.</summary>
    public DateOnly? Since { get; init; }
}

/// <summary>The result for an organisation in the list.</summary>
/// <param name="Member">The organisation's id.</param>
/// <param name="Result">
/// <c>accepted</c> means that its application was accepted, and <c>added</c> that the operator recorded a membership
/// agreed elsewhere. For <c>refused</c>, <c>code</c> gives the reason.
/// </param>
/// <param name="State">The resulting state of the membership; null if there is none.</param>
/// <param name="Role">The resulting role; null if there is no membership.</param>
/// <param name="Code">The problem code, if the entry was refused.</param>
internal sealed record SyncedMemberResponse(
    OrganisationId Member,
    SyncResult Result,
    MembershipState? State,
    MembershipRole? Role,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Code
)
{
    public static SyncedMemberResponse From(SyncedMember member) =>
        new(
            member.Member,
            member.Result,
            member.State == MembershipState.None ? null : member.State,
            member.Role is null ? null : EnumNames.Parse<MembershipRole>(member.Role),
            member.Code
        );
}

/// <summary>The number of entries with each result.</summary>
internal sealed record SyncCounts(int Invited, int Accepted, int Added, int RoleChanged, int Unchanged, int Refused);

/// <summary>The results of a synchronisation, in the order of the request.</summary>
internal sealed record SyncResponse(SyncCounts Counts, ImmutableArray<SyncedMemberResponse> Members)
{
    public static SyncResponse From(ImmutableArray<SyncedMember> results)
    {
        int Count(SyncResult result) => results.Count(it => it.Result == result);
        return new(
            new SyncCounts(
                Count(SyncResult.Invited),
                Count(SyncResult.Accepted),
                Count(SyncResult.Added),
                Count(SyncResult.RoleChanged),
                Count(SyncResult.Unchanged),
                Count(SyncResult.Refused)
            ),
            [.. results.Select(SyncedMemberResponse.From)]
        );
    }
}
