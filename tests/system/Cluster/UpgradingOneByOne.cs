using System.Diagnostics;
using System.Globalization;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Releases;
using NetworkBackend.Tests.Running;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Cluster;

/// <summary>
/// The previous release's processes are replaced by this one's, one after the other: silos first, since a gateway may
/// ask for what only newer silos can. Back it goes the other way round. NETWORK_TEST_PREVIOUS names the folder with the
/// previous release's NetworkBackend.Api.dll. deploy/test.sh builds it if the two have the same compatibility level,
/// or says in NETWORK_TEST_NO_PREVIOUS why not.
/// </summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class UpgradingOneByOne
{
    private const int Between = 20;

    private static readonly string? previous = Environment.GetEnvironmentVariable("NETWORK_TEST_PREVIOUS");
    private static readonly string whyNot = Environment.GetEnvironmentVariable("NETWORK_TEST_NO_PREVIOUS")
        ?? "it takes the previous release's program, which deploy/test.sh --long builds, or its folder in NETWORK_TEST_PREVIOUS";

    [Fact]
    public async Task a_rolling_upgrade_and_rollback_fail_no_request_and_lose_no_write()
    {
        Skipping.Unless(previous is not null, whyNot);

        if (NeedingAStop(previous) is { } script)
        {
            throw new SkippedException($"{Version(previous)} stops for {script.Name} (docs/operate/cluster.md)");
        }

        await using var cluster = await Cluster.Begin(silos: 3, gateways: 2);
        cluster.Clock = Server.OnRealClock; // the previous release has no other
        cluster.Program = PreviousProgram(previous);
        await cluster.StartAll();
        await using var load = await BalancedLoad.Start(cluster, "upgrading");

        cluster.Program = Server.Program;
        await Upgrade(cluster, load);
        cluster.Program = PreviousProgram(previous);
        await RollOneBack(cluster, load);
        await load.WaitForAnswers(Between);

        Assert.Empty(await load.End());
        Trials.Note(
            $"cluster: three silos and two gateways upgraded from {Version(previous)} to {Version(AppContext.BaseDirectory)}, and one of each taken back: {load.Summary}"
        );
    }

    private static async Task Upgrade(Cluster cluster, BalancedLoad load)
    {
        for (var silo = 0; silo < 3; silo++)
        {
            await load.WaitForAnswers(Between);
            await cluster.RestartSilo(silo);
        }

        for (var gateway = 0; gateway < 2; gateway++)
        {
            await load.WaitForAnswers(Between);
            await cluster.RestartGateway(gateway);
        }
    }

    private static async Task RollOneBack(Cluster cluster, BalancedLoad load)
    {
        await load.WaitForAnswers(Between);
        await cluster.RestartGateway(0);
        await load.WaitForAnswers(Between);
        await cluster.RestartSilo(0);
    }

    /// <summary>
    /// The first script that the previous release does not have and that does not come while it runs.
    /// </summary>
    private static MigrationScript? NeedingAStop(string folder)
    {
        using PEReader program = new(File.OpenRead(Path.Combine(folder, "NetworkBackend.Silo.dll")));
        var metadata = program.GetMetadataReader();
        return FullStop.After(
            metadata
                .ManifestResources.Select(it => metadata.GetString(metadata.GetManifestResource(it).Name))
                .Where(it => it.EndsWith(".sql", StringComparison.Ordinal) && char.IsAsciiDigit(it[0]))
                .Select(it => int.Parse(it.Split('-')[0], CultureInfo.InvariantCulture))
                .ToHashSet()
        );
    }

    private static string Version(string folder) =>
        FileVersionInfo.GetVersionInfo(Path.Combine(folder, "NetworkBackend.Api.dll")).ProductVersion!.Split('+')[0];

    private static string PreviousProgram(string folder)
    {
        var program = Path.Combine(Path.GetFullPath(folder), "NetworkBackend.Api.dll");
        Assert.True(
            File.Exists(program),
            $"NETWORK_TEST_PREVIOUS must be the folder of the previous release's NetworkBackend.Api.dll, not '{folder}'."
        );
        return program;
    }
}
