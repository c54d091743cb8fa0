using System.Text.Json;
using System.Text.Json.Nodes;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Changes;

/// <summary>What a mirror has on its disk: it is there after a crash, and nothing else is.</summary>
internal sealed class Disk
{
    /// <summary>What stands at each address, but for what nobody is told of.</summary>
    public SortedDictionary<string, string> Things { get; } = new(StringComparer.Ordinal);

    /// <summary>Where to go on.</summary>
    public string? Next { get; set; }
}

/// <summary>The process was killed.</summary>
internal sealed class Killed : Exception;

/// <summary>
/// A program as an integrator would write it: it keeps a copy of everything public, and knows of nothing but the
/// changes, the addresses that docs/api/changes.md gives for each kind of thing, and its disk.
/// </summary>
/// <param name="client">Whom it asks as.</param>
/// <param name="disk">What it had when it was last killed.</param>
/// <param name="start">Where it begins.</param>
/// <param name="die">Called before each write; throws <see cref="Killed"/> where it is killed there.</param>
internal sealed class Mirror(Client client, Disk disk, string start, Action die)
{
    /// <summary>Takes one page in; false where there was nothing new.</summary>
    public async Task<bool> Step()
    {
        var page = await client.Get(disk.Next ?? start).IsStatus(200);
        foreach (var change in page.Items)
        {
            await Take(change);
        }

        die();
        disk.Next = page.Text("next");
        return page.Items.Any();
    }

    /// <summary>Where a thing is read.</summary>
    public static string[] AddressesOf(string resource, string id) =>
        resource switch
        {
            "centre" => [$"/v1/centres/{id}", .. AddressesOf("hours", id)],
            "hours" => [$"/v1/centres/{id}/hours"],
            "member" => [$"/v1/members/{id}"],
            "network" => [$"/v1/networks/{id}"],
            "membership" => [$"/v1/networks/{id.Split('/')[0]}/members/{id.Split('/')[1]}"],
            "update" => [$"/v1/updates/{id}", .. AddressesOf("recommendations", id)],
            "recommendations" => [$"/v1/updates/{id}/recommendations"],
            "picture" => [$"/v1/pictures/{id}"],
            "offering" => [$"/v1/offerings/{id}"],
            "consultation" => [$"/v1/consultations/{id}", $"/v1/consultations/{id}/submission"],
            "activity" => [$"/v1/activities/{id}", .. AddressesOf("proceedings", id), .. AddressesOf("evaluation", id)],
            "proceedings" => [$"/v1/activities/{id}/minutes", $"/v1/activities/{id}/groupwork"],
            "evaluation" => [$"/v1/activities/{id}/evaluation", $"/v1/activities/{id}/evaluation/results"],
            _ => throw new ArgumentException($"docs/api/changes.md does not say where a {resource} is read"),
        };

    /// <summary>What is told of a representation: all but counts of people, which change without a word.</summary>
    public static string Told(JsonElement thing)
    {
        var node = JsonNode.Parse(thing.GetRawText())!.AsObject();
        foreach (var pool in new[] { "physical", "digital" })
        {
            foreach (var count in new[] { "taken", "offered", "waiting", "attended" })
            {
                (node["pools"]?[pool] as JsonObject)?.Remove(count);
            }
        }

        return node.ToJsonString();
    }

    private async Task Take(JsonElement change)
    {
        var type = change.GetProperty("type").GetString();
        var isGone = change.GetProperty("deleted").GetBoolean() && type != "update.redacted";
        foreach (
            var address in AddressesOf(
                change.GetProperty("resource").GetString()!,
                change.GetProperty("id").GetString()!
            )
        )
        {
            var reply = isGone ? null : await client.Get(address);
            die();
            if (reply?.Status == 200)
            {
                disk.Things[address] = Told(reply.Json);
            }
            else
            {
                Assert.True(reply is null or { Status: 404 or 410 }, $"{address}: {reply?.Status}");
                disk.Things.Remove(address);
            }
        }
    }
}
