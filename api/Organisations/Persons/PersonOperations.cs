using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Persons;

internal static class PersonOperations
{
    private static readonly Access leadersOrOneself = Access.RoleInOrganisationOrOperator(Role.Leader, "an organisation where the person acts, or was registered") with { Oneself = true };
    private static readonly Access operatorsOrOneself = Access.RoleInOrganisationOrOperator(Role.Operator, "the person's") with { Oneself = true };
    private static readonly Access oneself = Access.RoleInOrganisationOrOperator(Role.Operator, "the person's") with { Oneself = true, NotOperators = true };

    public static Operation RegisterPerson { get; } = Operation.CreateWrite("registerPerson", "Registers a person.", "persons.write", 201)
        .WithAccess(Access.LeadersOfAnyOrganisation);
    public static Operation GetPerson { get; } = Operation.CreateRead(
        "getPerson", "Returns a person. Only for themselves and their leaders.", "persons.read").WithAccess(leadersOrOneself);
    public static Operation CorrectPerson { get; } = Operation.CreateWrite(
        "correctPerson",
        "Corrects a person's name and e-mail address. "
        + "Leaders can do this while the person acts for no other organisation.",
        "persons.write").WithAccess(leadersOrOneself);
    public static Operation ExportPerson { get; } = Operation.CreateRead(
        "exportPerson", "Exports all data about a person, for themselves.", "persons.read").WithAccess(operatorsOrOneself) with { Cost = 100 };
    public static Operation ErasePerson { get; } = Operation.CreateWrite(
        "erasePerson",
        "Erases a person's data and ends all their roles. "
        + "Leaders can erase people whom their organisation registered and who have no role.",
        "persons.write").WithAccess(Access.RoleInOrganisationOrOperator(Role.Leader, "the organisation that registered the person, who has no role") with { Oneself = true });
    public static Operation LinkIdentity { get; } = Operation.CreateWrite(
        "linkIdentity",
        "Links a sign-in identity to your person. Tokens from that issuer then authenticate you. "
        + "For people who act for several organisations, an operator does it.",
        "identities.write", 201).WithAccess(oneself);
    public static Operation UnlinkIdentity { get; } = Operation.CreateWrite(
        "unlinkIdentity", "Unlinks a sign-in identity from a person.", "persons.write", 204).WithAccess(leadersOrOneself);
}
