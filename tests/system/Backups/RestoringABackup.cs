using System.Net;
using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

[Collection(Server.Scripts)]
public class RestoringABackup
{
    [Theory, OnDatabases]
    public async Task a_restore_contains_every_write_acknowledged_before_the_backup_began(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        await using var other = await Installation.Nonexistent(kind);
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        string[] before;
        string key,
            seen;
        await using (var first = await home.Start())
        {
            key = first.OperatorKey;
            Assert.Equal(0, await first.Stop());
        }

        await using (var server = await home.Start())
        {
            await using Writers writers = new(server.Operator);
            await writers.WaitForCount(30);
            seen = await server.Client.GetStringAsync("/v1/changes?limit=5");
            before = [.. writers.Acknowledged];
            var (made, said) = await home.RunScript("backup.sh", "--to", backup, "--data", home.Folder);

            Assert.True(made == 0, said);
            Assert.Contains("It does not contain journal.key and keys.secret", said, StringComparison.Ordinal);
            await writers.WaitForCount(writers.Acknowledged.Count + 10);
            await writers.DisposeAsync();
            Assert.Equal(0, await server.Stop());
        }

        Assert.Equal(
            Files(kind),
            Directory.GetFiles(backup).Select(it => Path.GetFileName(it)!).Order(StringComparer.Ordinal)
        );
        other.TakeSecrets(home);
        File.Copy(Path.Combine(home.Folder, "anchors.log"), Path.Combine(other.Folder, "anchors.log"));
        Assert.True(
            new FileInfo(Path.Combine(backup, "anchors.log")).Length
                < new FileInfo(Path.Combine(other.Folder, "anchors.log")).Length
        );
        var (restored, told) = await other.RunScript(
            "restore.sh",
            "--real-server",
            "--from",
            backup,
            "--data",
            other.Folder
        );
        Assert.True(restored == 0, told);
        Assert.Contains("The event log is intact: ", told, StringComparison.Ordinal);
        Assert.Equal(0, (await other.RunCommand("--verify")).Code);

        var cursor = Next(seen);
        string since;
        await using (var server = await other.Start())
        {
            Assert.Empty(await Missing(server, before));
            Assert.Equal(HttpStatusCode.Gone, (await server.Client.GetAsync(cursor)).StatusCode);
            Assert.Equal(
                HttpStatusCode.Created,
                (await Story.PutCentre(server.CreateClient(key), "sagatun")).StatusCode
            );
            since = await Installation.ReadCursor(server);
            Assert.Equal(0, await server.Stop());
        }

        await using var next = await other.Start();
        Assert.Equal(HttpStatusCode.OK, (await next.Client.GetAsync(since)).StatusCode);
        Assert.Equal(HttpStatusCode.Gone, (await next.Client.GetAsync(cursor)).StatusCode);
        Assert.Equal(0, (await other.RunCommand("--verify")).Code);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    [Trait("Size", "long")]
    public async Task a_backup_with_secrets_can_be_restored_without_other_files(DatabaseKind kind)
    {
        await using var home = await Installation.CreateEmpty(kind);
        await using var other = await Installation.Nonexistent(kind);
        await using (var server = await home.Start())
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        }

        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await home.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        Assert.All(Directory.GetFiles(backup), file =>
            Assert.True(
                OperatingSystem.IsWindows()
                    || File.GetUnixFileMode(file) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
            )
        );
        var (code, said) = await other.RunCommand("--real-server", "--restore-from", backup);

        Assert.True(code == 0, said);
        await using var restored = await other.Start();
        Assert.Equal(HttpStatusCode.OK, (await restored.Client.GetAsync("/v1/centres/kbt")).StatusCode);
        Assert.Equal(
            await File.ReadAllTextAsync(Path.Combine(home.Folder, "keys.secret")),
            (await File.ReadAllTextAsync(Path.Combine(other.Folder, "keys.secret"))).Trim()
        );
    }

    private static string[] Files(DatabaseKind kind) =>
        kind == DatabaseKind.Sqlite
            ? ["anchors.log", "erased.log", "manifest.json", "network.db"]
            : ["anchors.log", "database.dump", "erased.log", "files.copy", "manifest.json"];

    private static string Next(string page)
    {
        using var json = JsonDocument.Parse(page);
        return json.RootElement.GetProperty("next").GetString()!;
    }

    private static async Task<IReadOnlyList<string>> Missing(Server server, IEnumerable<string> centres)
    {
        List<string> missing = [];
        foreach (var centre in centres)
        {
            if ((await server.Client.GetAsync($"/v1/centres/{centre}")).StatusCode != HttpStatusCode.OK)
            {
                missing.Add(centre);
            }
        }

        return missing;
    }
}
