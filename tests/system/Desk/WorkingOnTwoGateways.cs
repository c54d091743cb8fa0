using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Desk;

/// <summary>A load balancer sends each request to another gateway; PostgreSQL is behind them.</summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class WorkingOnTwoGateways
{
    [PostgresFact]
    public async Task co_publishing_and_signing_out_work_whichever_gateway_gets_each_request()
    {
        await using var cluster = await Cluster.Cluster.Begin(silos: 1, gateways: 2);
        await cluster.StartAll();
        using var kari = await SignIn(cluster, "kbt");
        using var ola = await SignIn(cluster, "sagatun");

        await kari.Follow("Skriv en sak");
        await kari.Press(
            "Lagre uten å publisere",
            ("tittel-nb", "Felles tur"),
            ("tekst-nb", "Bli med."),
            ("spor", new[] { "sagatun" })
        );
        await ola.Open("/desk/sagatun");
        await ola.Follow("Les og svar");
        await ola.Press("Ja, vi står bak");
        await kari.Press("Publiser");
        kari.Shows("Saken er publisert");
        await ola.Follow("Saker");
        ola.Shows("Felles tur");

        await kari.Follow("Meg");
        await kari.Press("Logg ut");
        await kari.Open("/desk/kbt");
        Assert.StartsWith("/logg-inn", kari.Address, StringComparison.Ordinal);
    }

    private static async Task<Visitor> SignIn(Cluster.Cluster cluster, string centre)
    {
        await Waiting.Until(async () =>
            (await Story.PutCentre(cluster.Operator, centre)).StatusCode
                is HttpStatusCode.Created
                    or HttpStatusCode.PreconditionFailed
        );
        var person = await Post(cluster, "/v1/persons", new { name = centre });
        using var staff = await cluster.Operator.PutAsJsonAsync(
            $"/v1/centres/{centre}/staff/{person.GetProperty("id").GetString()}",
            new { role = "leader" }
        );
        var link = await Post(
            cluster,
            "/v1/keys",
            new
            {
                label = "link",
                organisation = centre,
                role = "leader",
                person = person.GetProperty("id").GetString(),
                purpose = "sign-in-link",
            }
        );
        Visitor visitor = new(cluster.GatewayPorts.Select(port => new Uri($"http://127.0.0.1:{port}")).ToArray());
        await visitor.Open($"/logg-inn?kode={link.GetProperty("key").GetString()}");
        await visitor.Press("Logg inn");
        return visitor;
    }

    private static async Task<JsonElement> Post(Cluster.Cluster cluster, string path, object body)
    {
        using var response = await cluster.Operator.PostAsJsonAsync(path, body);
        response.EnsureSuccessStatusCode();
        return await response.Content.ReadFromJsonAsync<JsonElement>();
    }
}
