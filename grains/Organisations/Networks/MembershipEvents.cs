using System.Text.Json.Serialization;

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
