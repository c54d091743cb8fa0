using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Persons;

internal static class PersonOperations
{
    private static readonly Access leadersOrOneself = Access.Of(Role.Leader, "an organisation where the person acts, or was registered") with { Oneself = true };
    private static readonly Access operatorsOrOneself = Access.Of(Role.Operator, "the person's") with { Oneself = true };
    private static readonly Access oneself = Access.Of(Role.Operator, "the person's") with { Oneself = true, NotOperators = true };

    public static Operation RegisterPerson { get; } = Operation.Write("registerPerson", "Registers a person.", "persons.write", 201).For(Access.Leaders);
    public static Operation GetPerson { get; } = Operation.Read(
        "getPerson", "Returns a person. Only for themselves and their leaders.", "persons.read").For(leadersOrOneself);
    public static Operation CorrectPerson { get; } = Operation.Write(
        "correctPerson",
        "Corrects a person's name and e-mail address. "
        + "Leaders can do this while the person acts for no other organisation.",
        "persons.write").For(leadersOrOneself);
    public static Operation ExportPerson { get; } = Operation.Read(
        "exportPerson", "Exports all data about a person, for themselves.", "persons.read").For(operatorsOrOneself) with { Cost = 100 };
    public static Operation ErasePerson { get; } = Operation.Write(
        "erasePerson",
        "Erases a person's data and ends all their roles. "
        + "Leaders can erase people whom their organisation registered and who have no role.",
        "persons.write").For(Access.Of(Role.Leader, "the organisation that registered the person, who has no role") with { Oneself = true });
    public static Operation LinkIdentity { get; } = Operation.Write(
        "linkIdentity",
        "Links a sign-in identity to your person. Tokens from that issuer then authenticate you. "
        + "For people who act for several organisations, an operator does it.",
        "identities.write", 201).For(oneself);
    public static Operation UnlinkIdentity { get; } = Operation.Write(
        "unlinkIdentity", "Unlinks a sign-in identity from a person.", "persons.write", 204).For(leadersOrOneself);
}
