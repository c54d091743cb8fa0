using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>Runs <c>clients/typescript/test/driver.ts</c>.</summary>
internal sealed class TypeScriptDriver(Uri server, string key) : IClientDriver
{
    private static readonly Lazy<Task> compiled = new(() =>
        OtherProgram.Run(Folder, "node", "node_modules/typescript/bin/tsc", "-p", "test")
    );

    public static string Folder => Path.Combine(Repository.Root, "clients", "typescript");

    public Task Publish(string[] titles) => Run("publish", titles);

    public Task Sync(string folder) => Run("sync", folder);

    public Task Mirror(string owner, Post[] posts, int? total = null) =>
        Run("mirror", owner, JsonSerializer.Serialize(posts, JsonSerializerOptions.Web), $"{total ?? posts.Length}");

    public Task CallAsLeader(string activityWithOneSeat) => Run("call-as-leader", activityWithOneSeat);

    public Task CallEverything(string openActivity) => Run("call-everything", openActivity);

    /// <summary>Runs Node in the client's folder, after the client and its tests were compiled.</summary>
    public static async Task<string> RunNode(params string[] arguments)
    {
        await compiled.Value;
        return await OtherProgram.Run(Folder, "node", arguments);
    }

    private Task<string> Run(string command, params string[] arguments) =>
        RunNode(["build/test/driver.js", command, server.AbsoluteUri, key, .. arguments]);
}

/// <summary>A test that needs the tools of the TypeScript client.</summary>
internal sealed class NodeFactAttribute : FactAttribute
{
    public NodeFactAttribute() =>
        Skip = Directory.Exists(Path.Combine(TypeScriptDriver.Folder, "node_modules"))
            ? null
            : "the tools of the TypeScript client are not installed (bash tests/system/Clients/install.sh TypeScript)";
}

internal sealed class NodeTheoryAttribute : TheoryAttribute
{
    public NodeTheoryAttribute() => Skip = new NodeFactAttribute().Skip;
}
