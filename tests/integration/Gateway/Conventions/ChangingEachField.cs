using System.Text.Json.Nodes;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>
/// A program reads a resource, changes one field, and sends everything back. Change an outcome in fields.json only for
/// a correction that the release notes name.
/// </summary>
[Collection("walking")]
[Trait("Size", "rest")]
public sealed class ChangingEachField(RunningGateway gateway)
{
    private const string Stored = "stored";

    /// <summary>The error names the field, and says what to do instead.</summary>
    private const string Redirected = "redirected";

    /// <summary>These decide what other fields may be, and a mirror has to send its files back as ids.</summary>
    private static readonly string[] last =
    [
        "kind",
        "audience",
        "period",
        "files",
        "format",
        "inviteCentres",
        "inviteMembers",
    ];

    private JsonNode Document => JsonNode.Parse(gateway.Description.Document.GetRawText())!;

    [Theory, InlineData("PUT"), InlineData("PATCH")]
    public async Task every_field_that_was_released_or_creates_a_resource_is_stored_or_refused(string method)
    {
        await using var receiver = await Receiver.Start();
        var client = gateway.Operator;
        var samples = await SampleResources.Create(client, $"{receiver.Address()}");
        var helpWords = JsonNode.Parse((await client.Get("/v1/help-words")).Body);
        await client.Put("/v1/help-words", helpWords, IfMatch.Any);

        var current = method == "PATCH" ? ApiField.ListForPatches(Document) : [];
        var fields = ApiField
            .ListReleased(method)
            .Concat(current)
            .DistinctBy(it => it.ToString())
            .OrderBy(it => Array.IndexOf(last, it.Name))
            .ToList();
        List<string> faults = [];
        foreach (var field in fields)
        {
            var (outcome, detail) = await Change(client, samples, field);
            var expected = field.IsInRequest ? samples.OutcomeOf(field) ?? Stored : Redirected;
            if (outcome != expected)
            {
                faults.Add($"{field}: {outcome} ({detail})");
            }
        }

        // All tests of this server share them.
        await client.Write("PUT", "/v1/help-words", helpWords);
        Assert.True(fields.Count > 100);
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    [Fact]
    public void every_patch_takes_all_fields_within_the_objects_that_create_its_resource() =>
        Assert.Empty(ApiField.ListNestedFieldsMissingInPatches(Document));

    private static async Task<(string Outcome, string? Detail)> Change(
        Client client,
        SampleResources samples,
        ApiField field
    )
    {
        var path = samples.PathOf(field);
        var read = await client.Get(path).IsStatus(200);
        var body = JsonNode.Parse(read.Body)!.AsObject();
        var isReturned = body.ContainsKey(field.Name);
        var before = body[field.Name];
        var wanted = samples.OtherValue(field, before);
        body[field.Name] = wanted;

        var reply = await client.Write(field.Method, path, body);
        if (reply.Status >= 400)
        {
            var errors = JsonNode.Parse(reply.Body)!["errors"];
            var error = $"{errors?[$"$.{field.Name}"]?[0]}";
            var isRedirected =
                !field.IsInRequest && error.StartsWith("cannot be changed here: ", StringComparison.Ordinal);
            return (isRedirected ? Redirected : $"{reply.Status} {reply.Code}", errors?.ToJsonString());
        }

        var readAgain = await client.Get(path);
        var after = JsonNode.Parse(readAgain.Body)![field.Name];
        if (!isReturned && after is null)
        {
            // An instruction, such as an invitation, shows in other fields.
            return (readAgain.Body.SequenceEqual(read.Body) ? "ignored" : Stored, null);
        }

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
