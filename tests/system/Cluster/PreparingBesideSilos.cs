using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Cluster;

/// <summary>What Kubernetes does before it starts a silo while others serve.</summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class PreparingBesideSilos
{
    [PostgresFact]
    public async Task prepare_beside_running_silos_needs_the_advertise_option_and_its_own_data_folder()
    {
        var database = await ClusterDatabase.Create();
        await using var cluster = await Cluster.Begin(silos: 1, database: database);
        await cluster.StartAll();

        Assert.Equal(
            (0, "Nothing to do: the database is ready for this version."),
            await Prepared(database, "another", "--advertise", "127.0.0.1")
        );
        Assert.Equal((1, ""), await Prepared(database, "silo-0", "--advertise", "127.0.0.1"));
        Assert.Equal((1, ""), await Prepared(database, "another"));
        await Waiting.Until(async () =>
            (await Story.PutCentre(cluster.Operator, "kbt")).StatusCode
                is System.Net.HttpStatusCode.Created
                    or System.Net.HttpStatusCode.PreconditionFailed
        );
        await cluster.Stop();
    }

    private static async Task<(int Code, string Said)> Prepared(
        ClusterDatabase database,
        string folder,
        params string[] switches
    )
    {
        await using var preparing = Server.Begin([
            "--prepare",
            "--data",
            Path.Combine(database.Folder, folder),
            "--journal-key",
            new string('a', 64),
            "--database",
            database.Connection,
            .. switches,
        ]);
        return (await preparing.WaitForExit(), preparing.Output);
    }
}
