using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Delays joining a cluster until every other silo in the membership table is known to be alive or dead: it has written
/// a new heartbeat, or none for so long that Orleans considers it dead. Otherwise, after a crash of all silos, the
/// first one back would try to contact the dead ones for minutes.
/// </summary>
internal sealed class ClusterJoinDelay(
    SiloSettings settings,
    ILocalSiloDetails silo,
    IDatabase database,
    TimeProvider clock
)
{
    /// <summary>The interval between heartbeats of a silo.</summary>
    public static readonly TimeSpan BetweenSigns = TimeSpan.FromSeconds(3);

    /// <summary>The number of missed heartbeats after which a silo is considered dead.</summary>
    public const int MissedSigns = 3;

    private const long Active = 3;
    private static readonly TimeSpan maxDelay = BetweenSigns * MissedSigns;
    private static readonly TimeSpan pollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Waits nine seconds at most: not at all for a single process, about three seconds beside living silos.
    /// </summary>
    public async Task WaitUntilSiloLivenessKnown(CancellationToken cancellation)
    {
        if (settings.Cluster is null)
        {
            return;
        }

        await DeleteFutureDatedOwnRow();
        var began = clock.GetTimestamp();
        var first = (await ReadOtherHeartbeats(cancellation)).ToImmutableDictionary(it => it.Silo, it => it.Alive);
        while (
            clock.GetElapsedTime(began) <= maxDelay
            && (await ReadOtherHeartbeats(cancellation)).Any(it => IsInDoubt(it.Silo, it.Alive, it.Now))
        )
        {
            // Until each has written a new heartbeat or missed too many.
            await Task.Delay(pollInterval, clock, cancellation);
        }

        bool IsInDoubt(string silo, DateTimeOffset alive, DateTimeOffset now) =>
            first.TryGetValue(silo, out var firstAlive) && firstAlive == alive && now - alive <= maxDelay;
    }

    /// <summary>
    /// Deletes the row of an earlier silo at this address whose clock was ahead. Orleans numbers the processes at an
    /// address by their start time, and stops one that finds a later number there. This silo could not start until its
    /// clock has reached that time.
    /// </summary>
    private async Task DeleteFutureDatedOwnRow()
    {
        var address = settings.Cluster!.AdvertisedAddress.ToString();
        var port = (long)settings.Cluster.SiloPort;
        var generation = (long)silo.SiloAddress.Generation;
        await database.RunInTransaction(async session =>
        {
            await session.Execute(
                $"DELETE FROM membership WHERE address = {address} AND port = {port} AND generation > {generation}"
            );
            await session.Commit();
            return true;
        });
    }

    private async Task<ImmutableArray<(string Silo, DateTimeOffset Alive, DateTimeOffset Now)>> ReadOtherHeartbeats(
        CancellationToken cancellation
    )
    {
        var address = settings.Cluster!.AdvertisedAddress.ToString();
        long port = settings.Cluster.SiloPort;
        return await database.Read(
            Statement.Of(
                $"""
                SELECT address, port, generation, alive_time, clock_timestamp() AS now FROM membership
                WHERE status = {Active} AND NOT (address = {address} AND port = {port})
                """
            ),
            row =>
                (
                    $"{row.Text("address")}:{row.Long("port")}@{row.Long("generation")}",
                    row.Time("alive_time"),
                    row.Time("now")
                ),
            cancellation
        );
    }
}
