using System.Text.Json;
using NetworkBackend.Tests.Changes;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>
/// A server with the demo network. It has the real time, because the Standard Webhooks libraries take no other.
/// </summary>
public sealed class Sandbox : IAsyncLifetime
{
    internal DatabaseKind Kind { get; init; } = DatabaseKind.Sqlite;

    internal FreshDatabase Database { get; private set; } = null!;

    internal Server Server { get; private set; } = null!;

    internal Client Public => new(Server.Client, key: null);

    internal Client Operator => Public.With(Server.OperatorKey);

    public async Task InitializeAsync()
    {
        Database = await Databases.CreateWithSchema(Kind);
        await Start();
    }

    public async Task DisposeAsync()
    {
        await Server.DisposeAsync();
        await Database.DisposeAsync();
    }

    internal async Task KillAndRestart()
    {
        await Server.DisposeAsync();
        await Start();
    }

    internal Task BackUpTo(string folder) => Maintain("--backup-to", folder, "--with-secrets");

    internal async Task RestoreFrom(string folder)
    {
        await DisposeAsync();
        Database = await Databases.CreateEmpty(Kind);
        await Maintain("--real-server", "--restore-from", folder);
        await Start();
    }

    internal async Task<string> IssueEditorKey() => (
            await Operator.Post(
                "/v1/keys",
                new
                {
                    label = "client",
                    organisation = "kbt",
                    role = "editor",
                }
            )
        ).IsStatus(201).Text("key");

    internal async Task<string> OpenActivity(int capacity = 20)
    {
        var id = (
            await Operator.Post(
                "/v1/activities",
                ExampleItems.Activity("kbt", "2099-05-06T10:00", "2099-05-06T12:00", seats: capacity, place: "Hamar")
            )
        )
            .IsStatus(201)
            .Text("id");
        await Operator.Post($"/v1/activities/{id}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        await Operator.Post($"/v1/activities/{id}/open", null, IfMatch.Any).IsStatus(200);
        return id;
    }

    internal async Task<List<JsonElement>> List(string path, string filter = "")
    {
        List<JsonElement> items = [];
        for (var next = $"{path}?limit=100{filter}"; next is not null; )
        {
            var page = await Public.Get(next).IsStatus(200);
            items.AddRange(page.Items);
            next = page.Json.GetProperty("next").GetString();
        }

        return items;
    }

    /// <summary>
    /// Compares copies with what the public lists lead to, which uses neither the export nor the log. Returns the
    /// number of paths.
    /// </summary>
    internal async Task<int> AssertCopiesEqualApi(params string[] folders)
    {
        HashSet<string> expected = [];
        foreach (var path in await PublicPaths())
        {
            if (await Public.Get(path) is { Status: 200 } reply)
            {
                expected.Add($"{path}.json {Mirror.Told(reply.Json)}");
            }
        }

        foreach (var folder in folders)
        {
            var copy = Directory
                .GetFiles(folder, "*.json", SearchOption.AllDirectories)
                .Select(it => $"{it[folder.Length..]} {Mirror.Told(JsonElement.Parse(File.ReadAllText(it)))}")
                .ToHashSet();
            var differences = expected
                .Except(copy)
                .Select(it => $"lacks {it}")
                .Concat(copy.Except(expected).Select(it => $"has {it}"));
            Assert.True(expected.SetEquals(copy), $"{folder} {string.Join('\n', differences)}");
        }

        return expected.Count;
    }

    private async Task<List<string>> PublicPaths()
    {
        List<string> paths = [.. (await List("/v1/pages")).Select(it => $"/v1/pages/{it.GetProperty("id")}")];
        foreach (
            var resource in new[] { "centre", "member", "network", "update", "consultation", "activity", "offering" }
        )
        {
            var items = await List(resource == "activity" ? "/v1/activities" : $"/v1/{resource}s");
            paths.AddRange(items.SelectMany(it => Mirror.AddressesOf(resource, it.GetProperty("id").GetString()!)));
        }

        // What no centre stands behind is listed only under its member or network.
        foreach (var filter in (await List("/v1/members")).Select(it => $"&member={it.GetProperty("id")}"))
        {
            foreach (var (resource, list) in new[] { ("update", "/v1/updates"), ("activity", "/v1/activities") })
            {
                paths.AddRange(
                    (await List(list, filter)).SelectMany(it =>
                        Mirror.AddressesOf(resource, it.GetProperty("id").GetString()!)
                    )
                );
            }
        }

        foreach (
            var members in (await List("/v1/networks")).Select(it => $"/v1/networks/{it.GetProperty("id")}/members")
        )
        {
            paths.AddRange((await List(members)).Select(it => $"{members}/{it.GetProperty("member")}"));
        }

        return paths;
    }

    private async Task Start() =>
        Server = await Server.StartOn(Database, Server.OnRealClock, "--demo-network", "--sandbox");

    private async Task Maintain(params string[] options)
    {
        await using var command = Server.Begin([.. Server.Places(Database), .. options], Server.OnRealClock);
        Assert.True(await command.WaitForExit() == 0, command.Errors);
    }
}

[CollectionDefinition("clients")]
public class ClientsCollection : ICollectionFixture<Sandbox>;
