using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Monitoring;

internal static class StatusOperations
{
    public static Operation GetStatus { get; } = Operation.CreateRead(
        "getStatus", "Returns the state of the silos, the database, the outbox, e-mail, backups, disk and clock. Parts that do not respond are reported as such.",
        "status.read").WithAccess(Access.Operators) with { Cost = RequestCosts.Page };
}
