using System.Net;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults;

/// <summary>
/// PostgreSQL fails over beneath a running program, to a standby that lacks what was acknowledged last.
/// </summary>
[Trait("Size", "long")]
public class FailingOver
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(60);

    [PostgresTheory, MemberData(nameof(Databases.OnlyPostgres), MemberType = typeof(Databases))]
    public async Task a_failover_to_an_older_copy_stops_the_server_until_started_with_the_restored_option(
        DatabaseKind kind
    )
    {
        using PostgresOfItsOwn postgres = new();
        await postgres.Start();
        string[] switches = ["--data", postgres.Data, "--port", "0", "--empty", "--database", postgres.Connection];
        await using (var server = Server.Begin(switches))
        {
            await server.WaitUntilStarted();
            Assert.Equal(HttpStatusCode.Created, await Put(server, "kbt"));
            await postgres.Stop();
            await postgres.SetAside();
            await postgres.StartAgain();
            Assert.Equal(HttpStatusCode.Created, await Put(server, "sagatun"));

            await postgres.Stop();
            await postgres.FallBack();
            await postgres.StartAgain();

            Assert.Equal(1, await server.WaitForExit());
            Assert.Contains(
                "The database does not match the events known to this server",
                server.Errors,
                StringComparison.Ordinal
            );
            Assert.Contains("start once with --restored", server.Errors, StringComparison.Ordinal);
        }

        await using (var unaware = Server.Begin(switches))
        {
            Assert.Equal(1, await unaware.WaitForExit());
            Assert.Contains(
                "start once with --restored",
                Assert.Single(unaware.Errors.Split('\n')),
                StringComparison.Ordinal
            );
        }

        await using (var restored = Server.Begin([.. switches, "--restored"]))
        {
            await restored.WaitUntilStarted();
            Assert.Equal(HttpStatusCode.OK, (await restored.Client.GetAsync("/v1/centres/kbt")).StatusCode);
            Assert.Equal(HttpStatusCode.NotFound, (await restored.Client.GetAsync("/v1/centres/sagatun")).StatusCode);
            Assert.Equal(HttpStatusCode.Created, await Put(restored, "sagatun"));
            Assert.Equal(0, await restored.Stop());
        }

        await using var next = Server.Begin(switches);
        await next.WaitUntilStarted();
        Trials.Note($"a failover to an older copy beneath a running program, {kind}: noticed");
    }

    [PostgresTheory, MemberData(nameof(Databases.OnlyPostgres), MemberType = typeof(Databases))]
    public async Task a_failover_to_an_older_copy_while_the_server_was_stopped_refuses_the_next_start(DatabaseKind kind)
    {
        using PostgresOfItsOwn postgres = new();
        await postgres.Start();
        string[] switches = ["--data", postgres.Data, "--port", "0", "--empty", "--database", postgres.Connection];
        await using (var server = Server.Begin(switches))
        {
            await server.WaitUntilStarted();
            await postgres.Stop();
            await postgres.SetAside();
            await postgres.StartAgain();
            Assert.Equal(HttpStatusCode.Created, await Put(server, "kbt"));
            await postgres.Stop();
            Assert.Equal(0, await server.Stop());
        }

        await postgres.FallBack();
        await postgres.StartAgain();
        await using var unaware = Server.Begin(switches);

        Assert.Equal(1, await unaware.WaitForExit());
        Assert.Contains(
            "start once with --restored",
            Assert.Single(unaware.Errors.Split('\n')),
            StringComparison.Ordinal
        );
        Trials.Note($"a failover to an older copy while the program was stopped, {kind}: noticed");
    }

    /// <summary>
    /// Orleans would go on for two minutes to write that the silo stops; deploy/compose.yaml gives it 30 seconds.
    /// </summary>
    [PostgresTheory, MemberData(nameof(Databases.OnlyPostgres), MemberType = typeof(Databases))]
    public async Task a_silo_shuts_down_within_a_minute_while_the_database_is_down(DatabaseKind kind)
    {
        using PostgresOfItsOwn postgres = new();
        await postgres.Start();
        await using var server = Server.Begin(SiloOn(postgres));
        await server.WaitUntilStarted();
        await postgres.Stop();

        server.Signal("TERM");

        Assert.Equal(0, await server.WaitForExit(TimeSpan.FromSeconds(60)));
        Assert.True(File.Exists(Path.Combine(postgres.Data, "anchors.newest")));
        Trials.Note($"a silo that is stopped while its database is away, {kind}: ends in time");
    }

    /// <summary>What a silo of a cluster knows must be in the data folder also where it is killed.</summary>
    [PostgresTheory, MemberData(nameof(Databases.OnlyPostgres), MemberType = typeof(Databases))]
    public async Task a_failover_to_an_older_copy_after_a_silo_was_killed_refuses_the_next_start(DatabaseKind kind)
    {
        using PostgresOfItsOwn postgres = new();
        await postgres.Start();
        var switches = SiloOn(postgres);
        await using (var server = Server.Begin(switches))
        {
            await server.WaitUntilStarted();
            await postgres.Stop();
            await postgres.SetAside();
            await postgres.StartAgain();
            Assert.Equal(HttpStatusCode.Created, await Put(server, "kbt"));
            File.Delete(Path.Combine(postgres.Data, "anchors.newest"));
            await postgres.Stop();
            await Waiting.Until(() => File.Exists(Path.Combine(postgres.Data, "anchors.newest")));
            await server.Kill();
        }

        await postgres.FallBack();
        await postgres.StartAgain();
        await using var unaware = Server.Begin(switches);

        Assert.Equal(1, await unaware.WaitForExit());
        Assert.Contains(
            "start once with --restored",
            Assert.Single(unaware.Errors.Split('\n')),
            StringComparison.Ordinal
        );
        Trials.Note($"a failover to an older copy while a silo was killed, {kind}: noticed");
    }

    /// <summary>The options of a silo that could have others beside it.</summary>
    private static string[] SiloOn(PostgresOfItsOwn postgres)
    {
        var ports = Ports.Take(2);
        return
        [
            "--data",
            postgres.Data,
            "--port",
            "0",
            "--empty",
            "--database",
            postgres.Connection,
            "--advertise",
            "127.0.0.1",
            "--silo-port",
            $"{ports[0]}",
            "--gateway-port",
            $"{ports[1]}",
        ];
    }

    /// <summary>Creates a centre, again and again while the database is not back.</summary>
    private static async Task<HttpStatusCode> Put(Server server, string centre)
    {
        using CancellationTokenSource timeLimit = new(timeout);
        while (true)
        {
            using var answer = await Story.PutCentre(server.Operator, centre);
            if (answer.StatusCode != HttpStatusCode.ServiceUnavailable)
            {
                return answer.StatusCode;
            }

            await Task.Delay(100, timeLimit.Token);
        }
    }
}
