using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Cluster;

[Trait("Size", "long")]
[Collection("cluster")]
public class KillingSilos
{
    [PostgresFact]
    public async Task killing_silos_under_load_loses_and_duplicates_no_write()
    {
        var kills = Trials.Size(2, 4, 20);
        Random random = new(Trials.Seed);
        await using var cluster = await Cluster.Begin(silos: 3, gateways: 2);
        await cluster.StartAll();
        await using var load = await MixedLoad.Start(cluster);
        await load.WaitForAnswers(30);
        for (var i = 0; i < kills; i++)
        {
            var victim = random.Next(3);
            await cluster.Kill(victim);
            await Task.Delay(random.Next(0, 2000)); // a supervisor is quicker or slower
            await cluster.Start(victim);
            await load.WaitForAnswers(random.Next(5, 60));
        }

        Assert.Empty(await load.End());
        Trials.Note(
            $"cluster: kill -9 of {kills} silos of three, under load: {load.Rounds.Summary(Trials.Seed, kills)}; {cluster.Outages}"
        );
    }
}
