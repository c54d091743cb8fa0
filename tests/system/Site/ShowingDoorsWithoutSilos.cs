using System.Net;

namespace NetworkBackend.Tests.Site;

[Trait("Size", "long")]
[Collection("cluster")]
public class ShowingDoorsWithoutSilos
{
    [PostgresFact]
    public async Task a_gateway_without_silos_serves_fallback_pages_as_degraded_until_a_silo_returns()
    {
        await using var cluster = await Cluster.Cluster.Begin(silos: 1);
        cluster.Everywhere = ["--log-level", "information"];
        await cluster.StartAll();
        using var client = cluster.Of(new SocketsHttpHandler { UseProxy = false }, null);

        // Only its log says when the gateway has the copy.
        await Waiting.Until(() =>
            cluster.Gateway(0).Errors.Contains("has a copy of the doors", StringComparison.Ordinal)
        );
        await cluster.Kill(0);
        await Waiting.Until(IsCopy);
        await Waiting.Until(() => Says("degraded"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await client.GetAsync("/v1/doors")).StatusCode);

        await cluster.Start(0);
        await Waiting.Until(async () => await Says("ready") && !await IsCopy());

        async Task<bool> IsCopy() =>
            await client.GetAsync("/sentre") is { StatusCode: HttpStatusCode.OK, Headers.CacheControl.NoStore: true };

        async Task<bool> Says(string status) =>
            await client.GetAsync("/health/ready") is { StatusCode: HttpStatusCode.OK } answer
            && (await answer.Content.ReadAsStringAsync()).Contains($"\"{status}\"", StringComparison.Ordinal);
    }
}
