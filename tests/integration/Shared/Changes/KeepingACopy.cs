using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Networks;
using NetworkBackend.Tests.Silo;
using Xunit.Abstractions;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Changes;

/// <summary>The demo network, where much happens.</summary>
public class BusyGateway : RunningGateway
{
    internal override string? DemoFile => SiloHost.DemoFile;
}

/// <summary>
/// Integrators' programs that follow the changes while the network works, and are killed again and again.
/// </summary>
[Trait("Size", "long")]
public class KeepingACopy(BusyGateway gateway, ITestOutputHelper output) : IClassFixture<BusyGateway>
{
    private static readonly bool isLong = Environment.GetEnvironmentVariable("NETWORK_TEST_LONG") == "1";

    // csharpier-ignore
    /// <summary>What there is at least one of in the end.</summary>
    private static readonly Regex[] kinds =
    [
        .. new[]
        {
            "centres/[^/]+", "members/[^/]+", "networks/[^/]+", "networks/[^/]+/members/[^/]+", "updates/[^/]+",
            "updates/[^/]+/recommendations", "offerings/[^/]+", "consultations/[^/]+", "consultations/[^/]+/submission", "activities/[^/]+",
            "activities/[^/]+/minutes", "activities/[^/]+/groupwork", "activities/[^/]+/evaluation", "activities/[^/]+/evaluation/results",
        }.Select(it => new Regex($"^/v1/{it}$")),
    ];

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task a_clients_copy_ends_up_equal_to_the_api_despite_random_client_crashes()
    {
        var seed = Environment.TickCount & 0xffff;
        output.WriteLine($"seed {seed}");
        const string All = "/v1/changes?limit=100",
            Coalesced = "/v1/changes?coalesce=true&limit=50";
        var happening = Happen(seed);
        var copies = await Task.WhenAll(
            Follow(new(), All, null, happening),
            Follow(new(), All, new(seed), happening),
            Follow(new(), Coalesced, new(seed + 1), happening),
            FromAnExport(new(seed + 2), happening)
        );
        await happening;

        var there = await Everything();
        Assert.All(kinds, kind => Assert.Contains(there.Keys, address => kind.IsMatch(address)));
        Assert.All(copies, copy => Assert.Equal("", string.Join('\n', Differences(there, copy.Things))));
    }

    /// <summary>Where two copies differ.</summary>
    private static IEnumerable<string> Differences(
        IReadOnlyDictionary<string, string> there,
        IReadOnlyDictionary<string, string> copy
    ) =>
        from address in there.Keys.Union(copy.Keys)
        let now = there.GetValueOrDefault(address, "nothing")
        let kept = copy.GetValueOrDefault(address, "nothing")
        where now != kept
        select $"{address} is {now} and the copy has {kept}";

    /// <summary>
    /// Follows until everything has happened and there is nothing new; killed about every fiftieth time that it writes.
    /// </summary>
    private async Task<Disk> Follow(Disk disk, string start, Random? killer, Task happening)
    {
        var deaths = 0;
        void Die()
        {
            if (killer?.Next(50) == 0)
            {
                deaths++;
                throw new Killed();
            }
        }

        while (true)
        {
            var isOver = happening.IsCompleted;
            Mirror mirror = new(gateway.Public, disk, start, Die);
            try
            {
                while (await mirror.Step()) { }

                if (isOver)
                {
                    output.WriteLine($"{start}: killed {deaths} times");
                    Assert.True(killer is null || deaths > 0);
                    return disk;
                }

                // A program pauses when there is nothing new. Four that do not would use up their address's rate limit.
                await Task.Delay(200);
            }
            catch (Killed)
            {
                // The next one has its disk.
            }
        }
    }

    /// <summary>Begins with an export that is made in the midst of it.</summary>
    private async Task<Disk> FromAnExport(Random killer, Task happening)
    {
        Disk disk = new();
        var export = await gateway.Public.Get("/v1/export").IsStatus(200);
        disk.Next = export.Text("changes");
        for (var page = export; ; page = await gateway.Public.Get(page.Text("next")).IsStatus(200))
        {
            foreach (var part in page.Items)
            {
                var type = part.GetProperty("type").GetString()!;
                foreach (
                    var thing in Exported.Lines(await gateway.Public.Get(part.GetProperty("address").GetString()!))
                )
                {
                    var id =
                        type == "membership"
                            ? $"{thing.GetProperty("network")}/{thing.GetProperty("member")}"
                            : thing.GetProperty("id").GetString()!;
                    disk.Things[Mirror.AddressesOf(type, id)[0]] = Mirror.Told(thing);
                    foreach (var beside in Mirror.AddressesOf(type, id).Skip(1))
                    {
                        if (await gateway.Public.Get(beside) is { Status: 200 } reply)
                        {
                            disk.Things[beside] = Mirror.Told(reply.Json);
                        }
                    }
                }
            }

            if (page.Json.GetProperty("next").ValueKind == JsonValueKind.Null)
            {
                return await Follow(disk, "", killer, happening);
            }
        }
    }

    /// <summary>Everything that the public lists show, each read where it is.</summary>
    private async Task<SortedDictionary<string, string>> Everything()
    {
        SortedDictionary<string, string> all = new(StringComparer.Ordinal);
        foreach (
            var (list, resource) in new[]
            {
                ("centres", "centre"),
                ("members", "member"),
                ("networks", "network"),
                ("updates", "update"),
                ("consultations", "consultation"),
                ("activities", "activity"),
                ("offerings", "offering"),
            }
        )
        {
            foreach (var id in await Listed($"/v1/{list}?limit=100", it => it.GetProperty("id").GetString()!))
            {
                await Read(all, resource, id);
                foreach (
                    var member in resource == "network"
                        ? await Listed($"/v1/networks/{id}/members?limit=100", it =>
                            it.GetProperty("member").GetString()!
                        )
                        : []
                )
                {
                    await Read(all, "membership", $"{id}/{member}");
                }
            }
        }

        return all;
    }

    private async Task Read(SortedDictionary<string, string> all, string resource, string id)
    {
        foreach (var address in Mirror.AddressesOf(resource, id))
        {
            if (await gateway.Public.Get(address) is { Status: 200 } reply)
            {
                all[address] = Mirror.Told(reply.Json);
            }
        }
    }

    private async Task<List<string>> Listed(string? list, Func<JsonElement, string> id)
    {
        List<string> ids = [];
        while (list is not null)
        {
            var page = await gateway.Public.Get(list).IsStatus(200);
            ids.AddRange(page.Items.Select(id));
            list = page.Json.GetProperty("next").GetString();
        }

        return ids;
    }

    /// <summary>What staff of many centres do at the same time.</summary>
    private async Task Happen(int seed)
    {
        var steps = isLong ? 2000 : 200;
        Aftermath aftermath = new(Grains, seed);
        await aftermath.Open();
        await Task.WhenAll(
            new RandomStory(Grains, seed).Go(steps),
            new RandomStory(Grains, seed + 1).Go(steps),
            new RandomActivity(Grains, seed).Go(steps / 4),
            new RandomResponse(Grains, seed).Go(steps / 4),
            aftermath.Report(),
            ComeAndGo(new(seed), steps / 4)
        );
        await aftermath.FillUp();
    }

    /// <summary>Organisations are changed, join a network, change their role there, and leave.</summary>
    private async Task ComeAndGo(Random random, int steps)
    {
        OrganisationId[] members = [new("napha"), new("trondheim"), new("usn")],
            centres = [new("kbt"), new("sagatun"), new("varres")];
        NetworkId[] networks = [new("knutepunkt"), new("recoverynettverk-midt")];
        string[] roles = ["member", "coordinator", "observer"];
        for (var i = 0; i < steps; i++)
        {
            Command command = new(Caller.System, $"coming-{random.Next()}-{i}", "");
            var (centre, network) = (centres[random.Next(centres.Length)], networks[random.Next(networks.Length)]);
            var membership = Grains.Membership(network, members[random.Next(members.Length)]);
            _ = random.Next(5) switch
            {
                0 => (await membership.End(command, CancellationToken.None)).Refusal?.Code,
                1 => (
                    await membership.Sync(command, roles[random.Next(roles.Length)], null, CancellationToken.None)
                ).Code,
                2 when (await Grains.Network(network).Get(CancellationToken.None)).Value is { } view => (
                    await Grains
                        .Network(network)
                        .SaveProfile(command, view.Profile with { Goals = [$"Mål {i}"] }, CancellationToken.None)
                )
                    .Refusal
                    ?.Code,
                _ when (await Grains.Centre(centre).Get(CancellationToken.None)).Value is { } view => (
                    await Grains
                        .Centre(centre)
                        .SaveProfile(command, view.Profile with { Summary = $"Nå {i}" }, CancellationToken.None)
                )
                    .Refusal
                    ?.Code,
                _ => null,
            };
        }
    }
}
