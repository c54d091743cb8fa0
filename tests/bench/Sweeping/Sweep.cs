using System.Net;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Sends each request to each server in turn, so that other load on the machine affects all of them.</summary>
/// <param name="servers">The first two are of the build that is measured. Those of another build may lack operations.</param>
/// <param name="turns">Without the one that warms the servers up.</param>
internal sealed class Sweep(SweptServer[] servers, int turns)
{
    private const int MeasuredServers = 2;

    /// <summary>True if the build that is measured has refused a request, so that its figures are incomplete.</summary>
    public bool HasFailed { get; private set; }

    public async Task TimeReads(Request[] reads)
    {
        for (var turn = 0; turn <= turns; turn++)
        {
            await Console.Error.WriteLineAsync($"Reading {reads.Length} addresses, turn {turn} of {turns} …");
            foreach (var read in reads)
            {
                await TimeOnEachServer(read);
            }
        }
    }

    public async Task TimeWrites()
    {
        await Console.Error.WriteLineAsync("Writing …");
        var scenarios = servers.Select(ListScenarios).ToList();
        for (var scenario = 0; scenario < scenarios[0].Length; scenario++)
        {
            for (var turn = 0; turn <= turns; turn++)
            {
                foreach (var (server, ofServer) in scenarios.Index())
                {
                    await Run(ofServer[scenario], mustSucceed: server < MeasuredServers);
                }
            }
        }
    }

    /// <summary>All servers get the same content, which differs from run to run.</summary>
    private static Func<Task>[] ListScenarios(SweptServer server)
    {
        Prose prose = new(seed: Environment.ProcessId);
        return
        [
            .. new NewsWrites(server, prose).Scenarios,
            .. new ProgrammeWrites(server, prose).Scenarios,
            .. new ResponseWrites(server, prose).Scenarios,
            .. new FormWrites(server, prose).Scenarios,
        ];
    }

    private async Task TimeOnEachServer(Request read)
    {
        foreach (var (number, server) in servers.Index())
        {
            var status = await server.TimeUncached(read);
            if (status != HttpStatusCode.OK && number < MeasuredServers)
            {
                HasFailed = true;
                await Console.Error.WriteLineAsync($"A read failed with {(int)status}: {read.Role} {read.Path}");
            }
        }
    }

    private async Task Run(Func<Task> scenario, bool mustSucceed)
    {
        try
        {
            await scenario();
        }
        catch (HttpRequestException refusal)
        {
            HasFailed |= mustSucceed;
            await Console.Error.WriteLineAsync($"A write failed. {refusal.Message}");
        }
    }
}
