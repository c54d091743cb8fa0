using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Engine;

/// <summary>
/// Converts the times in Orleans' membership table to the clock of the database. Silos judge each other by the time of
/// the last heartbeat. With local clocks, a silo whose clock is ahead would declare healthy silos dead.
/// </summary>
internal sealed class MembershipByDatabaseClock(IMembershipTable table, IDatabase database, TimeProvider clock)
    : IMembershipTable
{
    /// <summary>How far the local clock is ahead of the database's, in ticks.</summary>
    private long _aheadTicks;

    private TimeSpan LeadOverDatabaseClock => new(Interlocked.Read(ref _aheadTicks));

    public async Task InitializeMembershipTableAsync(bool tryInitTableVersion, CancellationToken cancellationToken)
    {
        await MeasureClockOffset(cancellationToken);
        await table.InitializeMembershipTableAsync(tryInitTableVersion, cancellationToken);
    }

    public Task DeleteMembershipTableEntriesAsync(string clusterId, CancellationToken cancellationToken) =>
        table.DeleteMembershipTableEntriesAsync(clusterId, cancellationToken);

    /// <summary>
    /// Also deletes silos that died while they joined or stopped. Orleans only deletes those that were declared dead.
    /// </summary>
    public async Task CleanupDefunctSiloEntriesAsync(DateTimeOffset beforeDate, CancellationToken cancellationToken)
    {
        await table.CleanupDefunctSiloEntriesAsync(beforeDate - LeadOverDatabaseClock, cancellationToken);
        await database.RunInTransaction(async session =>
        {
            await session.Execute(
                $"DELETE FROM membership WHERE status <> {(long)SiloStatus.Active} AND alive_time < {beforeDate - LeadOverDatabaseClock}"
            );
            await session.Commit();
            return true;
        });
    }

    public async Task<MembershipTableData> ReadRowAsync(SiloAddress key, CancellationToken cancellationToken) =>
        ToLocalClock(await table.ReadRowAsync(key, cancellationToken));

    public async Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken)
    {
        await MeasureClockOffset(cancellationToken);
        return ToLocalClock(await table.ReadAllAsync(cancellationToken));
    }

    public Task<bool> InsertRowAsync(
        MembershipEntry entry,
        TableVersion tableVersion,
        CancellationToken cancellationToken
    ) => table.InsertRowAsync(ShiftTimes(entry, -LeadOverDatabaseClock), tableVersion, cancellationToken);

    public Task<bool> UpdateRowAsync(
        MembershipEntry entry,
        string etag,
        TableVersion tableVersion,
        CancellationToken cancellationToken
    ) => table.UpdateRowAsync(ShiftTimes(entry, -LeadOverDatabaseClock), etag, tableVersion, cancellationToken);

    public Task UpdateIAmAliveAsync(MembershipEntry entry, CancellationToken cancellationToken) =>
        table.UpdateIAmAliveAsync(ShiftTimes(entry, -LeadOverDatabaseClock), cancellationToken);

    // The interface also has this overload without a cancellation token.
    public Task InitializeMembershipTable(bool tryInitTableVersion) =>
        InitializeMembershipTableAsync(tryInitTableVersion, CancellationToken.None);

    public Task DeleteMembershipTableEntries(string clusterId) =>
        DeleteMembershipTableEntriesAsync(clusterId, CancellationToken.None);

    public Task CleanupDefunctSiloEntries(DateTimeOffset beforeDate) =>
        CleanupDefunctSiloEntriesAsync(beforeDate, CancellationToken.None);

    public Task<MembershipTableData> ReadRow(SiloAddress key) => ReadRowAsync(key, CancellationToken.None);

    public Task<MembershipTableData> ReadAll() => ReadAllAsync(CancellationToken.None);

    public Task<bool> InsertRow(MembershipEntry entry, TableVersion tableVersion) =>
        InsertRowAsync(entry, tableVersion, CancellationToken.None);

    public Task<bool> UpdateRow(MembershipEntry entry, string etag, TableVersion tableVersion) =>
        UpdateRowAsync(entry, etag, tableVersion, CancellationToken.None);

    public Task UpdateIAmAlive(MembershipEntry entry) => UpdateIAmAliveAsync(entry, CancellationToken.None);

    /// <summary>Assumes that the database read its clock halfway through the round trip.</summary>
    private async Task MeasureClockOffset(CancellationToken cancellation)
    {
        var before = clock.GetUtcNow();
        var rows = await database.Read(
            Statement.Of($"SELECT clock_timestamp() AS now"),
            row => row.Time("now"),
            cancellation
        );
        var databaseTime = rows[0];
        var after = clock.GetUtcNow();
        var halfway = before + ((after - before) / 2);
        Interlocked.Exchange(ref _aheadTicks, (halfway - databaseTime).Ticks);
    }

    private MembershipTableData ToLocalClock(MembershipTableData data) =>
        new(
            [.. data.Members.Select(it => Tuple.Create(ShiftTimes(it.Item1, LeadOverDatabaseClock), it.Item2))],
            data.Version
        );

    private static MembershipEntry ShiftTimes(MembershipEntry entry, TimeSpan by) =>
        new()
        {
            SiloAddress = entry.SiloAddress,
            Status = entry.Status,
            SuspectTimes = entry.SuspectTimes?.Select(it => Tuple.Create(it.Item1, ShiftTimes(it.Item2, by))).ToList(),
            ProxyPort = entry.ProxyPort,
            HostName = entry.HostName,
            SiloName = entry.SiloName,
            RoleName = entry.RoleName,
            UpdateZone = entry.UpdateZone,
            FaultZone = entry.FaultZone,
            StartTime = ShiftTimes(entry.StartTime, by),
            IAmAliveTime = ShiftTimes(entry.IAmAliveTime, by),
        };

    /// <summary>Leaves a time that was never set unchanged.</summary>
    private static DateTime ShiftTimes(DateTime time, TimeSpan by) => time == default ? time : time + by;
}
