using System.Runtime.Versioning;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>Runs compose-backup.sh with stand-ins for docker, and for df on a disk with room for three dumps.</summary>
[Trait("Size", "long")]
[UnsupportedOSPlatform("windows")]
public sealed class BackingUpTheComposeCluster : IDisposable
{
    private const int DumpBytes = 1_024_000;

    private readonly string _folder = Databases.CreateFolder();

    public BackingUpTheComposeCluster()
    {
        Directory.CreateDirectory($"{_folder}/deploy/secrets");
        Directory.CreateDirectory($"{_folder}/backups");
        File.Copy($"{DeploymentFile.Root}/compose-backup.sh", $"{_folder}/deploy/compose-backup.sh");
        WriteProgram("df", "echo; echo disk 3500 0 $((3500 - $(du -sk backups | cut -f 1)))");
        WriteProgram("dump", $"head -c {DumpBytes} /dev/urandom");
        WriteProgram(
            "docker",
            """
            case "$*" in
              *pg_dump*) dump ;;
              *psql*) echo "${*: -1}" >>reports.sql ;;
              *) : >backups/part ;;
            esac
            """
        );
    }

    private string[] Files =>
        [.. new DirectoryInfo($"{_folder}/backups").GetFiles().Select(it => it.Name).Order(StringComparer.Ordinal)];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [PostgresFact]
    public async Task the_first_backup_records_its_success_and_the_disk_shortfall_in_the_database()
    {
        Assert.StartsWith("The disk lacks", await BackUp(), StringComparison.Ordinal);

        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        foreach (var statement in await File.ReadAllLinesAsync($"{_folder}/reports.sql"))
        {
            await storage.Run(statement);
        }

        var ended = File.GetLastWriteTimeUtc($"{_folder}/reports.sql");
        Assert.Equal(BackupState.Recent, await BackupTimestamp.ReadBackupState(storage.Database, ended, default));
        Assert.InRange(
            await BackupShortfall.ReadMissingBytes(storage.Database, default),
            28 * DumpBytes,
            30 * DumpBytes
        );
    }

    [Fact]
    public async Task keeping_fewer_nights_deletes_older_dumps_and_ends_the_warning()
    {
        await File.WriteAllTextAsync($"{_folder}/deploy/secrets/environment", "NETWORK_KEEP_BACKUPS=1\n");
        AddFiles("2001.dump");
        var oldPath = $"{_folder}/backups/2001.dump";
        File.SetLastWriteTimeUtc(oldPath, File.GetLastWriteTimeUtc(oldPath).AddDays(-1));

        Assert.Empty(await BackUp());
        Assert.DoesNotContain("2001.dump", Files);
    }

    [Fact]
    public async Task a_full_disk_loses_only_its_oldest_dump_and_the_rest_of_an_interrupted_one()
    {
        AddFiles("2001.dump", "2002.dump", "2003.dump", "part");

        Assert.Contains("2001.dump early", await BackUp(), StringComparison.Ordinal);
        Assert.Matches(@"^2002.dump 2003.dump [\d-]+.dump erased.log$", string.Join(' ', Files));
    }

    [Fact]
    public async Task no_dump_is_deleted_if_deleting_would_not_free_enough_space()
    {
        string[] before = ["2001.dump", "2002.dump", "other-1", "other-2"];
        AddFiles(before);

        await BackUp(exitCode: 1);

        Assert.Equal(before, Files);
    }

    [Theory, InlineData("echo half; exit 1"), InlineData("head -c 4000000 /dev/zero; exit 0")]
    public async Task a_broken_or_too_large_dump_leaves_no_file(string dump)
    {
        AddFiles("2001.dump");
        WriteProgram("dump", dump);

        Assert.Contains("No backup was made", await BackUp(exitCode: 1), StringComparison.Ordinal);
        Assert.Equal("2001.dump", Assert.Single(Files));
        Assert.DoesNotContain(
            "'backup'",
            await File.ReadAllTextAsync($"{_folder}/reports.sql"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task a_second_backup_at_the_same_time_is_refused()
    {
        WriteProgram("dump", "mkdir once && bash deploy/compose-backup.sh; echo whole");

        Assert.Contains("Another backup", await BackUp(), StringComparison.Ordinal);
        Assert.Equal("whole\n", await File.ReadAllTextAsync($"{_folder}/backups/{Files[0]}"));
    }

    /// <summary>Returns the warnings.</summary>
    private async Task<string> BackUp(int exitCode = 0)
    {
        await using var script = Server.StartInstalled(
            "env",
            $"PATH={_folder}:/usr/bin:/bin",
            "bash",
            $"{_folder}/deploy/compose-backup.sh"
        );
        Assert.Equal(exitCode, await script.WaitForExit());
        return script.Errors;
    }

    private void AddFiles(params string[] names)
    {
        foreach (var name in names)
        {
            File.WriteAllBytes($"{_folder}/backups/{name}", new byte[DumpBytes]);
        }
    }

    private void WriteProgram(string name, string commands)
    {
        File.WriteAllText($"{_folder}/{name}", $"#!/bin/bash\n{commands}\n");
        File.SetUnixFileMode(
            $"{_folder}/{name}",
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
        );
    }
}
