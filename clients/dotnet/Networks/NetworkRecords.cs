namespace NetworkBackend.ApiClient;

/// <summary><c>Kind</c> is <c>national</c>, <c>regional</c> or <c>learning</c>; <c>State</c> is <c>active</c> or <c>closed</c>.</summary>
public sealed record NetworkProfile(
    string Id, string Kind, string Name, string? Purpose, IReadOnlyList<string> Goals, DateOnly? From, DateOnly? To,
    string State, bool? MembersPublish) : Versioned;

/// <summary>What both a new network and a change can have. Properties that are null are not sent.</summary>
public abstract record NetworkFields : ApiObject
{
    public string? Purpose { get; init; }
    public IReadOnlyList<string>? Goals { get; init; }
    public DateOnly? From { get; init; }
    public DateOnly? To { get; init; }
    public bool? MembersPublish { get; init; }
}

public sealed record NewNetwork(string Kind, string Name) : NetworkFields;

public sealed record NetworkChange(string? Name = null) : NetworkFields;

/// <summary><c>Role</c> is <c>member</c>, which is the default, <c>coordinator</c>, <c>observer</c> or <c>supporter</c>.</summary>
public sealed record NewMembership(string Member, string? Role = null) : ApiObject;

/// <summary><c>State</c> is <c>invited</c>, <c>applied</c>, <c>active</c> or <c>left</c>.</summary>
public sealed record Membership(string Network, string Member, string Role, string State, DateOnly? Since, DateOnly? Until) : ApiObject;
