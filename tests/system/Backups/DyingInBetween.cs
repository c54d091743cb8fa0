using System.Net;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

/// <summary>A backup and a restore that are killed between two lines.</summary>
[Trait("Size", "long")]
public class DyingInBetween
{
    public static TheoryData<DatabaseKind> Kinds => Databases.All;

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_killed_backup_is_refused_by_a_restore_as_incomplete(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        await Write(home);
        var backup = Path.Combine(Databases.CreateFolder(), "backup");

        Assert.Equal(137, (await home.RunUntilKilled("backup-copied", "--backup-to", backup)).Code);

        var left = Assert.Single(Directory.GetFileSystemEntries(Path.GetDirectoryName(backup)!));
        await using var other = await Installation.Nonexistent(kind);
        other.TakeSecrets(home);
        var (code, said) = await other.RunCommand("--real-server", "--restore-from", left);
        Assert.Equal(1, code);
        Assert.Contains("is not a complete backup", said, StringComparison.Ordinal);
        Assert.Equal(0, (await home.RunCommand("--backup-to", backup)).Code);
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_killed_restore_refuses_the_start_until_restored_again(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        await Write(home);
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await home.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        await using var other = await Installation.Nonexistent(kind);

        Assert.Equal(
            137,
            (await other.RunUntilKilled("restore-settled", "--real-server", "--restore-from", backup)).Code
        );

        var (code, said) = await other.RunCommand("--port", "0");
        Assert.Equal(1, code);
        Assert.Contains("contains an incomplete restore", said, StringComparison.Ordinal);
        await other.Drop();
        (code, said) = await other.RunCommand("--real-server", "--restore-from", backup);
        Assert.True(code == 0, said);
        await using var restored = await other.Start();
        Assert.Equal(HttpStatusCode.OK, (await restored.Client.GetAsync("/v1/centres/kbt")).StatusCode);
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task the_next_start_completes_a_restore_after_the_first_start_was_killed(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        var cursor = await Write(home);
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await home.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        await using var other = await Installation.Nonexistent(kind);
        Assert.Equal(0, (await other.RunCommand("--real-server", "--restore-from", backup)).Code);

        Assert.Equal(137, (await other.RunUntilKilled("restore-raised", "--port", "0", "--empty")).Code);

        await using (var next = await other.Start())
        {
            Assert.Equal(HttpStatusCode.Gone, (await next.Client.GetAsync(cursor)).StatusCode);
            Assert.Equal(0, await next.Stop());
        }

        Assert.False(File.Exists(Path.Combine(other.Folder, "restored.due")));
        Assert.Equal(0, (await other.RunCommand("--verify")).Code);
    }

    [Theory, MemberData(nameof(Kinds))]
    public async Task a_restore_succeeds_despite_half_written_files_from_an_earlier_attempt(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        await Write(home);
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await home.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        await using var other = await Installation.Nonexistent(kind);
        Directory.CreateDirectory(other.Folder);
        await File.WriteAllTextAsync(Path.Combine(other.Folder, "journal.key.part"), "00");
        await File.WriteAllTextAsync(Path.Combine(other.Folder, "restored.due.part"), "");

        var (code, said) = await other.RunCommand("--real-server", "--restore-from", backup);

        Assert.True(code == 0, said);
    }

    /// <summary>
    /// The copy may also run elsewhere: what was restored for one database says nothing about another.
    /// </summary>
    [Theory, MemberData(nameof(Kinds))]
    public async Task a_restore_marker_of_another_database_refuses_the_start(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        await Write(home);
        await File.WriteAllTextAsync(Path.Combine(home.Folder, "restored.due"), "another\n");

        var (code, said) = await home.RunCommand("--port", "0");

        Assert.Equal(1, code);
        Assert.Contains("belongs to the restore of another database", said, StringComparison.Ordinal);
    }

    private static async Task<string> Write(Installation home)
    {
        await using var server = await home.Start();
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        var cursor = await Installation.ReadCursor(server);
        Assert.Equal(0, await server.Stop());
        return cursor;
    }
}
