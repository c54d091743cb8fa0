using NetworkBackend.Tests.Start;
using NetworkBackend.Tests.Tour;

namespace NetworkBackend.Tests.Clients;

/// <summary>
/// Somebody elsewhere who writes a program for a running network: in a folder that has what they wrote and the API's
/// description, and nothing else of this repository.
/// </summary>
internal sealed class Integrator : IAsyncDisposable
{
    private readonly FreshDatabase _database;
    private readonly Server _server;

    private Integrator(FreshDatabase database, Server server) => (_database, _server) = (database, server);

    public string Folder { get; } = Databases.CreateFolder();

    public Server Server => _server;

    /// <summary>Begins with what is written in a language.</summary>
    public static async Task<Integrator> Start(string language)
    {
        var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);

        // The library that verifies webhooks refuses those whose time is not the system's.
        Integrator integrator = new(
            database,
            await Server.StartOn(database, Server.OnRealClock, "--demo-network", "--sandbox")
        );
        foreach (var file in Directory.EnumerateFiles(Generators.Sources(language)))
        {
            File.Copy(file, Path.Combine(integrator.Folder, Path.GetFileName(file)));
        }

        await File.WriteAllBytesAsync(
            Path.Combine(integrator.Folder, "api.json"),
            await integrator._server.Client.GetByteArrayAsync("/openapi/v1.json")
        );
        return integrator;
    }

    /// <summary>
    /// Runs what was made with the address of the network and the operator's key, and gives the lines that it prints.
    /// </summary>
    public async Task<string[]> Try(string program, string made, params string[] more) =>
        (await Run(program, [made, _server.Address.ToString().TrimEnd('/'), _server.OperatorKey, .. more]))
            .TrimEnd('\n')
            .Split('\n');

    /// <summary>Runs the command of clients/README.md that begins with this.</summary>
    public Task<string> Follow(string command) =>
        Run(
            "bash",
            "-c",
            File.ReadLines(Path.Combine(Repository.Root, "clients", "README.md"))
                .Single(it => it.StartsWith($"{command} ", StringComparison.Ordinal))
        );

    /// <summary>Runs a program in the folder and gives what it prints.</summary>
    public Task<string> Run(string program, params string[] arguments) => OtherProgram.Run(Folder, program, arguments);

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _database.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
    }

    /// <summary>Holds what a client printed against tests/system/Tour/tour.md, which it follows.</summary>
    public static void AssertTour(string language, string[] printed)
    {
        var tour = Lines.In("tests/system/Tour/tour.md").Where(it => it.Prints is not null).ToArray();
        var same = tour.Zip(printed).TakeWhile(it => it.First.Prints == it.Second).Count();
        Assert.True(
            same == tour.Length && same == printed.Length,
            $"tests/system/Tour/tour.md goes another way than the one in {Generators.Sources(language)}, which has to go along: {tour.ElementAtOrDefault(same)}, and not {printed.ElementAtOrDefault(same) ?? "the end"}."
        );
    }
}
