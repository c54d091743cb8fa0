using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Cluster;

[Trait("Size", "long")]
[Collection("cluster")]
public class StartingAllAtOnce
{
    private static readonly int[] silos = [0, 1, 2];
    private static readonly int rounds = Trials.Size(1, 1, 6);

    [PostgresFact]
    public async Task silos_started_concurrently_all_come_up_on_an_empty_database_and_after_a_crash()
    {
        await using var cluster = await Cluster.Begin(silos.Length);
        cluster.HasDemo = true;

        await Task.WhenAll([.. silos.Select(cluster.Start), cluster.StartGateway(0)]);

        // One of them has loaded the demo network, and issued the key.
        Assert.Single(silos, it => File.Exists(cluster.Silo(it).KeyFile));
        Assert.All(silos, it =>
            Assert.DoesNotContain("NETWORK_NEW_OPERATOR_KEY", cluster.Silo(it).Output, StringComparison.Ordinal)
        );
        var centres = await Centres(cluster);
        Assert.NotEmpty(centres);
        for (var i = 0; i < rounds; i++)
        {
            await cluster.Kill(silos);
            await Task.WhenAll(silos.Select(cluster.Start));
            Assert.Equal(centres, await Centres(cluster));
        }

        Assert.DoesNotContain(silos, it => cluster.Silo(it).HasExited);
    }

    [PostgresFact]
    public async Task exactly_one_silo_writes_the_operator_key_without_the_demo_network()
    {
        await using var cluster = await Cluster.Begin(silos.Length);

        await Task.WhenAll(silos.Select(cluster.Start));

        Assert.Single(silos, it => File.Exists(cluster.Silo(it).KeyFile));
        Assert.DoesNotContain(silos, it => cluster.Silo(it).HasExited);
    }

    private static async Task<string[]> Centres(Cluster cluster) =>
        [
            .. (await cluster.Operator.GetFromJsonAsync<JsonElement>("/v1/centres"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(it => it.ToString()),
        ];
}
