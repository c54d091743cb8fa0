using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Faults.Kills;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Cluster;

public class PublishingAcrossSilos
{
    /// <summary>Updates live on the oldest silo and the gateway knows only the other, so each write crosses.</summary>
    [PostgresFact]
    public async Task a_joint_update_reaches_the_partners_feed_after_its_consent()
    {
        await using var cluster = await Cluster.Begin(silos: 2);
        await cluster.StartSilos();
        await cluster.StartGateway(0, cluster.Places[1]);
        await CreateCentre(cluster, "fjord");
        await CreateCentre(cluster, "fjell");

        var update = await Post(
            cluster,
            "/v1/updates",
            ExampleItems.Update("fjord", "Åpen dag", body: "Velkommen!", inviteCentres: ["fjell"], publish: true)
        );
        var id = update.GetProperty("id").GetString()!;
        Assert.Equal([id], await Reader.ReadFeed(cluster.Client, "centres/fjord"));
        Assert.Empty(await Reader.ReadFeed(cluster.Client, "centres/fjell"));

        await Post(cluster, $"/v1/updates/{id}/consents/fjell", new { answer = "accept" });

        Assert.Equal([id], await Reader.ReadFeed(cluster.Client, "centres/fjell"));
        Assert.Equal([id], await Reader.ReadFeed(cluster.Client, "joint"));
    }

    /// <summary>A busy silo can answer 503 and still create the centre. The next attempt then gets 412.</summary>
    private static Task CreateCentre(Cluster cluster, string id) =>
        Waiting.Until(async () =>
        {
            using var response = await Story.PutCentre(cluster.Operator, id);
            return response.StatusCode is HttpStatusCode.Created or HttpStatusCode.PreconditionFailed;
        });

    private static async Task<JsonElement> Post(Cluster cluster, string path, object body)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, path) { Content = JsonContent.Create(body) };
        request.Headers.Add("Idempotency-Key", Guid.NewGuid().ToString("N"));
        using var response = await cluster.Operator.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, text);
        return JsonSerializer.Deserialize<JsonElement>(text);
    }
}
