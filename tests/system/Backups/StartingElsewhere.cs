using System.Net;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

/// <summary>A restored PostgreSQL database and another data folder than the one that was restored.</summary>
[Trait("Size", "long")]
public class StartingElsewhere
{
    [PostgresFact]
    public async Task a_restored_database_does_not_start_from_another_folder_without_the_restore_marker()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Postgres);
        string cursor,
            since;
        await using (var server = await home.Start())
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
            cursor = await Installation.ReadCursor(server);
            Assert.Equal(0, await server.Stop());
        }

        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await home.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        await using var restored = await Installation.Nonexistent(DatabaseKind.Postgres);
        Assert.Equal(0, (await restored.RunCommand("--real-server", "--restore-from", backup)).Code);
        await using var elsewhere = Beside(restored, home);

        var (code, said) = await elsewhere.RunCommand("--port", "0", "--empty");
        Assert.Equal(1, code);
        Assert.Contains("copy restored.due here", Assert.Single(said.Split('\n')), StringComparison.Ordinal);

        File.Copy(Path.Combine(restored.Folder, "restored.due"), Path.Combine(elsewhere.Folder, "restored.due"));
        await using (var server = await elsewhere.Start())
        {
            Assert.Equal(HttpStatusCode.Gone, (await server.Client.GetAsync(cursor)).StatusCode);
            since = await Installation.ReadCursor(server);
            Assert.Equal(0, await server.Stop());
        }

        await using var third = Beside(restored, home);
        await using var later = await third.Start();
        Assert.Equal(HttpStatusCode.OK, (await later.Client.GetAsync(since)).StatusCode);
    }

    [PostgresFact]
    public async Task the_restored_option_begins_a_new_epoch_from_another_data_folder()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Postgres);
        string cursor;
        await using (var server = await home.Start())
        {
            cursor = await Installation.ReadCursor(server);
            Assert.Equal(0, await server.Stop());
        }

        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await home.RunCommand("--backup-to", backup, "--with-secrets")).Code);
        await using var restored = await Installation.Nonexistent(DatabaseKind.Postgres);
        Assert.Equal(0, (await restored.RunCommand("--real-server", "--restore-from", backup)).Code);
        await using var elsewhere = Beside(restored, home);
        await using (var told = Server.Begin([.. elsewhere.Places, "--port", "0", "--empty", "--restored"]))
        {
            await told.WaitUntilStarted();
            Assert.Equal(HttpStatusCode.Gone, (await told.Client.GetAsync(cursor)).StatusCode);
            Assert.Equal(0, await told.Stop());
        }

        await using var next = await elsewhere.Start();
        Assert.Equal(HttpStatusCode.Gone, (await next.Client.GetAsync(cursor)).StatusCode);
    }

    private static Installation Beside(Installation restored, Installation home)
    {
        Installation made = new(DatabaseKind.Postgres, Databases.CreateFolder(), restored.Connection);
        made.TakeSecrets(home);
        return made;
    }
}
