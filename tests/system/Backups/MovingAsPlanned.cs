using System.Net;
using System.Net.Http.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

[Trait("Size", "long")]
public class MovingAsPlanned
{
    [Fact]
    public Task a_planned_move_tells_nobody_of_a_loss() => AssertMove(DatabaseKind.Sqlite, isOldServerUsedAgain: false);

    [PostgresFact]
    public Task a_planned_move_on_postgres_tells_nobody_of_a_loss() =>
        AssertMove(DatabaseKind.Postgres, isOldServerUsedAgain: false);

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public Task a_revocation_after_the_backup_is_repeated_and_reveals_the_loss(DatabaseKind kind) =>
        AssertMove(kind, isOldServerUsedAgain: true);

    private static async Task AssertMove(DatabaseKind kind, bool isOldServerUsedAgain)
    {
        await using var old = await Installation.CreateEmpty(kind);
        var key = await CreateCentreWithKey(old);
        var backups = Databases.CreateFolder();
        var backup = Path.Combine(backups, "last");
        Assert.Equal(0, (await old.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        await using var moved = await Installation.CreateEmpty(kind);
        File.Copy(Path.Combine(old.Folder, "operator.key"), Path.Combine(moved.Folder, "operator.key"));
        var refused = await moved.RunCommand("--restore-from", backups, "--planned-move");
        Assert.Contains("not a folder of backups", refused.Said, StringComparison.Ordinal);
        Assert.Equal(0, (await moved.RunCommand("--restore-from", backup, "--planned-move")).Code);
        if (isOldServerUsedAgain)
        {
            await Revoke(old, key);
            await AssertRefusedWithNewerErasures(old, backup);
            await AssertRefusedBesideNewerBackup(old, backup);
            CopyErasures(old, moved);
        }

        await using var server = await moved.Start();
        var tasks = await server.Operator.GetStringAsync("/v1/centres/kbt/waiting");
        Assert.Equal(isOldServerUsedAgain, tasks.Contains("restore.check", StringComparison.Ordinal));
        var keys = await server.Operator.GetStringAsync("/v1/keys");
        Assert.Equal(isOldServerUsedAgain, keys.Contains("\"revoked\":\"", StringComparison.Ordinal));
    }

    private static async Task AssertRefusedWithNewerErasures(Installation old, string backup)
    {
        await using var target = await Installation.CreateEmpty(old.Kind);
        CopyErasures(old, target);
        var refused = await target.RunCommand("--restore-from", backup, "--planned-move");
        Assert.Contains("was used after this backup", refused.Said, StringComparison.Ordinal);
    }

    private static async Task AssertRefusedBesideNewerBackup(Installation old, string backup)
    {
        Assert.Equal(0, (await old.RunCommand("--backup-to", $"{backup}-but-newer")).Code);
        await using var target = await Installation.CreateEmpty(old.Kind);
        var refused = await target.RunCommand("--restore-from", backup, "--planned-move");
        Assert.Contains("-but-newer' shows that", refused.Said, StringComparison.Ordinal);
    }

    private static void CopyErasures(Installation from, Installation to) =>
        File.Copy(Path.Combine(from.Folder, "erased.log"), Path.Combine(to.Folder, "erased.log"), overwrite: true);

    internal static async Task<Uri> CreateCentreWithKey(Installation installation)
    {
        await using var server = await installation.Start();
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        var key = new
        {
            label = "Nettside",
            organisation = "kbt",
            role = "editor",
        };
        using var issued = await server.Operator.PostAsJsonAsync("/v1/keys", key);
        Assert.Equal(0, await server.Stop());
        return issued.Headers.Location!;
    }

    internal static async Task Revoke(Installation installation, Uri key)
    {
        await using var server = await installation.Start();
        using var revoked = await server.Operator.DeleteAsync(key);
        revoked.EnsureSuccessStatusCode();
        Assert.Equal(0, await server.Stop());
    }
}
