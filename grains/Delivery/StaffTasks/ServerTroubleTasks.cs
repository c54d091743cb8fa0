using NetworkBackend.Networks;
using NetworkBackend.Shared.Installations;

namespace NetworkBackend.StaffTasks;

/// <summary>
/// The task that asks coordinators' leaders to contact the operator. It does not say what is wrong, because only
/// operators may know that.
/// </summary>
internal sealed class ServerTroubleTasks(IReadModel readModel, TimeProvider clock) : ISingleton
{
    /// <summary>The row of <c>installation</c> with the time since which there has been an urgent trouble.</summary>
    public const string UrgentSince = "urgent-trouble-since";

    private static readonly TimeSpan timeForOperator = TimeSpan.FromDays(2);

    public async Task<IEnumerable<StaffTask>> ListFor(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (!LeadersTasks.AreListedFor(by, organisation))
        {
            return [];
        }

        var since = await InstallationTimes.Read(readModel, UrgentSince, cancellation);
        if (since is null || clock.GetUtcNow() - since < timeForOperator)
        {
            return [];
        }

        var coordinators = await ListResponsibleCoordinators(cancellation);
        return coordinators.Contains(organisation) ? [new StaffTask(TaskTypes.ServerTrouble, Title: "")] : [];
    }

    /// <summary>Those of the national network, or of all networks if it has none.</summary>
    private async Task<IEnumerable<OrganisationId>> ListResponsibleCoordinators(CancellationToken cancellation)
    {
        var coordinators = await readModel.Query(
            $"""
            SELECT m.member AS member, n.id AS id, n.profile AS profile
            FROM membership_row m JOIN network_row n ON n.id = m.network
            WHERE m.state = 'active' AND m.role = 'coordinator'
              AND NOT EXISTS (SELECT 1 FROM centre_row c WHERE c.id = m.member AND c.closing IS NOT NULL)
            """,
            row => (Member: new OrganisationId(row.Text("member")), Network: ReadNetwork(row)),
            cancellation
        );
        var ofOpen = coordinators.RemoveAll(it => it.Network.IsClosed);
        var ofNational = ofOpen.RemoveAll(it => it.Network.Profile.Kind != NetworkKind.National);
        var responsible = ofNational.IsEmpty ? ofOpen : ofNational;
        return responsible.Select(it => it.Member);
    }

    private NetworkView ReadNetwork(IRow row)
    {
        var profile = JournalJson.Read<NetworkProfile>(row.Text("profile"));
        return NetworkQueries.ToView(new NetworkId(row.Text("id")), version: 0, profile, clock);
    }
}
