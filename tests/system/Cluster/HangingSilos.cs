using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Cluster;

/// <summary>
/// A process that hangs keeps its connections, and its port accepts new ones. The gateways name it all the time.
/// </summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class HangingSilos
{
    private static readonly int rounds = Trials.Size(1, 1, 4);

    [PostgresFact]
    public async Task gateways_bypass_a_hanging_silo_and_no_write_is_lost_or_duplicated()
    {
        await using var cluster = await Cluster.Begin(silos: 2);
        await cluster.StartAll();
        await using var load = await MixedLoad.Start(cluster);
        for (var i = 0; i < rounds; i++)
        {
            var (hanging, other) = (i % 2, (i + 1) % 2);
            await load.WaitForAnswers(30);
            cluster.Silo(hanging).Signal("STOP");
            await cluster.WaitUntilDeclaredDead();
            await load.WaitForAnswers(60);
            await cluster.RestartGateway(0);
            await load.WaitForAnswers(60);

            // It wakes with what it knew and with the requests that waited for it, and ends when it reads that it is
            // dead.
            cluster.Silo(hanging).Signal("CONT");
            await cluster.Silo(hanging).WaitForExit();
            await cluster.Silo(hanging).DisposeAsync();
            await cluster.Start(hanging);

            // Only the new process on the old port is left.
            await cluster.Kill(other);
            await load.WaitForAnswers(60);
            await cluster.Start(other);
        }

        Assert.Empty(await load.End());
        Trials.Note($"cluster: one of two silos hung: {load.Rounds.Summary(Trials.Seed, rounds)}; {cluster.Outages}");
    }
}
