using System.Net;
using NetworkBackend.Silo.Engine;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Tests.Cluster;

/// <summary>A silo whose clock is an hour ahead of the database's and of all others'.</summary>
[Trait("Size", "rest")]
public class JudgingByOneClock
{
    private static readonly TimeSpan hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan minute = TimeSpan.FromMinutes(1);
    private static readonly SiloAddress silo = SiloAddress.New(new IPEndPoint(IPAddress.Loopback, 11111), 1);

    [PostgresFact]
    public async Task membership_times_are_converted_between_a_skewed_silo_clock_and_the_database_clock()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        KeptMembers kept = new();
        SteppingClock ahead = new(TestClock.Real.GetUtcNow() + hour);
        MembershipByDatabaseClock members = new(kept, storage.Database, ahead);

        // Another silo, whose clock is right, has just written that it is alive.
        var now = TestClock.Real.GetUtcNow().UtcDateTime;
        kept.Entries.Add(
            new()
            {
                SiloAddress = silo,
                IAmAliveTime = now,
                StartTime = now,
                SuspectTimes = [Tuple.Create(silo, now)],
            }
        );
        var seen = Assert.Single((await members.ReadAllAsync(CancellationToken.None)).Members).Item1;

        Assert.All([seen.IAmAliveTime, seen.StartTime, seen.SuspectTimes![0].Item2], it =>
            Assert.InRange(it, ahead.GetUtcNow().UtcDateTime - minute, ahead.GetUtcNow().UtcDateTime + minute)
        );

        // What this one writes, the others compare with their clocks.
        await members.UpdateIAmAliveAsync(
            new() { SiloAddress = silo, IAmAliveTime = ahead.GetUtcNow().UtcDateTime },
            CancellationToken.None
        );
        Assert.InRange(kept.Entries[^1].IAmAliveTime, now - minute, now + minute);
    }

    /// <summary>Orleans ends a silo that finds a later one at its own address.</summary>
    [PostgresFact]
    public async Task joining_deletes_a_membership_row_with_a_future_generation_at_the_silos_own_address()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        LocalSilo silo = new();
        var later = silo.SiloAddress.Generation + 1;
        await storage.Run(
            $"""
            INSERT INTO membership (deployment, address, port, generation, silo_name, host_name, status, proxy_port, start_time, alive_time) VALUES
              ('network', '127.0.0.1', 11111, {later}, 'a', 'a', 6, 0, now(), now()), ('network', '127.0.0.1', 11111, 5, 'a', 'a', 6, 0, now(), now()),
              ('network', '127.0.0.1', 11112, {later}, 'a', 'a', 6, 0, now(), now())
            """
        );
        SiloSettings settings = new() { DataFolder = database.Folder, Cluster = new(IPAddress.Loopback, 11111, 30000) };

        await new ClusterJoinDelay(settings, silo, storage.Database, TestClock.Real).WaitUntilSiloLivenessKnown(
            CancellationToken.None
        );

        Assert.Equal(
            new long[] { 5, later },
            await storage.ReadNumbers("SELECT generation::bigint AS number FROM membership ORDER BY generation")
        );
    }

    [PostgresFact]
    public async Task cleanup_deletes_old_membership_rows_of_every_status_except_active()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        await storage.Run(
            $"""
            INSERT INTO membership (deployment, address, port, generation, silo_name, host_name, status, proxy_port, start_time, alive_time)
            SELECT 'network', '127.0.0.1', 11111, status * 10 + days, 'a', 'a', status, 0, now(), now() - days * INTERVAL '1 day' FROM generate_series(1, 6) status, generate_series(0, 2, 2) days
            """
        );
        MembershipByDatabaseClock members = new(new KeptMembers(), storage.Database, TestClock.Real);
        await members.ReadAllAsync(CancellationToken.None);

        await members.CleanupDefunctSiloEntriesAsync(
            TestClock.Real.GetUtcNow() - TimeSpan.FromDays(1),
            CancellationToken.None
        );

        Assert.Equal(
            new long[] { 10, 20, 30, 32, 40, 50, 60 },
            await storage.ReadNumbers("SELECT generation::bigint AS number FROM membership ORDER BY generation")
        );
    }

    private sealed class KeptMembers : IMembershipTable
    {
        public List<MembershipEntry> Entries { get; } = [];

        public Task InitializeMembershipTable(bool tryInitTableVersion) => Task.CompletedTask;

        public Task DeleteMembershipTableEntries(string clusterId) => Task.CompletedTask;

        public Task CleanupDefunctSiloEntries(DateTimeOffset beforeDate) => Task.CompletedTask;

        public Task<MembershipTableData> ReadRow(SiloAddress key) => ReadAll();

        public Task<MembershipTableData> ReadAll() =>
            Task.FromResult(new MembershipTableData([.. Entries.Select(it => Tuple.Create(it, ""))], new(1, "")));

        public Task<bool> InsertRow(MembershipEntry entry, TableVersion tableVersion) => Keep(entry);

        public Task<bool> UpdateRow(MembershipEntry entry, string etag, TableVersion tableVersion) => Keep(entry);

        public Task UpdateIAmAlive(MembershipEntry entry) => Keep(entry);

        private Task<bool> Keep(MembershipEntry entry)
        {
            Entries.Add(entry);
            return Task.FromResult(true);
        }
    }

    private sealed class LocalSilo : ILocalSiloDetails
    {
        public SiloAddress SiloAddress { get; } =
            SiloAddress.New(IPAddress.Loopback, 11111, SiloAddress.AllocateNewGeneration());

        public SiloAddress GatewayAddress => SiloAddress;

        public string Name => "a";

        public string ClusterId => "network";

        public string DnsHostName => "a";
    }
}
