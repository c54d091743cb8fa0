namespace NetworkBackend.Tests.Backups;

[Trait("Size", "long")]
public class RehearsingARestore
{
    [Fact]
    public Task a_rehearsal_must_be_declared_and_leaves_nothing_for_the_real_server() => Rehearse(DatabaseKind.Sqlite);

    [PostgresFact]
    public Task a_rehearsal_on_postgres_must_be_declared_and_leaves_nothing_for_the_real_server() =>
        Rehearse(DatabaseKind.Postgres);

    private static async Task Rehearse(DatabaseKind kind)
    {
        await using var real = await Installation.CreateEmpty(kind);
        var key = await MovingAsPlanned.CreateCentreWithKey(real);
        var backups = Databases.CreateFolder();
        var backup = Path.Combine(backups, "real");
        Assert.Equal(0, (await real.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        await using var rehearsal = await Installation.CreateEmpty(kind);
        File.Copy(Path.Combine(real.Folder, "operator.key"), Path.Combine(rehearsal.Folder, "operator.key"));

        var unanswered = await rehearsal.RunCommand("--restore-from", backup);
        Assert.Equal(1, unanswered.Code);
        Assert.Matches("(?s)--restore-from .* --real-server.*--restore-from .* --rehearsal", unanswered.Said);

        Assert.Equal(0, (await rehearsal.RunCommand("--restore-from", backup, "--rehearsal")).Code);
        await RevokeOffline(rehearsal, key);
        Assert.Equal(ReadErasures(backup), ReadErasures(rehearsal.Folder));

        var rehearsed = Path.Combine(backups, "rehearsed");
        Assert.Equal(0, (await rehearsal.RunCommand("--backup-to", rehearsed, "--with-secrets")).Code);
        await using var next = await Installation.CreateEmpty(kind);
        Assert.Contains(
            "backup of a rehearsal",
            (await next.RunCommand("--restore-from", rehearsed, "--real-server")).Said,
            StringComparison.Ordinal
        );
        Assert.Equal(backup, (await next.RunCommand("--choose-backup", backups)).Said);

        File.Delete(Path.Combine(rehearsal.Folder, "rehearsal.log"));
        Assert.Contains(
            "This database is a rehearsal",
            (await rehearsal.RunCommand("--prepare")).Said,
            StringComparison.Ordinal
        );
    }

    private static async Task RevokeOffline(Installation rehearsal, Uri key)
    {
        await using var server = await rehearsal.Start();
        using var revoked = await server.Operator.DeleteAsync(key);
        Assert.True(revoked.IsSuccessStatusCode);
        Assert.StartsWith("offline", server.Line("Rehearsal"), StringComparison.Ordinal);
        Assert.Equal(0, await server.Stop());
    }

    private static string ReadErasures(string folder) => File.ReadAllText(Path.Combine(folder, "erased.log"));
}
