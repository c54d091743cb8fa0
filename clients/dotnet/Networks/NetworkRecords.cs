namespace NetworkBackend.ApiClient;

/// <summary>
/// <c>Kind</c> is <c>national</c>, <c>regional</c> or <c>learning</c>; <c>State</c> is <c>active</c> or <c>closed</c>.
/// </summary>
public sealed record NetworkProfile(
    string Id,
    string Kind,
    string Name,
    string? Purpose,
    IReadOnlyList<string> Goals,
    DateOnly? From,
    DateOnly? To,
    string State,
    bool? MembersPublish,
    string? Contact,
    string? Logo
) : Versioned;

/// <summary>What both a new network and a change can have. Properties that are null are not sent.</summary>
public abstract record NetworkFields : ApiObject
{
    public string? Purpose { get; init; }
    public IReadOnlyList<string>? Goals { get; init; }
    public DateOnly? From { get; init; }
    public DateOnly? To { get; init; }
    public bool? MembersPublish { get; init; }
    public string? Contact { get; init; }

    /// <summary>The id of a picture of your organisation. An empty string removes the logo.</summary>
    public string? Logo { get; init; }
}

public sealed record NewNetwork(string Kind, string Name) : NetworkFields;

public sealed record NetworkChange(string? Name = null) : NetworkFields;

/// <summary>
/// <c>Role</c> is <c>member</c>, which is the default, <c>coordinator</c>, <c>observer</c> or <c>supporter</c>.
/// </summary>
public sealed record NewMembership(string Member, string? Role = null) : ApiObject;

/// <summary><c>State</c> is <c>invited</c>, <c>applied</c>, <c>active</c> or <c>left</c>.</summary>
public sealed record Membership(
    string Network,
    string Member,
    string Role,
    string State,
    DateOnly? Since,
    DateOnly? Until
) : ApiObject;

public sealed record MemberRole(string Member, string Role) : ApiObject;

/// <summary>
/// <c>Result</c> is <c>invited</c>, <c>accepted</c>, <c>added</c>, <c>role-changed</c>, <c>unchanged</c> or
/// <c>refused</c>. <c>Code</c> says why it was refused.
/// </summary>
public sealed record SyncedMember(string Member, string Result, string? State, string? Role, string? Code) : ApiObject;

public sealed record NetworkRemoval(string Network, string? Reason) : ApiObject;

internal sealed record SyncedMembers(IReadOnlyList<SyncedMember> Members);
