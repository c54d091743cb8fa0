namespace NetworkBackend.Api.Http.Auth;

/// <summary>
/// The lowest roles that an operation needs. Whether it is possible in the current state is decided later.
/// </summary>
/// <param name="Own">The role within the organisation; none for everybody.</param>
/// <param name="Other">The role for everybody else.</param>
/// <param name="Whose">The organisation, in words.</param>
internal sealed record Access(Role Own, Role Other, string Whose)
{
    public static Access Everybody { get; } = new(Role.None, Role.None, "");

    public static Access Operators { get; } = new(Role.Operator, Role.Operator, "the installation's");

    /// <summary>Leaders of any organisation. What they see or change is limited to their own.</summary>
    public static Access LeadersOfAnyOrganisation { get; } = new(Role.Leader, Role.Leader, "any organisation");

    /// <summary>Everybody with a credential, for themselves.</summary>
    public static Access AnyCredential { get; } = new(Role.Reader, Role.Reader, "any organisation");

    /// <summary>True if the person whom the resource is about may do it, too, in any role.</summary>
    public bool Oneself { get; init; }

    /// <summary>True if operators may not do it, because nobody can do it for somebody else.</summary>
    public bool NotOperators { get; init; }

    /// <summary>True if the operation needs no credential.</summary>
    public bool IsPublic => Own == Role.None;

    /// <summary>True if the role is sufficient.</summary>
    public bool Allows(Role role, bool isOwn) => role == Role.Operator ? !NotOperators : role >= (isOwn ? Own : Other);

    /// <summary>A role in one organisation, and operators.</summary>
    public static Access RoleInOrganisationOrOperator(Role ownRole, string whose) => new(ownRole, Role.Operator, whose);
}
