using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A group on Tuesdays. An omitted field cancels, removes and publishes nothing.</summary>
[Collection("site")]
public class OmittingFieldsOfAnOffering(RunningGateway gateway)
{
    private const string PastTuesday = "2026-01-06";
    private const string ComingTuesday = "2099-02-03";

    private const string Group = """
        { "kind": "drop-in", "access": "walk-in", "town": "Hamar", "texts": [{ "language": "nb", "title": "Kafé", "body": "" }],
          "times": [{ "days": ["tue"], "starts": "18:00", "ends": "20:00" }] }
        """;

    [Theory]
    [InlineData("{}", false)]
    [InlineData("""{ "came": null }""", false)]
    [InlineData("""{ "despiteClosing": false }""", false)]
    [InlineData("""{ "times": null, "reason": null }""", false)]
    [InlineData("""{ "times": [] }""", true)]
    [InlineData("""{ "reason": "Ferie" }""", true)]
    public async Task only_a_reason_or_empty_times_cancel_a_date(string body, bool cancels)
    {
        var path = await Create();

        var changed = await gateway.Operator.Put($"{path}/dates/{ComingTuesday}", JsonNode.Parse(body)).IsStatus(200);

        Assert.Equal(cancels ? 1 : 0, changed.Json.GetProperty("exceptions").GetArrayLength());
    }

    [Fact]
    public async Task despite_closing_false_takes_back_a_go_ahead()
    {
        var date = $"{await Create()}/dates/{ComingTuesday}";
        await gateway.Operator.Put(date, new { despiteClosing = true }).IsStatus(200);

        var changed = await gateway.Operator.Put(date, new { despiteClosing = false }).IsStatus(200);

        Assert.Equal(0, changed.Json.GetProperty("exceptions").GetArrayLength());
    }

    [Fact]
    public async Task an_exception_without_times_or_reason_is_refused()
    {
        var exceptions = new[] { new { date = ComingTuesday, despiteClosing = true } };

        var refused = await gateway.Operator.Patch(await Create(), new { exceptions }, IfMatch.Any).IsStatus(400);

        Assert.True(refused.Json.GetProperty("errors").TryGetProperty("$.exceptions[0].times", out _));
    }

    [Fact]
    public async Task a_count_outlives_null_and_an_undone_cancellation_until_it_is_deleted()
    {
        var date = $"{await Create()}/dates/{PastTuesday}";
        await gateway.Operator.Put(date, new { came = 7 }).IsStatus(200);
        await gateway.Operator.Put(date, JsonNode.Parse("""{ "came": null }""")).IsStatus(200);
        await gateway.Operator.Put(date, new { reason = "Feil" }).IsStatus(200);

        var restored = await gateway.Operator.Delete(date).IsStatus(200);
        var removed = await gateway.Operator.Delete($"{date}/came").IsStatus(200);

        Assert.Equal(7, restored.Json.GetProperty("came")[0].GetProperty("people").GetInt32());
        Assert.Equal(0, removed.Json.GetProperty("came").GetArrayLength());
    }

    [Fact]
    public async Task a_put_without_audience_keeps_a_group_for_members()
    {
        var (centre, network) = await CreateCentreInNetwork();
        var path = await Create(centre);
        await gateway
            .Operator.Patch(path, new { audience = "members", networks = new[] { network } }, IfMatch.Any)
            .IsStatus(200);
        var body = JsonNode.Parse(Group)!;
        body["price"] = "20 kroner";

        await gateway.Operator.Put(path, body, IfMatch.Any).IsStatus(200);
        await gateway.Public.Get(path).IsStatus(404);

        body["audience"] = "public";
        await gateway.Operator.Put(path, body, IfMatch.Any).IsStatus(200);
        await gateway.Public.Get(path).IsStatus(200);
    }

    [Fact]
    public async Task a_put_without_audience_keeps_a_mirrored_draft_for_members()
    {
        var (centre, network) = await CreateCentreInNetwork();
        var path = $"/v1/external-updates/{centre}/17";
        var texts = ExampleItems.InBokmal("Internt", "Tekst.");
        string[] networks = [network];
        await gateway
            .Operator.Put(
                path,
                new
                {
                    texts,
                    networks,
                    audience = "members",
                    publish = false,
                }
            )
            .IsStatus(201);

        var published = await gateway.Operator.Put(path, new { texts, networks }).IsStatus(200);

        Assert.Equal(("published", "members"), (published.Text("state"), published.Text("audience")));
    }

    private async Task<(string Centre, string Network)> CreateCentreInNetwork()
    {
        var centre = await gateway.CreateCentre();
        var network = await gateway.CreateNetwork();
        var members = new[] { new { member = centre, role = "coordinator" } };
        await gateway.Operator.Put($"/v1/networks/{network}/members:sync", new { members }).IsStatus(200);
        return (centre, network);
    }

    private async Task<string> Create(string? centre = null)
    {
        var body = JsonNode.Parse(Group)!;
        body["owner"] = centre ?? await gateway.CreateCentre();
        body["publish"] = true;
        var created = await gateway.Operator.Post("/v1/offerings", body).IsStatus(201);
        return created.Header("Location")!;
    }
}
