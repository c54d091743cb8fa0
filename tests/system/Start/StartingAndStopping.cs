using System.Net;
using System.Runtime.Versioning;
using System.Text.Json;

namespace NetworkBackend.Tests.Start;

public class StartingAndStopping
{
    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases)), Trait("Size", "long")]
    public async Task a_start_prints_the_url_the_database_and_the_path_of_the_operator_key(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        Dictionary<string, string> ofBaseImage = new() { ["ASPNETCORE_HTTP_PORTS"] = "8080" };
        await using var server = await Server.StartOn(database, ofBaseImage);

        Assert.Matches("^http://127\\.0\\.0\\.1:[0-9]+$", server.Line("Answers on"));
        Assert.StartsWith(
            kind == DatabaseKind.Sqlite ? "SQLite, " : "PostgreSQL, test_",
            server.Line("Database"),
            StringComparison.Ordinal
        );
        Assert.Equal(Path.Combine(database.Folder, "operator.key"), server.Line("Operator's key"));
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/health/ready")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await server.Operator.GetAsync("/v1/keys")).StatusCode);
        server.AssertNoComplaints();
    }

    [Fact, UnsupportedOSPlatform("windows")]
    public async Task the_operator_key_is_in_an_owner_only_file_and_never_printed()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database);

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(server.KeyFile));
        Assert.DoesNotContain(server.OperatorKey, server.Output + server.Errors, StringComparison.Ordinal);
    }

    [Fact, Trait("Size", "long")]
    public async Task the_demo_network_is_loaded_only_at_the_first_start()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using (var first = await Server.StartOn(database, "--demo-network"))
        {
            await Tests.Waiting.Until(() => first.Output.Contains("API reference", StringComparison.Ordinal));
            Assert.StartsWith("Loading the demo network", first.Output, StringComparison.Ordinal);
            Assert.Equal("loaded", first.Line("Demo network"));
            Assert.EndsWith("/en", first.Line("Site").Split(' ')[0], StringComparison.Ordinal);
            Assert.Contains(
                "Recovery conference",
                await first.Client.GetStringAsync("/v1/activities?state=open"),
                StringComparison.Ordinal
            );
            Assert.Equal(0, await first.Stop());
            Assert.DoesNotContain("logg-inn", first.Output, StringComparison.Ordinal);
        }

        await using var second = await Server.StartOn(database, "--demo-network", "--sign-in-link");

        await Tests.Waiting.Until(() => second.Output.Contains("This link works once", StringComparison.Ordinal));
        Assert.Matches("(?s)^Answers on .*In English .*sprak=en.*In Norwegian .*sprak=nb", second.Output);
        Assert.Single(second.Output.Split('\n'), it => it.Contains("kode=", StringComparison.Ordinal));
        Assert.Contains("/logg-inn?kode=", second.Line("Sign in"), StringComparison.Ordinal);
        Assert.EndsWith("?lang=en", second.Line("Joint feed"), StringComparison.Ordinal);
        var link = new Uri(second.Line("In English")).PathAndQuery;
        Assert.Contains("Eksempelsenteret Fjell", await second.Client.GetStringAsync(link), StringComparison.Ordinal);
        var signInLines = second.Output.Split('\n').Where(it => it.Contains("/logg-inn", StringComparison.Ordinal));
        Assert.All(signInLines, it => Assert.InRange(it.Length, 1, 120));
        foreach (var heading in new[] { "Site", "Joint feed", "API reference" })
        {
            Uri address = new(second.Line(heading).Split(' ')[0]);
            Assert.Equal(HttpStatusCode.OK, (await second.Client.GetAsync(address.PathAndQuery)).StatusCode);
        }

        Assert.Equal("kept from an earlier start", second.Line("Demo network"));
        Assert.Contains(
            "\"kbt\"",
            await second.Client.GetStringAsync("/v1/centres?limit=100"),
            StringComparison.Ordinal
        );
    }

    [Fact, Trait("Size", "long")]
    public async Task a_start_without_the_demo_network_has_no_centres()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database);

        using var centres = JsonDocument.Parse(await server.Client.GetStringAsync("/v1/centres"));
        Assert.Equal(0, centres.RootElement.GetProperty("items").GetArrayLength());
        Assert.DoesNotContain("Loading the demo", server.Output, StringComparison.Ordinal);
        Assert.Equal("left out (--empty)", server.Line("Demo network"));
    }

    [Theory, OnDatabases]
    public async Task a_restart_keeps_the_data_and_the_operator_key(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        string key;
        await using (var first = await Server.StartOn(database))
        {
            key = first.OperatorKey;
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(first.Operator, "kbt")).StatusCode);
            Assert.Equal(0, await first.Stop());
        }

        await using var second = await Server.StartOn(database, "--demo-network");

        Assert.Equal("left out: the database has other data", second.Line("Demo network"));
        Assert.Equal(key, second.OperatorKey);
        Assert.Equal(HttpStatusCode.OK, (await second.Client.GetAsync("/v1/centres/kbt")).StatusCode);
    }

    [Fact, Trait("Size", "long")]
    public async Task a_removed_operator_key_file_is_not_written_again()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using (var first = await Server.StartOn(database))
        {
            await first.Kill();
        }

        var file = Path.Combine(database.Folder, "operator.key");
        File.Delete(file);
        await using var second = await Server.StartOn(database);

        Assert.False(File.Exists(file));
    }

    [Theory]
    [InlineData("TERM")]
    [InlineData("INT")]
    [Trait("Size", "long")]
    public async Task a_stop_signal_ends_the_server_with_exit_code_0(string signal)
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database, "--drain-seconds", "300");

        server.Signal(signal);

        Assert.Equal(0, await server.WaitForExit());
        server.AssertNoComplaints();
    }

    [Fact, Trait("Size", "long")]
    public async Task a_request_in_flight_completes_before_the_server_stops()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using (var first = await Server.StartOn(database))
        {
            Assert.Equal(0, await first.Stop());
        }

        await using var slow = await Server.StartOn(
            database,
            new Dictionary<string, string> { ["NETWORK_FAILURE_POINT"] = "before-commit:wait:400" },
            "--drain-seconds",
            "60"
        );
        TaskCompletionSource taken = new();
        var underWay = Story.PutCentre(slow.Operator, "sagatun", taken);
        await taken.Task;

        Assert.Equal(0, await slow.Stop());
        Assert.Equal(HttpStatusCode.Created, (await underWay).StatusCode);
    }

    [Fact, Trait("Size", "long")]
    public async Task during_the_drain_delay_the_server_reports_not_ready_but_still_serves_requests()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(
            database,
            "--drain-delay-seconds",
            "300",
            "--drain-seconds",
            "300"
        );
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/health/ready")).StatusCode);
        server.Signal("TERM");
        while ((await server.Client.GetAsync("/health/ready")).StatusCode != HttpStatusCode.ServiceUnavailable)
        {
            await Task.Delay(20); // the signal is on its way
        }

        var answer = await server.Client.GetAsync("/v1/centres");
        Assert.Equal((HttpStatusCode.OK, (bool?)true), (answer.StatusCode, answer.Headers.ConnectionClose));
        Assert.Equal(HttpStatusCode.OK, (await server.Client.GetAsync("/health/live")).StatusCode);
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(server.Operator, "sagatun")).StatusCode);

        server.Signal("TERM");
        Assert.Equal(0, await server.WaitForExit());
        server.AssertNoComplaints();
    }
}
