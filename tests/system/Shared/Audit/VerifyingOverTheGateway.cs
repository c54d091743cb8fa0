using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Audit;

[Trait("Size", "long")]
public class VerifyingOverTheGateway
{
    private const string Keep =
        "CREATE TABLE kept_journal AS SELECT * FROM journal; CREATE TABLE kept_content AS SELECT * FROM content; CREATE TABLE kept_head AS SELECT * FROM journal_head";
    private const string PutBack =
        "DELETE FROM journal; INSERT INTO journal SELECT * FROM kept_journal; DELETE FROM content; INSERT INTO content SELECT * FROM kept_content; DELETE FROM journal_head; INSERT INTO journal_head SELECT * FROM kept_head";

    [Theory, OnDatabases]
    public async Task the_verify_endpoint_reports_where_the_event_log_was_tampered_with(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        string id;
        await using (var first = await Server.StartOn(database))
        {
            id = await Write(first);
            Assert.Equal(0, await first.Stop()); // and with it, the journal is anchored
        }

        await using var server = await Server.StartOn(database);
        var (internally, thing) = ($"update/u:{id}", $"update/{id}");
        var whole = await Verify(server, "");
        Assert.Equal(JsonValueKind.Null, whole.GetProperty("broken").ValueKind);
        Assert.Equal(3, whole.GetProperty("checked").GetProperty("texts").GetInt64()); // with the profiles of two centres
        Assert.Equal((3, 1), Checked(await Verify(server, $"?stream={thing}")));

        await using var connected = OpenStorage.Connect(database.Options);
        await Run(connected, Keep);
        (string Sql, string? Stream, long? Version, string Problem)[] tamperings =
        [
            (
                $"UPDATE journal SET payload = '{{}}' WHERE stream = '{internally}' AND version = 3",
                thing,
                3,
                "was changed after it was written"
            ),
            (
                "UPDATE journal SET person = 'per-aaaaaaaaaaaa' WHERE stream = 'centre/o:kbt'",
                "centre/kbt",
                1,
                "was changed after it was written"
            ),
            (
                $"DELETE FROM journal WHERE stream = '{internally}' AND version = 2",
                thing,
                3,
                "Version 2 is missing before version 3."
            ),
            (
                $"UPDATE journal SET version = 9 WHERE stream = '{internally}' AND version = 1; UPDATE journal SET version = 1 WHERE stream = '{internally}' AND version = 2; UPDATE journal SET version = 2 WHERE stream = '{internally}' AND version = 9",
                thing,
                1,
                "was changed after it was written"
            ),
            (
                $"UPDATE content SET body = 'Noe annet' WHERE stream = '{internally}'",
                thing,
                null,
                "was changed after it was written."
            ),
        ];
        foreach (var (sql, stream, version, problem) in tamperings)
        {
            await Run(connected, sql);
            AssertBroken(await Verify(server, ""), stream, version, problem);
            AssertBroken(await Verify(server, $"?stream={stream}"), stream, version, problem);
            Assert.Equal(
                JsonValueKind.Null,
                (await Verify(server, "?stream=centre/sagatun")).GetProperty("broken").ValueKind
            );
            await Run(connected, PutBack);
        }

        await Run(connected, "DELETE FROM journal WHERE position = (SELECT position FROM journal_head)");
        AssertBroken(await Verify(server, ""), null, null, "An event is missing: positions have no gaps.");
        await Run(connected, PutBack);
        await Run(
            connected,
            "DELETE FROM journal WHERE position = (SELECT position FROM journal_head); UPDATE journal_head SET position = position - 1"
        );
        AssertBroken(await Verify(server, ""), null, null, "but there is an anchor at");
        await Run(connected, PutBack);
        Assert.Equal(JsonValueKind.Null, (await Verify(server, "")).GetProperty("broken").ValueKind);
    }

    /// <summary>Two centres and an update of one, with three events of its own.</summary>
    private static async Task<string> Write(Server server)
    {
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "kbt")).StatusCode);
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "sagatun")).StatusCode);
        var draft = await server.Operator.PostAsJsonAsync(
            "/v1/updates",
            ExampleItems.Update("kbt", body: "Noe", inviteCentres: ["sagatun"])
        );
        var id = (await draft.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
        using var publish = new HttpRequestMessage(HttpMethod.Post, $"/v1/updates/{id}/publish");
        publish.Headers.IfMatch.Add(draft.Headers.ETag!);
        Assert.True((await server.Operator.SendAsync(publish)).IsSuccessStatusCode);
        return id;
    }

    private static async Task<JsonElement> Verify(Server server, string query) =>
        await server.Operator.GetFromJsonAsync<JsonElement>($"/v1/audit/verify{query}");

    private static (long Events, long Streams) Checked(JsonElement found) =>
        (
            found.GetProperty("checked").GetProperty("events").GetInt64(),
            found.GetProperty("checked").GetProperty("streams").GetInt64()
        );

    private static void AssertBroken(JsonElement found, string? stream, long? version, string problem)
    {
        var broken = found.GetProperty("broken");
        Assert.Contains(
            problem,
            broken.ValueKind == JsonValueKind.Null ? "nothing was found" : broken.GetProperty("problem").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(stream, broken.GetProperty("stream").GetString());
        Assert.Equal(
            version,
            broken.GetProperty("version") is { ValueKind: JsonValueKind.Number } number ? number.GetInt64() : null
        );
        Assert.Equal(JsonValueKind.Null, found.GetProperty("next").ValueKind);
    }

    private static Task<bool> Run(IDatabase database, string sql) =>
        database.RunInTransaction(async session =>
        {
            await session.RunScript(sql);
            await session.Commit();
            return true;
        });
}
