using System.Globalization;
using System.Net;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Cluster;

[Trait("Size", "long")]
[Collection("cluster")]
public class LosingSilos
{
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(60);
    private static readonly int rounds = Trials.Size(1, 1, 5);

    [PostgresFact]
    public async Task the_grains_of_killed_silos_respond_from_other_silos_and_no_write_is_lost()
    {
        List<TimeSpan> one = [];
        List<(TimeSpan FromKill, TimeSpan FromReturn)> all = [];
        await using var cluster = await Cluster.Begin(silos: 3, gateways: 2);
        await cluster.StartAll();
        await using CentreWriters centres = new(cluster);
        for (var i = 0; i < rounds; i++)
        {
            await centres.WaitForMore(60);
            one.Add(await LoseOne(cluster, i % 3, centres));
            await centres.WaitForMore(20);
            all.Add(await LoseAll(cluster, (i + 1) % 3, centres));
        }

        await centres.WaitForMore(20);
        await centres.End();
        Trials.Note(
            string.Create(
                CultureInfo.InvariantCulture,
                $"cluster: one of three silos killed, {rounds} times: everything answered at most {one.Max().TotalSeconds:f1} s after the kill; all three killed at once and one returned: at most {all.Max(it => it.FromKill).TotalSeconds:f1} s after the kill and {all.Max(it => it.FromReturn).TotalSeconds:f1} s after its return; {centres.Number} writes, 0 lost; {cluster.Outages}"
            )
        );
    }

    [PostgresFact]
    public async Task a_gateway_returns_503_until_a_silo_is_available()
    {
        await using var cluster = await Cluster.Begin(silos: 1);
        var gateway = cluster.BeginGateway(0);
        using var client = cluster.Of(new SocketsHttpHandler { UseProxy = false }, null);
        await Listening(client);
        var none = await client.GetAsync("/v1/centres");
        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, true, true),
            (none.StatusCode, none.Headers.RetryAfter is not null, none.Headers.Contains("X-Trace-Id"))
        );
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await client.GetAsync("/health/ready")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/health/live")).StatusCode);

        await cluster.Start(0);
        await gateway.WaitUntilStarted();
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/v1/centres")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/health/ready")).StatusCode);
    }

    /// <summary>A gateway answers before it says that it has started.</summary>
    private static Task<TimeSpan> Listening(HttpClient client) =>
        Until(async () =>
        {
            try
            {
                return (await client.GetAsync("/")).StatusCode != 0;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        });

    /// <summary>
    /// Kills one; gives how long it took from then on until what was on it answered from another. Then it comes back.
    /// </summary>
    private static async Task<TimeSpan> LoseOne(Cluster cluster, int silo, CentreWriters centres)
    {
        var killed = TestClock.Provider.GetTimestamp();
        await cluster.Kill(silo);
        await centres.AnswerAgain();
        var length = TestClock.Provider.GetElapsedTime(killed);
        await cluster.Start(silo);
        return length;
    }

    /// <summary>
    /// Kills all and starts one; gives how long it took from either on until everything answered. Then the others come
    /// back.
    /// </summary>
    private static async Task<(TimeSpan FromKill, TimeSpan FromReturn)> LoseAll(
        Cluster cluster,
        int first,
        CentreWriters centres
    )
    {
        var killed = TestClock.Provider.GetTimestamp();
        await cluster.Kill(0, 1, 2);
        var returned = TestClock.Provider.GetTimestamp();
        await Task.WhenAll(cluster.Start(first), centres.AnswerAgain());
        var lengths = (TestClock.Provider.GetElapsedTime(killed), TestClock.Provider.GetElapsedTime(returned));
        await Task.WhenAll(cluster.Start((first + 1) % 3), cluster.Start((first + 2) % 3));
        return lengths;
    }

    private static async Task<TimeSpan> Until(Func<Task<bool>> holds)
    {
        var began = TestClock.Provider.GetTimestamp();
        while (!await holds())
        {
            Assert.True(TestClock.Provider.GetElapsedTime(began) < timeout, "it takes too long");

            // Nothing says when it holds.
            await Task.Delay(100);
        }

        return TestClock.Provider.GetElapsedTime(began);
    }
}
