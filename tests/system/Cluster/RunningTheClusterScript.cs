using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Start;
using Npgsql;

namespace NetworkBackend.Tests.Cluster;

/// <summary>deploy/cluster.sh as a newcomer uses it, with what operators see of the cluster.</summary>
[Trait("Size", "long")]
[Collection("cluster")]
public sealed class RunningTheClusterScript : IDisposable
{
    private static readonly TimeSpan timeout = TimeSpan.FromMinutes(4);

    private readonly string _folder = Directory.CreateTempSubdirectory("a cluster ").FullName;
    private readonly string _port = Ports.Take().ToString(CultureInfo.InvariantCulture);
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    public void Dispose()
    {
        _http.Dispose();

        // After a failure, the kernel stops the processes.
        AllHaveEnded(seconds: 60);
        Directory.Delete(_folder, recursive: true);
    }

    [PostgresFact]
    public async Task the_cluster_script_restarts_a_killed_silo_and_keeps_its_data_after_being_killed()
    {
        string key;
        await using (var first = await Running("--dashboard"))
        {
            key = first.OperatorKey;
            _http.DefaultRequestHeaders.Authorization = new("Bearer", key);
            await Shows(first, "active", "active", "active");
            await AssertRefusesOthers();

            Signal("KILL", ProcessOf(first, "silo-2"));
            await Shows(first, "active", "dead", "active");
            await ShowsItAtTheDesk(first);

            first.Signal("USR1");
            await Waiting.Until(() => first.Output.Contains("silo-2 is back", StringComparison.Ordinal));
            await Shows(first, "active", "active", "active");

            // The processes outlive the script by as long as they need to stop.
            Signal("KILL", ProcessOf(first, "postgres"), ProcessOf(first, "silo-1"), ProcessOf(first, "silo-3"));
            await first.Kill();
        }

        await using var second = await Running();
        Assert.Equal((key, "kept from an earlier start"), (second.OperatorKey, second.Line("Demo network")));
        await Shows(second, "active", "active", "active");
        Assert.NotEmpty(
            (await _http.GetFromJsonAsync<JsonElement>($"{AddressOf(second, "gateway-2")}/v1/centres"))
                .GetProperty("items")
                .EnumerateArray()
        );

        Signal("STOP", ProcessOf(second, "silo-3"));
        await Shows(second, "active", "active", "dead");

        second.Signal("HUP");
        Assert.Equal(0, await second.WaitForExit());
        Assert.True(AllHaveEnded(seconds: 0));
    }

    [PostgresTheory]
    [InlineData("Starting PostgreSQL")]
    [InlineData("Starting the first silo")]
    public async Task stopping_the_cluster_script_during_startup_ends_all_its_processes(string step)
    {
        await using var script = Begin();
        await Waiting.Until(() => script.Output.Contains(step, StringComparison.Ordinal));

        await script.Stop();
        Assert.True(AllHaveEnded(seconds: 0));
    }

    private static string AddressOf(Server script, string name) => script.Line($"{name}  ").Split(' ')[0];

    private static string ProcessOf(Server script, string name) => script.Line($"{name}  ").Split(' ')[^1];

    private static void Signal(string name, params string[] processes)
    {
        using var kill = Process.Start("/bin/sh", ["-c", $"kill -{name} {string.Join(' ', processes)}"]);
        kill.WaitForExit();
    }

    private static async Task ShowsItAtTheDesk(Server script)
    {
        Uri link = new(script.Line("Sign in  ").Split(' ')[0]);
        using Visitor visitor = new(new Uri(link.GetLeftPart(UriPartial.Authority)));
        await visitor.Open(link.PathAndQuery);
        await visitor.Press("Logg inn");
        await visitor.Open("/drift");
        visitor.Shows("2 av 3 siloer svarer");
        Assert.Contains(
            AddressOf(script, "silo-2"),
            visitor.Page.QuerySelector(".silos .failed")!.TextContent,
            StringComparison.Ordinal
        );

        // The gateway has no silo of its own.
        await visitor.Follow("Åpne Orleans-dashbordet");
        Assert.Equal("Orleans Dashboard", visitor.Page.Title);
        await Waiting.Until(async () =>
        {
            await visitor.Open("/drift/orleans/DashboardCounters");
            return visitor.Page.Body!.TextContent.Contains("\"totalActiveHostCount\":2", StringComparison.Ordinal);
        });
    }

    /// <summary>Every process of the cluster holds this lock.</summary>
    private bool AllHaveEnded(int seconds)
    {
        using var probe = Process.Start(
            "flock",
            ["-w", $"{seconds}", Path.Combine(_folder, "cluster", "processes.lock"), "true"]
        );
        probe.WaitForExit();
        return probe.ExitCode == 0;
    }

    private Server Begin(params string[] switches) =>
        Server.StartScript(
            "cluster.sh",
            ["--port", _port, "--data", _folder, .. switches],
            new Dictionary<string, string> { ["NETWORK_OFFLINE"] = "true" }
        );

    private async Task<Server> Running(params string[] switches)
    {
        var script = Begin(switches);
        try
        {
            await script.WaitUntilStarted(timeout);
            await Waiting.Until(() => script.Output.Contains("The cluster is running", StringComparison.Ordinal));
            return script;
        }
        catch
        {
            await script.DisposeAsync();
            throw;
        }
    }

    private async Task AssertRefusesOthers()
    {
        await using var second = Begin();
        Assert.Equal(1, await second.WaitForExit());
        Assert.Contains("Another cluster runs on", second.Errors, StringComparison.Ordinal);

        var connection = await File.ReadAllTextAsync(Path.Combine(_folder, "cluster", "database"));
        foreach (var user in (string[])["network", "postgres"])
        {
            await using NpgsqlConnection guess = new(
                new NpgsqlConnectionStringBuilder(connection.Trim()) { Username = user, Password = "guess" }.ToString()
            );
            Assert.StartsWith(
                "28",
                (await Assert.ThrowsAsync<PostgresException>(guess.OpenAsync)).SqlState,
                StringComparison.Ordinal
            );
        }
    }

    /// <summary>Waits until both gateways report these states, each with a version and a start.</summary>
    private async Task Shows(Server script, params string[] states)
    {
        foreach (var gateway in (string[])["gateway-1", "gateway-2"])
        {
            await Waiting.Until(async () =>
            {
                using var response = await _http.GetAsync($"{AddressOf(script, gateway)}/v1/status");
                if (response.StatusCode == HttpStatusCode.ServiceUnavailable)
                {
                    return false;
                }

                var text = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
                Assert.DoesNotContain("Password", text, StringComparison.OrdinalIgnoreCase);
                var silos = JsonElement.Parse(text).GetProperty("silos").EnumerateArray().ToList();
                Assert.All(silos, json =>
                    Assert.True(
                        json.GetProperty("version").GetString() is not null
                            && json.GetProperty("started").GetString() is not null
                    )
                );
                return silos.Select(it => it.GetProperty("state").GetString()).SequenceEqual(states);
            });
        }
    }
}
