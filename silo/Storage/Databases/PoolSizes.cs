namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>What PostgreSQL allows this installation.</summary>
/// <param name="AvailableConnections">
/// The lowest limit of the server, the database and the role, without what other roles use.
/// </param>
/// <param name="IsBehindPooler">True behind PgBouncer or the like, whose own limit no ordinary role can read.</param>
/// <param name="RunningSilos">The number of processes that already use the database.</param>
internal sealed record ConnectionLimits(int AvailableConnections, bool IsBehindPooler, int RunningSilos);

/// <summary>
/// The most connections of a process, beside the one for its lock.
/// </summary>
/// <remarks>
/// <para>Small managed databases allow 20 connections, often behind PgBouncer. If reads used them all, writes and
/// backups would fail. So the server reads PostgreSQL's limits when it starts, and shrinks its connection pools to fit.
/// The server must be restarted to notice a changed limit.</para>
/// <para>Rejected alternative: Connection pools of a fixed size. A size that suits a large database would exceed a
/// small one's limit, and the operator would find out only under load.</para>
/// </remarks>
internal sealed record PoolSizes(int ReadConnections, int WriteConnections)
{
    /// <summary>PgBouncer's <c>default_pool_size</c>.</summary>
    private const int AssumedPoolerLimit = 20;

    /// <summary>The first silo cannot know how many will follow.</summary>
    private const int AssumedSilos = 3;

    /// <summary>Three for a backup and five for a trial restore. A pooler keeps the former open for a while.</summary>
    private const int Spare = 8;

    private const int MinSize = 2;

    public static PoolSizes Default { get; } = new(ReadConnections: 32, WriteConnections: 4);

    /// <param name="limits">What the database allows.</param>
    /// <param name="isAlone">False for a silo of a cluster.</param>
    /// <param name="chosenReads">The operator's choice, which replaces the assumptions, but no known limit.</param>
    public static PoolSizes FitToLimits(ConnectionLimits limits, bool isAlone, int? chosenReads)
    {
        var available =
            limits.IsBehindPooler && chosenReads is null
                ? Math.Min(limits.AvailableConnections, AssumedPoolerLimit)
                : limits.AvailableConnections;
        var processes = isAlone || chosenReads is not null ? 1 : Math.Max(AssumedSilos, limits.RunningSilos + 1);
        var share = (available - Math.Min(Spare, available / 2)) / processes;
        var writes = Math.Clamp(share / 4, MinSize, Default.WriteConnections);
        var reads = Math.Max(MinSize, share - writes - 1);
        return new(Math.Min(reads, chosenReads ?? Default.ReadConnections), writes);
    }
}
