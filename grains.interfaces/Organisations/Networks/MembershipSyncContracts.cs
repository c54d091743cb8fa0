namespace NetworkBackend.Networks;

/// <summary>The target membership of an organisation.</summary>
/// <param name="Member">The organisation.</param>
/// <param name="Role"><c>coordinator</c>, <c>member</c>, <c>observer</c> or <c>supporter</c>.</param>
/// <param name="Since">An earlier first day, for operators; used only if this starts the membership.</param>
[GenerateSerializer, Immutable, Alias("sync-entry")]
public sealed partial record SyncEntry(OrganisationId Member, string Role, DateOnly? Since);

/// <summary>The result for an organisation.</summary>
public enum SyncResult
{
    /// <summary>The organisation was invited, or invited to another role.</summary>
    Invited,

    /// <summary>The organisation's application was accepted.</summary>
    Accepted,

    /// <summary>The operator added a membership that both sides had agreed on elsewhere.</summary>
    Added,

    RoleChanged,

    /// <summary>Nothing had to change.</summary>
    Unchanged,

    Refused,
}

/// <summary>An entry and its result.</summary>
/// <param name="Member">The organisation.</param>
/// <param name="State">The state of the membership afterwards.</param>
/// <param name="Role">Its role afterwards; null if there is no membership.</param>
/// <param name="Code">The refusal's code, for <see cref="SyncResult.Refused"/>.</param>
[GenerateSerializer, Immutable, Alias("synced-member")]
public sealed partial record SyncedMember(
    OrganisationId Member,
    SyncResult Result,
    MembershipState State,
    string? Role,
    string? Code
);
