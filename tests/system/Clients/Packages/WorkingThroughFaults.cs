using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>Both clients against a real server, through a network that loses and refuses requests.</summary>
[Collection("clients")]
public sealed class WorkingThroughFaults(Sandbox shared) : IDisposable
{
    private readonly string _folder = Databases.CreateFolder();

    private string[] Copies => [Path.Combine(_folder, "csharp"), Path.Combine(_folder, "typescript")];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public Task every_call_in_csharp_survives_a_lost_response() =>
        CallEverything((url, key) => new CSharpDriver(url, key));

    [NodeFact]
    public Task every_call_in_typescript_survives_a_lost_response() =>
        CallEverything((url, key) => new TypeScriptDriver(url, key));

    [NodeFact]
    public Task clients_publish_each_update_once_and_keep_an_exact_copy_despite_network_faults() =>
        PublishAndCopy(shared, kills: 0);

    [NodeTheory, OnDatabases, Trait("Size", "long")]
    public async Task clients_publish_once_and_keep_an_exact_copy_across_server_kills_and_a_restore(DatabaseKind kind)
    {
        Sandbox own = new() { Kind = kind };
        await own.InitializeAsync();
        try
        {
            var backup = Path.Combine(_folder, "backup");
            await own.BackUpTo(backup);
            await PublishAndCopy(own, kills: Trials.Size(1, 3, 15));

            await own.RestoreFrom(backup);
            await Sync(Drivers(own.Server.Address, key: "unused"));
            await own.AssertCopiesEqualApi(Copies);
        }
        finally
        {
            await own.DisposeAsync();
        }
    }

    private async Task CallEverything(Func<Uri, string, IClientDriver> driver)
    {
        await using UnreliableProxy proxy = new(() => shared.Server.Address, NetworkFault.LostResponse);
        await proxy.Start();
        await driver(proxy.Address, await shared.IssueEditorKey()).CallEverything(await shared.OpenActivity());
    }

    private async Task PublishAndCopy(Sandbox sandbox, int kills)
    {
        await using UnreliableProxy proxy = new(() => sandbox.Server.Address, Enum.GetValues<NetworkFault>());
        await proxy.Start();
        var drivers = Drivers(proxy.Address, await sandbox.IssueEditorKey());
        var takeBack = await PublishWhatIsTakenBack(sandbox);
        var removeFromNetwork = await PublishAsAMember(sandbox);
        var (random, each) = (new Random(Trials.Seed), kills == 0 ? 4 : 12);
        List<string> titles = [];
        for (var round = 0; round < Math.Max(kills, 1); round++)
        {
            // Among the first responses, while the other writes of the round are under way.
            var untilKill = kills == 0 ? 0 : random.Next(1, 2 * each);
            proxy.AfterWrite = () =>
                Interlocked.Decrement(ref untilKill) == 0 ? sandbox.KillAndRestart() : Task.CompletedTask;
            string[] batch = [.. Enumerable.Range(titles.Count, 2 * each).Select(it => $"Én gang {it}")];
            titles.AddRange(batch);
            await Task.WhenAll(drivers[0].Publish(batch[..each]), drivers[1].Publish(batch[each..]), Sync(drivers));
        }

        await takeBack();
        await removeFromNetwork();
        await Sync(drivers);

        var published =
            from update in await sandbox.List("/v1/updates")
            from text in update.GetProperty("texts").EnumerateArray()
            where titles.Contains(text.GetProperty("title").GetString()!)
            select $"{text.GetProperty("title")}, revision {update.GetProperty("revision")}";
        Assert.Equal(titles.Select(it => $"{it}, revision 2").Order(), published.Order());
        var paths = await sandbox.AssertCopiesEqualApi(Copies);
        Assert.True(proxy.Injected >= 2 * titles.Count);
        Trials.Note(
            $"clients, seed {Trials.Seed}: {titles.Count} updates once, {proxy.Injected} faults, {kills} kills, copies equal at {paths} paths"
        );
    }

    /// <summary>
    /// Returns the second half, for when the copies have all of it: a withdrawal, a redaction, an unlisting and new
    /// opening hours.
    /// </summary>
    private static async Task<Func<Task>> PublishWhatIsTakenBack(Sandbox sandbox)
    {
        var withdrawn = (await RunningGateway.PublishUpdate(sandbox.Operator, "kbt")).Text("id");
        var redacted = (await RunningGateway.PublishUpdate(sandbox.Operator, "kbt")).Text("id");
        var unlisted = await sandbox.OpenActivity();
        return async () =>
        {
            var staff = sandbox.Operator;
            await staff.Post($"/v1/updates/{withdrawn}/withdraw", new { reason = "Feil" }, IfMatch.Any).IsStatus(200);
            await staff
                .Put($"/v1/updates/{redacted}/texts/nb", new { title = "Uten navn", body = "" }, IfMatch.Any)
                .IsStatus(200);
            await staff
                .Post($"/v1/updates/{redacted}/redactions", new { revision = 1, reason = "Et navn" })
                .IsStatus(200);
            await staff.Patch($"/v1/activities/{unlisted}", new { listed = false }, IfMatch.Any).IsStatus(200);
            var times = new[]
            {
                new
                {
                    days = new[] { "mon" },
                    starts = "08:00",
                    ends = "09:00",
                },
            };
            await staff
                .Put("/v1/centres/eksempel-mjosa/hours", new { times, visits = "walk-in" }, IfMatch.Any)
                .IsStatus(200);
        };
    }

    /// <summary>
    /// Returns the second half, in which the network removes these items and the member publishes another.
    /// </summary>
    private static async Task<Func<Task>> PublishAsAMember(Sandbox sandbox)
    {
        const string Network = "/v1/networks/fjorden";
        var staff = sandbox.Operator;
        await staff
            .Put(
                Network,
                new
                {
                    kind = "regional",
                    name = "Fjorden",
                    membersPublish = true,
                },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        await staff
            .Put($"{Network}/members:sync", new { members = new[] { new { member = "klepp", role = "member" } } })
            .IsStatus(200);
        var texts = ExampleItems.InBokmal("Veileder", "Tekst.");
        var guide = new
        {
            owner = "klepp",
            networks = new[] { "fjorden" },
            texts,
            publish = true,
        };
        var update = (await staff.Post("/v1/updates", guide)).IsStatus(201).Text("id");
        var activity = (
            await staff.Post(
                "/v1/activities",
                ExampleItems.Activity(
                    "klepp",
                    "2099-09-15T07:00:00Z",
                    "2099-09-15T14:00:00Z",
                    "Fagdag",
                    kind: "seminar",
                    seats: 10,
                    network: "fjorden"
                )
            )
        )
            .IsStatus(201)
            .Text("id");
        await staff.Post($"/v1/activities/{activity}/confirm", null, IfMatch.Any).IsStatus(200);
        return async () =>
        {
            staff = sandbox.Operator; // A restarted server has another address.
            await staff.Post($"{Network}/activities/{activity}/remove", new { reason = "Reklame" }).IsStatus(204);
            await staff.Post($"{Network}/updates/{update}/remove", new { reason = "Reklame" }).IsStatus(204);
            await staff.Post("/v1/updates", guide).IsStatus(201);
        };
    }

    private static IClientDriver[] Drivers(Uri server, string key) =>
        [new CSharpDriver(server, key), new TypeScriptDriver(server, key)];

    private Task Sync(IClientDriver[] drivers) =>
        Task.WhenAll(drivers.Zip(Copies, (driver, folder) => driver.Sync(folder)));
}
