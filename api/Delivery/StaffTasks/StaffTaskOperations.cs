using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.StaffTasks;

/// <summary>The operations of open tasks.</summary>
internal static class StaffTaskOperations
{
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "the centre");

    public static Operation ListWaiting { get; } = Operation.CreateRead(
        "listWaiting", "Lists a centre's open tasks, sorted by deadline, the soonest first. Only for its staff.", "notices.read").WithAccess(staff)
        with { Cost = RequestCosts.Page };
}
