using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.VisitCounts;

internal static class VisitOperations
{
    private const string Scope = "offerings.write";

    public static Operation GetVisits { get; } = Operation.CreateRead(
        "getVisits", "Returns the visits to a centre's house in a year. Only for its staff.", Scope)
        .WithAccess(Access.RoleInOrganisationOrOperator(Role.Reader, "the centre"));
    public static Operation CountVisits { get; } = Operation.CreateWrite(
        "countVisits", "Enters, corrects or removes numbers of visits, by day or by month.", Scope)
        .WithAccess(Access.RoleInOrganisationOrOperator(Role.Editor, "the centre"));
}
