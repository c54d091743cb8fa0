using System.Globalization;
using System.Text.Json;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>The two steps of <c>deploy/bench.sh --sweep</c>: filling a server, and timing copies of it.</summary>
internal static class SweepProgram
{
    private const string ExamplesFile = "examples.json";

    /// <summary>Adds rounds of history. Round 0 begins with the network itself, on an empty server.</summary>
    /// <param name="folder">The server's data folder, which also gets the ids of the examples.</param>
    public static async Task<int> Fill(string address, string folder, string firstRound, string rounds, string seed)
    {
        var first = Number(firstRound);
        var examples = first == 0 ? new() : ReadExamples(folder);
        var api = Client.Connect("api", new(address), ReadOperatorKey(folder));
        NetworkHistory history = new(api, examples, new(Number(seed) + (first * 1_000_003)));
        if (first == 0)
        {
            await history.AddPresent();
            await File.WriteAllTextAsync(Path.Combine(folder, ExamplesFile), JsonSerializer.Serialize(examples));
        }

        foreach (var round in Enumerable.Range(first, Number(rounds)))
        {
            await history.AddRound(round);
        }

        return 0;
    }

    /// <param name="folder">The data folder of any of the servers.</param>
    /// <param name="results">The file that gets every operation's figures.</param>
    /// <param name="addresses">
    /// <c>ADDRESS,PROCESS,POSTMASTER</c> of the usual and the large server, and then those of another build, if any.
    /// </param>
    public static async Task<int> Measure(string folder, string turns, string results, string[] addresses)
    {
        var examples = ReadExamples(folder);
        AddressShapes shapes = new(examples);
        SweptServer[] servers = [.. addresses.Select(it => Connect(it, ReadOperatorKey(folder), examples, shapes))];
        foreach (var server in servers)
        {
            await server.SignInEverybody();
        }

        var operations = await ApiOperations.Load(servers[0]);
        var pages = await new PageCrawl(servers[0], shapes).FindPages();
        Request[] reads = [.. pages.Concat(await operations.FindReads()).DistinctBy(it => it.Name(shapes))];

        Sweep sweep = new(servers, Number(turns));
        await sweep.TimeReads(reads);
        await sweep.TimeWrites();

        var reports = servers.Chunk(2).Select(CreateReport).ToList();
        reports.ForEach(it => it.Print());
        await File.WriteAllLinesAsync(results, reports.SelectMany(it => it.ListLines()));
        string[] untimed = [.. operations.ListUntimed().Select(it => $"`{it}`")];
        Console.WriteLine(
            $"| operations of the API that are not timed | {untimed.Length} | {string.Join(", ", untimed)} | |"
        );
        return sweep.HasFailed ? 1 : 0;
    }

    private static SweepReport CreateReport(SweptServer[] sizes, int build) =>
        new(OperationCost.List(sizes[0].Timer, sizes[1].Timer), build == 0 ? "" : ", the other build");

    private static SweptServer Connect(string description, string key, Examples examples, AddressShapes shapes)
    {
        var parts = description.Split(',');
        ProcessorClock clock = new(server: Number(parts[1]), postmaster: Number(parts[2]));
        return new(new(parts[0]), key, examples, new(clock, shapes));
    }

    private static Examples ReadExamples(string folder) =>
        JsonSerializer.Deserialize<Examples>(File.ReadAllText(Path.Combine(folder, ExamplesFile)))!;

    private static string ReadOperatorKey(string folder) =>
        File.ReadAllText(Path.Combine(folder, "operator.key")).Trim();

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
