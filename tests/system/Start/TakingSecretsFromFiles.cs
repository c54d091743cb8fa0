using System.Net;

namespace NetworkBackend.Tests.Start;

[Trait("Size", "long")]
public class TakingSecretsFromFiles
{
    private static readonly string secret = new('5', 64);

    [Theory, OnDatabases]
    public async Task a_server_with_secrets_from_files_starts_and_generates_no_secrets(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        await using var server = Server.Begin(Switches(database));
        await server.WaitUntilStarted();

        Assert.Equal(HttpStatusCode.OK, (await server.Operator.GetAsync("/v1/keys")).StatusCode);
        Assert.StartsWith(
            kind == DatabaseKind.Sqlite ? "SQLite, " : "PostgreSQL, test_",
            server.Line("Database"),
            StringComparison.Ordinal
        );
        Assert.False(File.Exists(Path.Combine(database.Folder, "journal.key")));
        Assert.False(File.Exists(Path.Combine(database.Folder, "keys.secret")));
        Assert.Equal(0, await server.Stop());
    }

    [Theory]
    [InlineData("secret", "The journal key must be 64 hex digits")]
    [InlineData("secrets", "The secret of the API keys must be 64 hex digits")]
    public async Task a_malformed_secret_refuses_the_start_without_printing_its_value(string file, string sentence)
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        var switches = Switches(database);
        await File.WriteAllTextAsync(Path.Combine(database.Folder, file), "hush");
        await using var server = Server.Begin(switches);

        Assert.Equal(1, await server.WaitForExit());
        Assert.Contains(sentence, server.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("hush", server.Errors, StringComparison.Ordinal);
    }

    /// <summary>With the secrets in files that end with a line break, as editors write them.</summary>
    private static string[] Switches(FreshDatabase database)
    {
        var (journal, keys, connection) = (
            Path.Combine(database.Folder, "secret"),
            Path.Combine(database.Folder, "secrets"),
            Path.Combine(database.Folder, "connection")
        );
        File.WriteAllText(journal, secret + "\n");
        File.WriteAllText(keys, secret + "\r\n");
        File.WriteAllText(connection, database.Options.PostgresConnectionString + "\n");
        return
        [
            "--port",
            "0",
            "--empty",
            "--data",
            database.Folder,
            "--journal-key-file",
            journal,
            "--keys-secret-file",
            keys,
            .. database.Kind == DatabaseKind.Postgres ? new[] { "--database-file", connection } : [],
        ];
    }
}
