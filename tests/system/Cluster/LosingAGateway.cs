using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Cluster;

[Trait("Size", "long")]
[Collection("cluster")]
public class LosingAGateway
{
    /// <summary>Writers, readers and the follower go on by the other one, from where they were.</summary>
    [PostgresFact]
    public async Task clients_continue_through_the_other_gateway_when_one_is_killed()
    {
        var kills = Trials.Size(2, 3, 10);
        await using var cluster = await Cluster.Begin(silos: 3, gateways: 2);
        await cluster.StartAll();
        await using var load = await MixedLoad.Start(cluster);
        for (var i = 0; i < kills; i++)
        {
            await load.WaitForAnswers(60);
            await cluster.Gateway(i % 2).Kill();
            await cluster.Gateway(i % 2).DisposeAsync();
            await load.WaitForAnswers(60);
            await cluster.StartGateway(i % 2);
        }

        Assert.Empty(await load.End());
        Trials.Note(
            $"cluster: three silos, kill -9 of {kills} gateways of two, under load: {load.Rounds.Summary(Trials.Seed, kills)}; {cluster.Outages}"
        );
    }
}
