using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Agendas;

internal static class ClosingOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the centre");

    public static Operation CloseDays { get; } = Operation.CreateWrite(
        "closeDays", "Closes a centre for some days, and cancels its offerings and activities or lets them go ahead.", "hours.write").WithAccess(editors);
    public static Operation ReopenDays { get; } = Operation.CreateWrite(
        "reopenDays", "Opens a centre on days that were closed, and undoes cancellations.", "hours.write").WithAccess(editors);
}
