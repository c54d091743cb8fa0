using System.Net;
using System.Net.Sockets;

namespace NetworkBackend.Tests.Start;

/// <summary>
/// What deploy/cluster.sh refuses, before it starts anything. <c>RunningTheClusterScript</c> runs it.
/// </summary>
[Trait("Size", "long")]
public sealed class TheClusterScript : IDisposable
{
    /// <summary>Never used, because each start is refused before.</summary>
    private const string Database = "Host=/nowhere";

    private readonly string _folder = Directory.CreateTempSubdirectory("a cluster ").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(0, "bash deploy/cluster.sh [--port", "--help")]
    [InlineData(2, "Unknown option '--prot'; --help", "--prot", "1")]
    [InlineData(2, "--data needs a value", "--data")]
    [InlineData(2, "--data needs a value", "--data=")]
    [InlineData(2, "--port must be a number from 1024 to 65000", "--port", "http")]
    [InlineData(2, "--port must be a number from 1024 to 65000", "--port=65535")]
    [InlineData(2, "--port must be a number from 1024 to 65000", "--port", "080")]
    public async Task the_cluster_script_prints_its_usage_and_explains_invalid_options(
        int code,
        string sentence,
        params string[] switches
    )
    {
        await using var script = Server.StartScript("cluster.sh", switches);

        Assert.Equal(code, await script.WaitForExit());
        Assert.Contains(sentence, script.Output + script.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("network.db", "has the SQLite database of deploy/run.sh")]
    [InlineData("network.db", "has the SQLite database of deploy/run.sh", "--database", Database)]
    [InlineData("journal.key", "has the secrets of another database")]
    [InlineData("cluster/postgres/PG_VERSION", "has a cluster with its own PostgreSQL", "--database", Database)]
    [InlineData("cluster/postgres/PG_VERSION", "needs PostgreSQL 99: install it")]
    public async Task the_cluster_script_refuses_a_folder_with_incompatible_data_and_changes_nothing(
        string file,
        string sentence,
        params string[] switches
    )
    {
        await Write(file, "99");

        Assert.Contains(sentence, await Refusal("cluster.sh", switches), StringComparison.Ordinal);
        Assert.Equal([Path.Combine(_folder, file)], Directory.GetFiles(_folder, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task the_run_script_refuses_the_data_folder_of_a_cluster()
    {
        await Write("cluster/postgres/PG_VERSION", "15");

        Assert.Contains(
            "is the data folder of a cluster",
            await Refusal("run.sh", ["--port", "0"]),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task the_cluster_script_names_the_package_to_install_when_postgres_is_missing()
    {
        Assert.Contains(
            "apt install postgresql",
            await Refusal("cluster.sh", [], new() { ["POSTGRES_BIN"] = _folder }),
            StringComparison.Ordinal
        );
        Assert.Empty(Directory.GetFileSystemEntries(_folder));
    }

    [Fact]
    public async Task the_cluster_script_reports_a_port_in_use()
    {
        var port = Ports.Take();
        using TcpListener other = new(IPAddress.Loopback, port);
        other.Start();

        var refusal = await Refusal("cluster.sh", [$"--port={port}", "--database", Database]);
        Assert.Contains($"Port {port} on 127.0.0.1 is in use", refusal, StringComparison.Ordinal);
    }

    private async Task Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(_folder, file))!);
        await File.WriteAllTextAsync(Path.Combine(_folder, file), text);
    }

    private async Task<string> Refusal(string name, string[] switches, Dictionary<string, string>? environment = null)
    {
        await using var script = Server.StartScript(name, ["--data", _folder, .. switches], environment);
        Assert.Equal(1, await script.WaitForExit());
        return script.Errors;
    }
}
