using System.Net;
using System.Net.Http.Json;

namespace NetworkBackend.Tests.Start;

/// <summary>The start that only verifies.</summary>
[Trait("Size", "long")]
public class VerifyingTheJournal
{
    [Theory, OnDatabases]
    public async Task verify_reports_an_intact_event_log_while_the_server_runs(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using var server = await Begun(database);

        await Verifies(database, 0, "The event log is intact: ");
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "sagatun")).StatusCode);
        Assert.Equal(0, await server.Stop());
        await Verifies(database, 0, " texts.");
    }

    [Theory, OnDatabases]
    public async Task verify_names_the_stream_and_version_of_a_changed_event(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await (await Begun(database)).DisposeAsync();
        await Tamper(database, "UPDATE journal SET payload = '{}' WHERE stream = 'centre/o:kbt'");

        await Verifies(
            database,
            1,
            "The event log is not intact in centre/o:kbt at version 1: The event was changed after it was written."
        );
    }

    [Theory, OnDatabases]
    public async Task verify_reports_a_changed_text_and_a_text_removed_without_redaction(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await (await Begun(database)).DisposeAsync();
        await Tamper(database, "UPDATE content SET body = 'Noe annet'");
        await Verifies(database, 1, "was changed after it was written.");

        await Tamper(database, "UPDATE content SET redacted = TRUE, title = '', summary = '', body = ''");
        await Verifies(database, 1, "was removed without a redaction.");
    }

    [Theory, OnDatabases]
    public async Task verify_detects_events_cut_off_the_end_of_the_log(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using (var server = await Begun(database))
        {
            Assert.Equal(0, await server.Stop());
        }

        await Tamper(
            database,
            "DELETE FROM journal WHERE position = (SELECT position FROM journal_head); UPDATE journal_head SET position = position - 1"
        );

        await Verifies(database, 1, "but there is an anchor at");
    }

    [Theory, OnDatabases]
    public async Task verify_fails_without_a_database_and_creates_no_files(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using var verifying = Server.Begin([.. Server.Places(database), "--verify"]);

        Assert.Equal(1, await verifying.WaitForExit());
        Assert.NotEmpty(Assert.Single(verifying.Errors.Split('\n')));
        Assert.Empty(Directory.GetFiles(database.Folder));
    }

    private static async Task<Server> Begun(FreshDatabase database)
    {
        var server = await Server.StartOn(database);
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        var update = ExampleItems.Update("kbt", body: "Noe");
        Assert.Equal(HttpStatusCode.Created, (await server.Operator.PostAsJsonAsync("/v1/updates", update)).StatusCode);
        return server;
    }

    private static async Task Verifies(FreshDatabase database, int code, string sentence)
    {
        await using var verifying = Server.Begin([.. Server.Places(database), "--verify"]);

        Assert.Equal((code, ""), (await verifying.WaitForExit(), verifying.Errors));
        Assert.Contains(sentence, verifying.Output.Split('\n')[^1], StringComparison.Ordinal);
    }

    private static async Task Tamper(FreshDatabase database, string sql)
    {
        await using var connected = OpenStorage.Connect(database.Options);
        await connected.RunInTransaction(async session =>
        {
            await session.RunScript(sql);
            await session.Commit();
            return true;
        });
    }
}
