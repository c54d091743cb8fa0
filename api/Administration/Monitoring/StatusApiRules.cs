using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Monitoring;

internal static class StatusApiRules
{
    public static ApiRule Silos =>
        new(
            [StatusOperations.GetStatus],
            """
            | state of a silo | meaning |
            |---|---|
            | `joining` | It is starting. |
            | `active` | It has just responded. A single process, also on SQLite, is one active silo. |
            | `unresponsive` | It is still a member of the cluster, but did not respond within two seconds. |
            | `stopping` | It was told to stop. |
            | `dead` | It has stopped, or the other silos have declared it dead. It is listed for a day, or until another silo starts at its address. |
            """
        );
}
