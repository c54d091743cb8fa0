using NetworkBackend.Silo.Storage.Chain;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "rest")]
public class Anchoring
{
    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_anchor_line_is_written_only_when_there_are_new_events(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var anchors = storage.Get<Anchors>();
        await anchors.AddAnchor(CancellationToken.None);
        await storage.Append(Request("update/u:1", 0, "a", "b"));
        await anchors.AddAnchor(CancellationToken.None);
        await anchors.AddAnchor(CancellationToken.None);
        await storage.Append(Request("update/u:1", 2, "c"));
        await anchors.AddAnchor(CancellationToken.None);

        var lines = await File.ReadAllLinesAsync(Path.Combine(database.Folder, "anchors.log"));
        Assert.Equal(["2", "3"], lines.Select(line => line.Split(' ')[0]));
        Assert.Equal(3, anchors.LastAnchoredPosition());
        Assert.Null((await storage.Verify()).Break);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task anchoring_recovers_from_a_half_written_line(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var anchors = storage.Get<Anchors>();
        await storage.Append(Request("update/u:1", 0, "a", "b"));
        await anchors.AddAnchor(CancellationToken.None);
        await File.AppendAllTextAsync(Path.Combine(database.Folder, "anchors.log"), "3 ab");
        await storage.Append(Request("update/u:1", 2, "c"));

        await anchors.AddAnchor(CancellationToken.None);

        Assert.Equal(2, (await File.ReadAllLinesAsync(Path.Combine(database.Folder, "anchors.log"))).Length);
        Assert.Null((await storage.Verify()).Break);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task verification_detects_a_changed_anchor_line(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a", "b"));
        await storage.Get<Anchors>().AddAnchor(CancellationToken.None);
        var file = Path.Combine(database.Folder, "anchors.log");
        await File.WriteAllTextAsync(
            file,
            (await File.ReadAllTextAsync(file)).Replace("2 ", "1 ", StringComparison.Ordinal)
        );

        Assert.Contains("do not match their anchor", (await storage.Verify()).Break?.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task finding_the_last_anchor_reads_only_the_end_of_a_long_file()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await Open(database);
        var file = Path.Combine(database.Folder, "anchors.log");
        await File.WriteAllTextAsync(
            file,
            string.Concat(Enumerable.Repeat("no anchor of ours\n", 1_000_000))
                + $"1 {new string('a', 64)} 2026-03-01T12:00:00.0000000+00:00\n2 half"
        );
        await storage.Append(Request("update/u:1", 0, "a", "b"));
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Equal(1, storage.Get<Anchors>().LastAnchoredPosition());

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
    }

    [Fact]
    public async Task verification_reports_an_unreadable_anchor_line()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a", "b"));
        await storage.Get<Anchors>().AddAnchor(CancellationToken.None);
        await File.AppendAllTextAsync(Path.Combine(database.Folder, "anchors.log"), "nonsense\n");

        Assert.Equal(
            new JournalBreak(3, null, null, "A line of anchors.log is unreadable."),
            (await storage.Verify()).Break
        );
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task anchoring_fails_when_the_end_of_the_event_log_was_cut_off(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a", "b"));
        await storage.Get<Anchors>().AddAnchor(CancellationToken.None);
        await storage.Run("DELETE FROM journal WHERE version = 2; UPDATE journal_head SET position = 1");

        await Assert.ThrowsAsync<InvalidDataException>(() => storage.Get<Anchors>().AddAnchor(CancellationToken.None));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_anchor_is_written_at_shutdown(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var service = storage
            .Get<IEnumerable<Microsoft.Extensions.Hosting.IHostedService>>()
            .OfType<AnchorService>()
            .Single();
        await service.StartAsync(CancellationToken.None);
        await storage.Append(Request("update/u:1", 0, "a", "b"));

        await service.StopAsync(CancellationToken.None);

        Assert.Equal(2, storage.Get<Anchors>().LastAnchoredPosition());
    }

    /// <summary>Requests that lasted, or Orleans waiting for its database, have used up the host's time.</summary>
    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_anchor_is_written_even_when_the_shutdown_timeout_has_passed(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var service = storage
            .Get<IEnumerable<Microsoft.Extensions.Hosting.IHostedService>>()
            .OfType<AnchorService>()
            .Single();
        await service.StartAsync(CancellationToken.None);
        await storage.Append(Request("update/u:1", 0, "a", "b"));

        await service.StopAsync(new CancellationToken(canceled: true));

        Assert.Equal(2, storage.Get<Anchors>().LastAnchoredPosition());
    }

    /// <summary>
    /// The process may be killed before the database is back, and an older copy be in its place then.
    /// </summary>
    [PostgresFact]
    public async Task the_newest_position_is_saved_to_a_file_as_soon_as_the_lock_connection_breaks()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a", "b"));
        var newest = Path.Combine(database.Folder, "anchors.newest");
        Assert.False(File.Exists(newest));

        await storage.BreakLocks();

        await Waiting.Until(() => Task.FromResult(File.Exists(newest)));
        Assert.StartsWith("2 ", await File.ReadAllTextAsync(newest), StringComparison.Ordinal);
    }
}
