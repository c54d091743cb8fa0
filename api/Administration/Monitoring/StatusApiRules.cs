using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Monitoring;

/// <remarks>
/// <para>Operators need the cluster's status most when a part of the cluster is down. So the operators' status page
/// <c>/drift</c> and <c>GET /v1/status</c> ask each silo, the database and the mailer separately, and give each two
/// seconds to answer.</para>
/// <para>Rejected alternative: A status without authentication, or with cached keys. It would answer even while a silo
/// hangs, but would show the silos' addresses and versions to strangers or to holders of revoked keys.</para>
/// <para>Rejected alternative: A table of silos with heartbeats. It is unreadable exactly when the database is
/// down.</para>
/// </remarks>
internal static class StatusApiRules
{
    public static ApiRule SiloStates =>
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
