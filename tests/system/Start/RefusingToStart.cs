using System.Net;
using System.Net.Sockets;

namespace NetworkBackend.Tests.Start;

/// <summary>Each with exit code 1, one sentence on the standard error, and nothing on the standard output.</summary>
[Trait("Size", "long")]
public class RefusingToStart
{
    [Theory]
    [InlineData("Unknown option '--prot'", "--prot", "1")]
    [InlineData("--port must be a whole number from 0 to 65535, not '70000'", "--port", "70000")]
    [InlineData("--port needs a value", "--port")]
    [InlineData("--port is given twice", "--port", "1", "--port=2")]
    [InlineData("--log-level must be one of trace, debug", "--log-level", "loud")]
    [InlineData("--bind must be an IP address, not 'localhost'", "--bind", "localhost")]
    [InlineData("This machine does not have the IP address 192.0.2.1", "--bind", "192.0.2.1")]
    [InlineData("--empty and --demo cannot be combined", "--empty", "--demo", "some.json")]
    [InlineData("--verify and --restored cannot be combined", "--verify", "--restored")]
    [InlineData("--otlp-protocol must be http/protobuf or grpc, not 'smtp'", "--otlp-protocol", "smtp")]
    [InlineData("--otlp-endpoint must be an http or https URL", "--otlp-endpoint", "ftp://localhost")]
    [InlineData("--drain-seconds must be a whole number from 1 to 300, not '0'", "--drain-seconds", "0")]
    [InlineData(
        "--database and --database-file cannot be combined",
        "--database",
        "Host=db;Password=hush",
        "--database-file",
        "/dev/null"
    )]
    [InlineData("The file '/nowhere/key' of --journal-key-file cannot be read", "--journal-key-file", "/nowhere/key")]
    [InlineData("The file '/dev/null' of --keys-secret-file is empty", "--keys-secret-file", "/dev/null")]
    [InlineData(
        "The settings file '/nowhere/settings.json' is unreadable or invalid",
        "--settings",
        "/nowhere/settings.json"
    )]
    [InlineData("The database must be a connection string such as", "--database", "postgres://user:hush@localhost")]
    [InlineData(
        "The PostgreSQL database cannot be reached",
        "--port",
        "0",
        "--data",
        "/tmp",
        "--database",
        "Host=127.0.0.1;Port=1;Username=u;Password=hush"
    )]
    [InlineData("The data folder '/dev/null/data' is not writable", "--port", "0", "--data", "/dev/null/data")]
    public Task invalid_command_line_options_refuse_the_start_with_a_reason(
        string sentence,
        params string[] switches
    ) => AssertRefused(sentence, switches);

    [Theory]
    [InlineData("--role silo needs --advertise", "--role", "silo")]
    [InlineData("--role api needs --silos", "--role", "api")]
    [InlineData("--role api uses no database", "--role", "api", "--silos", "silo:30000", "--database", "Host=db")]
    [InlineData("--silos can only be used with --role api", "--silos", "silo:30000")]
    [InlineData("--silos must be names with ports, e.g. silo:30000, not 'silo'", "--role", "api", "--silos", "silo")]
    [InlineData("--advertise must be an IP address, not 'silo'", "--advertise", "silo", "--database", "Host=db")]
    [InlineData("Several silos need PostgreSQL", "--advertise", "127.0.0.1")]
    [InlineData("--role must be both or silo or api, not 'boss'", "--role", "boss")]
    public Task inconsistent_role_and_cluster_options_refuse_the_start_with_a_reason(
        string sentence,
        params string[] switches
    ) => AssertRefused(sentence, switches);

    [Theory]
    [InlineData("NETWORK_PROT", "1", "Unknown environment variable 'NETWORK_PROT'")]
    [InlineData("DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", "1", "Install the package libicu")]
    [InlineData("TZDIR", "/nonexistent", "Install the package tzdata")]
    [InlineData("NETWORK_DRAIN_SECONDS", "many", "NETWORK_DRAIN_SECONDS must be a whole number")]
    [InlineData("NETWORK_JOURNAL_KEY", "abc", "The journal key must be 64 hex digits")]
    [InlineData("NETWORK_TRUSTED_PROXIES", "10.0.0.0/8,next door", "NETWORK_TRUSTED_PROXIES")]
    public async Task an_invalid_environment_variable_refuses_the_start_with_a_reason(
        string name,
        string value,
        string sentence
    )
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await AssertRefused(sentence, ["--data", database.Folder, "--port", "0"], new() { [name] = value });
    }

    [Theory]
    [InlineData("""{ "Network": { "Prot": 1 } }""", "Unknown setting 'Network:Prot'")]
    [InlineData("""{ "Network": { "Port": "many" } }""", "Network:Port must be a whole number")]
    [InlineData("""{ "Network": """, "is unreadable or invalid")]
    public async Task an_invalid_settings_file_refuses_the_start_with_a_reason(string settings, string sentence)
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        var file = Path.Combine(database.Folder, "settings.json");
        await File.WriteAllTextAsync(file, settings);
        await AssertRefused(sentence, ["--settings", file]);
    }

    [Fact]
    public async Task a_start_is_refused_when_the_port_is_in_use()
    {
        using TcpListener other = new(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;
        await AssertRefused($"Port {port} on 127.0.0.1 is in use by another process", ["--port", $"{port}"]);
    }

    [Fact]
    public async Task a_start_is_refused_while_another_server_uses_the_data_folder()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var first = await Server.StartOn(database);

        await AssertRefused(
            $"Another server uses the data folder '{database.Folder}'",
            [.. Server.Places(database), "--port", "0"]
        );
        await first.Kill();
        await using var next = await Server.StartOn(database);
        Assert.Equal(HttpStatusCode.OK, (await next.Client.GetAsync("/health/ready")).StatusCode);
    }

    /// <summary>On PostgreSQL too, whatever the database: each process writes the anchors of its own.</summary>
    [PostgresFact]
    public async Task a_start_is_refused_on_another_servers_data_folder_even_with_a_different_database()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Postgres);
        await using var other = await Databases.CreateEmpty(DatabaseKind.Postgres);
        await using var first = await Server.StartOn(database);

        await AssertRefused(
            $"Another server uses the data folder '{database.Folder}'",
            ["--data", database.Folder, "--database", other.Options.PostgresConnectionString!, "--port", "0"]
        );
        await first.Kill();
        await using var next = await Server.StartOn(database);
        Assert.Equal(HttpStatusCode.OK, (await next.Client.GetAsync("/health/ready")).StatusCode);
    }

    [Fact]
    public async Task a_start_is_refused_when_the_sqlite_file_is_not_a_database()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await File.WriteAllTextAsync(Path.Combine(database.Folder, "network.db"), new string('x', 8192));
        await AssertRefused("cannot be opened", [.. Server.Places(database), "--port", "0"]);
    }

    [Theory, OnDatabases]
    public async Task a_start_is_refused_on_the_schema_of_a_newer_version(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using (var storage = await OpenStorage.Open(database))
        {
            await storage.Run(
                "INSERT INTO schema_script (number, name, checksum, form, applied_at) VALUES (9999, 'tomorrow', 'abc', 999, '2030-01-01T00:00:00.000000Z')"
            );
        }

        await AssertRefused("of a newer version", [.. Server.Places(database), "--port", "0"]);
    }

    [Fact]
    public async Task a_start_is_refused_with_the_wrong_journal_key()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using (await OpenStorage.Open(database)) { }

        await AssertRefused(
            "The journal key is not the one",
            ["--data", database.Folder, "--port", "0", "--journal-key", new string('7', 64)]
        );
    }

    [Theory, OnDatabases]
    public async Task a_start_is_refused_when_the_api_key_secret_is_missing_or_wrong(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        var file = Path.Combine(database.Folder, "keys.secret");
        await using (var first = await Server.StartOn(database))
        {
            Assert.Equal(0, await first.Stop());
        }

        var secret = await File.ReadAllTextAsync(file);
        File.Delete(file);
        await AssertRefused(
            $"the secret that they are derived from is missing: put it into '{file}'",
            [.. Server.Places(database), "--port", "0"]
        );
        Assert.False(File.Exists(file));
        await File.WriteAllTextAsync(file, new string('7', 64));
        await AssertRefused(
            "The API keys in this database were not derived from the secret",
            [.. Server.Places(database), "--port", "0"]
        );
        await File.WriteAllTextAsync(file, secret);
        await using var again = await Server.StartOn(database);
        Assert.Equal(HttpStatusCode.OK, (await again.Operator.GetAsync("/v1/keys")).StatusCode);
    }

    [Fact]
    public async Task a_start_is_refused_when_the_demo_network_file_is_missing()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await AssertRefused(
            "The demo network '/nowhere.json' cannot be read",
            [.. Server.Places(database), "--port", "0", "--demo", "/nowhere.json"]
        );
    }

    private static async Task AssertRefused(
        string sentence,
        IEnumerable<string> switches,
        Dictionary<string, string>? environment = null
    )
    {
        await using var server = Server.Begin(switches, environment);

        Assert.Equal(1, await server.WaitForExit());
        Assert.Empty(server.Output);
        var line = Assert.Single(server.Errors.Split('\n'));
        Assert.Contains(sentence, line, StringComparison.Ordinal);
        Assert.DoesNotContain("hush", line, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", line, StringComparison.Ordinal);
    }
}
