using System.Text.Json.Serialization;

namespace NetworkBackend.Networks;

/// <summary>The events of a membership. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(MemberInvited), "membership.invited")]
[JsonDerivedType(typeof(MemberApplied), "membership.applied")]
[JsonDerivedType(typeof(MembershipAgreed), "membership.agreed")]
[JsonDerivedType(typeof(MemberLeft), "membership.left")]
[JsonDerivedType(typeof(MembershipRoleChanged), "membership.role_changed")]
[JsonDerivedType(typeof(YesRecorded), "membership.yes_recorded")]
internal abstract record MembershipEvent;

internal sealed record MemberInvited(string Role) : MembershipEvent;

internal sealed record MemberApplied(string Role) : MembershipEvent;

internal sealed record MembershipAgreed(DateOnly Since) : MembershipEvent;

internal sealed record MemberLeft(DateOnly Until) : MembershipEvent
{
    /// <summary>True if the organisation said no to its invitation.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDeclined { get; init; }
}

internal sealed record MembershipRoleChanged(string Role) : MembershipEvent;

/// <summary>A coordinator recorded the acceptance of an invited organisation, or took it back.</summary>
internal sealed record YesRecorded(bool TakesPart) : MembershipEvent;
