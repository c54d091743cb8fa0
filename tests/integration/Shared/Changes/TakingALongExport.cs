using System.Diagnostics;
using NetworkBackend.Centres;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Faults;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Changes;

/// <summary>However much there is, no more of it is in memory than one part, and each thing is in one.</summary>
[Trait("Size", "long")]
public class TakingALongExport
{
    private const int AtOnce = 100_000;
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly int many = Trials.Size(5_500, 100_000, 1_000_000);

    [Theory, OnDatabases]
    public async Task a_large_export_is_complete_and_comes_in_parts_of_bounded_size(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.StartQuietly(database, _ => { });
        await Fill(silo.Get<IDatabase>());

        var (count, parts, most, last) = (0, 0, 0L, "");
        var watch = Stopwatch.StartNew();
        for (var isEnd = false; !isEnd; parts++)
        {
            var slice = await silo.Grains.ExportQueries.ListResources<CentreView>(
                new(long.MaxValue, last, null),
                CancellationToken.None
            );
            Assert.InRange(slice.Items.Length, 1, 1000);
            Assert.All(slice.Items, it => Assert.True(string.CompareOrdinal(last, last = it.Id.Value) < 0));
            (count, isEnd, most) = (
                count + slice.Items.Length,
                slice.IsEnd,
                Math.Max(most, GC.GetTotalMemory(forceFullCollection: parts % 100 == 0))
            );
        }

        Assert.Equal(many, count);
        var madeUp = await silo.Grains.ExportQueries.ListResources<CentreView>(
            new(long.MaxValue, null, "zzz"),
            CancellationToken.None
        );
        Assert.Equal((1000, false), (madeUp.Items.Length, madeUp.IsEnd));
        Trials.Note(
            $"export, {kind}: {count} things in {parts} parts, {watch.Elapsed.TotalSeconds:0.0} s, at most {most >> 20} MB of memory in use"
        );
    }

    /// <summary>As many centres as the journal would have, each with one event.</summary>
    private static async Task Fill(IDatabase database)
    {
        CentreCreated created = new(new(CentreKind.Local, "Senteret", null, null, null, null, [], [], null));
        var (type, payload) = (EventJson<CentreEvent>.NameOf(created), EventJson<CentreEvent>.Write(created));
        for (var from = 1; from <= many; from += AtOnce)
        {
            await database.RunInTransaction(async session =>
            {
                var last = (long)Math.Min(many, from + AtOnce - 1);
                var hash = new byte[32];
                await session.Execute(
                    $"""
                    WITH RECURSIVE n(i) AS (SELECT {(long)from} UNION ALL SELECT i + 1 FROM n WHERE i < {last})
                    INSERT INTO journal (position, stream, version, type, payload, role, at, hash)
                    SELECT 1000 + i, 'centre/o:many-' || CAST(10000000 + i AS TEXT), 1, {type}, {payload}, 'operator', {noon}, {hash} FROM n
                    """
                );
                await session.Commit();
                return true;
            });
        }
    }
}
