using System.Text.Json.Nodes;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>
/// A program reads a resource, changes one field, and sends everything back. Change an outcome in fields.json only for
/// a correction that the release notes name.
/// </summary>
[Collection("walking")]
[Trait("Size", "rest")]
public sealed class ChangingEachReleasedField(RunningGateway gateway)
{
    private const string Stored = "stored";

    /// <summary>These decide what other fields may be, and a mirror has to send its files back as ids.</summary>
    private static readonly string[] last = ["kind", "audience", "period", "files"];

    [Theory, InlineData("PUT"), InlineData("PATCH")]
    public async Task every_released_field_is_still_stored_or_refused_as_before(string method)
    {
        await using var receiver = await Receiver.Start();
        var client = gateway.Operator;
        var samples = await SampleResources.Create(client, $"{receiver.Address()}");
        var helpWords = JsonNode.Parse((await client.Get("/v1/help-words")).Body);
        await client.Put("/v1/help-words", helpWords, IfMatch.Any);

        var fields = ReleasedField.All(method).OrderBy(it => Array.IndexOf(last, it.Name)).ToList();
        List<string> faults = [];
        foreach (var field in fields)
        {
            var (outcome, detail) = await Change(client, samples, field);
            if (outcome != (samples.OutcomeOf(field) ?? Stored))
            {
                faults.Add($"{field}: {outcome} ({detail})");
            }
        }

        // All tests of this server share them.
        await client.Write("PUT", "/v1/help-words", helpWords);
        Assert.True(fields.Count > 100);
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    private static async Task<(string Outcome, string? Detail)> Change(
        Client client,
        SampleResources samples,
        ReleasedField field
    )
    {
        var path = samples.PathOf(field);
        var body = JsonNode.Parse((await client.Get(path)).IsStatus(200).Body)!;
        var before = body[field.Name];
        var wanted = samples.OtherValue(field, before);
        body[field.Name] = wanted;

        var reply = await client.Write(field.Method, path, body);
        if (reply.Status >= 400)
        {
            return ($"{reply.Status} {reply.Code}", JsonNode.Parse(reply.Body)!["errors"]?.ToJsonString());
        }

        var after = JsonNode.Parse((await client.Get(path)).Body)![field.Name];
        if (JsonNode.DeepEquals(before, after))
        {
            return ("ignored", after?.ToJsonString());
        }

        return (Has(after, wanted) ? Stored : "altered", after?.ToJsonString());
    }

    /// <summary>A response adds fields and items, and has an object where a request has its id.</summary>
    private static bool Has(JsonNode? read, JsonNode? sent) =>
        (read, sent) switch
        {
            (JsonObject plan, JsonObject) when plan["rule"] is { } rule => Has(rule, sent),
            (JsonObject whole, JsonObject part) => part.All(it => Has(whole[it.Key], it.Value)),
            (JsonObject whole, JsonValue) => Has(whole["id"], sent),
            (JsonArray all, JsonArray some) => some.All(item => all.Any(it => Has(it, item))),
            _ => JsonNode.DeepEquals(read, sent),
        };
}
