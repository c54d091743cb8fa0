using System.Net;
using NetworkBackend.Tests.Faults;
using Npgsql;

namespace NetworkBackend.Tests.Cluster;

/// <summary>
/// The connections to the database and to the silos fail while centres write. Nothing may be lost or doubled.
/// </summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class BreakingConnections
{
    private static readonly int cuts = Trials.Size(3, 5, 30);
    private static readonly int refusals = Trials.Size(2, 3, 9);

    [PostgresFact]
    public async Task a_hanging_or_cut_database_connection_loses_no_write_and_no_silo()
    {
        var database = await ClusterDatabase.Create();
        NpgsqlConnectionStringBuilder server = new(database.Connection);
        await using FaultyWire wire = new(server.Host!, server.Port);
        (server.Host, server.Port) = ("127.0.0.1", wire.Port);
        await using var cluster = await Cluster.Begin(
            silos: 2,
            gateways: 1,
            new(server.ToString(), database.Folder, database)
        );
        await cluster.StartAll();
        await using var load = await MixedLoad.Start(cluster);
        await load.WaitForAnswers(30);

        wire.Hang();
        await TimeOut(cluster);
        wire.Resume();
        for (var i = 0; i < cuts; i++)
        {
            await load.WaitForAnswers(30);
            wire.Cut();
        }

        await load.WaitForAnswers(30);
        Assert.Empty(await load.End());
        Assert.Equal(0, await cluster.NumberOfDead());
        Trials.Note(
            $"cluster: the database hung, and was cut off {cuts} times: {load.Rounds.Summary(Trials.Seed, cuts + 1)}; {cluster.Outages}"
        );
    }

    [PostgresFact]
    public async Task a_cut_or_silent_connection_from_gateway_to_silo_loses_no_write()
    {
        await using var cluster = await Cluster.Begin(silos: 2);
        await cluster.StartSilos();
        var far = cluster.Places[1];
        await using FaultyWire wire = new(far.Address, far.GatewayPort);

        // Orleans' client reads the cluster's types only from a silo whose own port it names, so the other one is
        // reached directly.
        await cluster.StartGateway(0, cluster.Places[0], far with { GatewayPort = wire.Port });
        await using var load = await MixedLoad.Start(cluster);
        for (var i = 0; i < cuts; i++)
        {
            await load.WaitForAnswers(30);
            wire.Cut();
        }

        await load.WaitForAnswers(30);
        wire.Silence();
        await load.WaitForAnswers(100);

        Assert.Empty(await load.End());
        Trials.Note(
            $"cluster: a gateway's connections to a silo were cut: {load.Rounds.Summary(Trials.Seed, cuts + 1)}; {cluster.Outages}"
        );
    }

    [PostgresFact]
    public async Task a_gateway_permanently_cut_off_from_one_silo_reaches_its_grains_through_the_other()
    {
        await using var cluster = await Cluster.Begin(silos: 2);
        await cluster.StartSilos();
        var far = cluster.Places[1];
        await using FaultyWire wire = new(far.Address, far.GatewayPort);
        await cluster.StartGateway(0, cluster.Places[0], far with { GatewayPort = wire.Port });
        await using var load = await MixedLoad.Start(cluster);
        await load.WaitForAnswers(30);

        wire.Hang();
        wire.Cut();
        await load.WaitForAnswers(200);

        Assert.Empty(await load.End());
        Assert.Equal(0, await cluster.NumberOfDead());
        Trials.Note(
            $"cluster: a gateway lost its way to a living silo: {load.Rounds.Summary(Trials.Seed, 1)}; {cluster.Outages}"
        );
    }

    /// <summary>
    /// Ends when several requests in a row have waited in vain, which takes longer than the silos' probes and
    /// transactions may.
    /// </summary>
    private static async Task TimeOut(Cluster cluster)
    {
        using var client = cluster.Of(new SocketsHttpHandler { UseProxy = false }, cluster.OperatorKey);
        for (var i = 0; i < refusals; i++)
        {
            using var response = await client.GetAsync("/v1/keys");
            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        }
    }
}
