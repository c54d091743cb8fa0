using System.Net;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

[Trait("Size", "long")]
public class RestoringAnother
{
    /// <summary>Its anchors go on in another way than the journal of the right one.</summary>
    [Theory, OnDatabases]
    public async Task the_right_backup_can_be_restored_after_a_wrong_one_was_restored_and_used(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        var (older, newer) = (
            Path.Combine(Databases.CreateFolder(), "older"),
            Path.Combine(Databases.CreateFolder(), "newer")
        );
        await Write(home, "kbt");
        await Backup(home, older);
        await Write(home, "sagatun", "varres", "bikuben");
        await Backup(home, newer);
        await using var wrong = await Installation.Nonexistent(kind);
        Directory.CreateDirectory(wrong.Folder);
        Bring(home, wrong, "anchors.log", "operator.key");
        await Restore(wrong, older);
        await Write(wrong, "rom-agder");

        await using var right = await Installation.Nonexistent(kind);
        Directory.CreateDirectory(right.Folder);
        Bring(wrong, right, "anchors.log");
        await Restore(right, newer);

        Assert.Equal(0, (await right.RunCommand("--verify")).Code);
        await using var server = await right.Start();
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/v1/centres/bikuben")).StatusCode);
        Assert.Equal(
            2,
            (await File.ReadAllLinesAsync(Path.Combine(right.Folder, "anchors.log"))).Count(it =>
                it.Contains(" restored ", StringComparison.Ordinal)
            )
        );
    }

    /// <summary>The patience for statements is for those who serve.</summary>
    [PostgresFact]
    public async Task a_restore_ignores_the_statement_timeout()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Postgres);
        await Write(home, "kbt");
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        await Backup(home, backup);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        Directory.CreateDirectory(target.Folder);
        StorageOptions options = new()
        {
            PostgresConnectionString = target.Connection,
            DataFolder = target.Folder,
            StatementTimeout = TimeSpan.FromMilliseconds(1),
        };

        await new Restoration(options, new PostgresCopy(options), new(target.Folder, null, null)).Run(
            new(backup, RestorePurpose.RealServer),
            _ => { },
            CancellationToken.None
        );

        await using var server = await target.Start();
    }

    [PostgresFact]
    public async Task a_backup_with_the_wrong_data_folder_succeeds_but_warns_that_anchors_log_is_missing()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Postgres);
        await Write(home, "kbt");
        Installation mistaken = new(DatabaseKind.Postgres, Databases.CreateFolder(), home.Connection);

        var (right, said) = await home.RunCommand("--backup-to", Path.Combine(Databases.CreateFolder(), "backup"));
        var (wrong, warned) = await mistaken.RunCommand(
            "--backup-to",
            Path.Combine(Databases.CreateFolder(), "backup")
        );

        Assert.Equal((0, 0), (right, wrong));
        Assert.DoesNotContain("There is no anchors.log", said, StringComparison.Ordinal);
        Assert.Contains(
            $"There is no anchors.log in '{mistaken.Folder}', so the backup has no anchors",
            warned,
            StringComparison.Ordinal
        );
    }

    private static async Task Write(Installation target, params string[] centres)
    {
        await using var server = await target.Start();
        foreach (var centre in centres)
        {
            var key = await File.ReadAllTextAsync(Path.Combine(target.Folder, "operator.key"));
            Assert.Equal(
                HttpStatusCode.Created,
                (await Story.PutCentre(server.CreateClient(key.Trim()), centre)).StatusCode
            );
        }

        Assert.Equal(0, await server.Stop());
    }

    private static async Task Backup(Installation home, string backup)
    {
        var (code, said) = await home.RunCommand("--backup-to", backup, "--with-secrets");
        Assert.True(code == 0, said);
    }

    private static async Task Restore(Installation target, string backup)
    {
        var (code, said) = await target.RunCommand("--real-server", "--restore-from", backup);
        Assert.True(code == 0, said);
    }

    private static void Bring(Installation from, Installation to, params string[] files)
    {
        foreach (var file in files)
        {
            File.Copy(Path.Combine(from.Folder, file), Path.Combine(to.Folder, file));
        }
    }
}
