using System.Text;
using System.Text.Json.Nodes;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Tests.Gateway.Walking;

namespace NetworkBackend.Tests.Gateway.Conventions;

[Collection("walking")]
[Trait("Size", "rest")]
public class SendingBackWhatWasRead(RunningGateway gateway)
{
    /// <summary>The story carries out every operation, so a new resource is tested too.</summary>
    [Fact]
    public async Task writing_back_any_get_response_succeeds_and_changes_nothing()
    {
        var operations = gateway.Description.Operations;
        var writes = operations
            .Where(it =>
                it.Method is "PUT" or "PATCH" && operations.Any(read => read.Method == "GET" && read.Path == it.Path)
            )
            .Select(it => it.Name)
            .ToHashSet();
        List<string> faults = [];
        HashSet<string> tried = [];
        async Task SendBack(Client client, Operation operation, string method, string path)
        {
            if (writes.Contains(operation.Name))
            {
                tried.Add(operation.Name);
                faults.AddRange(
                    (await Faults(client, operation, method, path)).Select(it => $"{operation.Name}: {it}")
                );
            }
        }

        Walker walker = new(gateway, new(Role.Operator, IsOwn: false), outside: "") { AfterStep = SendBack };
        var failure = await Record.ExceptionAsync(async () =>
            await new Story(gateway, walker, await Common.CreateIn(gateway)).Walk()
        );

        Assert.True(faults.Count == 0 && failure is null, $"{string.Join('\n', faults)}\n{failure}");
        Assert.Empty(writes.Except(tried));
    }

    [Fact]
    public async Task an_edited_get_response_is_patched_once_and_an_outdated_etag_gets_412()
    {
        var (path, read) = await ConfirmedActivity();
        var edited = Edit(read, "summary", "Ta med matpakke.");
        (string, string)[] headers = [("If-Match", read.Tag!), ("Idempotency-Key", "edit")];

        Assert.Equal(
            "Ta med matpakke.",
            (await Send(gateway.Operator, "PATCH", path, edited, headers)).IsStatus(200).Text("summary")
        );
        await gateway.Operator.Patch(path, new { url = "https://example.org/kurs" }, IfMatch.Any).IsStatus(200);

        Assert.Equal(
            "true",
            (await Send(gateway.Operator, "PATCH", path, edited, headers)).IsStatus(200).Header("Idempotency-Replayed")
        );
        await Send(gateway.Operator, "PATCH", path, edited, ("If-Match", read.Tag!))
            .IsProblem(412, "precondition.failed");
    }

    [Fact]
    public async Task a_patch_with_an_edit_that_would_be_ignored_is_refused()
    {
        var (path, read) = await ConfirmedActivity();
        Task<Reply> Patch(string body) => Send(gateway.Operator, "PATCH", path, body, ("If-Match", read.Tag!));

        await Patch(Edit(read, "place", null)).IsProblem(422, "patch.null");
        await Patch(Edit(read, "organisers", JsonNode.Parse("""[{ "id": "other" }]"""))).IsProblem(400, "body.invalid");
        await Patch(Edit(read, "pools", JsonNode.Parse("""{ "physical": { "capasity": 30 } }""")))
            .IsProblem(400, "body.invalid");
        await Patch(Edit(read, "state", "cancelled")).IsProblem(400, "body.invalid");
        await Patch("""{ "state": "cancelled" }""").IsProblem(400, "body.invalid");
        await Patch("""{ "summary": null }""").IsProblem(422, "patch.null");
        await Patch("""{ "id": "\ud800", "title": "Kurs" }""").IsProblem(400, "body.invalid");
        await Patch("""{ "id": "x", "title": "Kurs", "title": "Tur" }""").IsProblem(400, "body.invalid");
        Assert.Equal(read.Tag, (await gateway.Operator.Get(path)).Tag);
    }

    [Fact]
    public async Task a_publication_time_may_be_sent_back_in_local_time_but_a_new_one_names_its_operation()
    {
        var owner = await gateway.CreateCentre();
        var texts = ExampleItems.InBokmal("Vi flytter", "Mer kommer.");
        var created = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner,
                texts,
                publishAt = "2036-05-06T10:00",
            }
        );
        var path = $"/v1/updates/{created.IsStatus(201).Text("id")}";
        Task<Reply> Patch(string body) => Send(gateway.Operator, "PATCH", path, body, IfMatch.Any);

        await Patch("""{ "publishAt": "2036-05-06T10:00", "byline": "Kari" }""").IsStatus(200);
        var refused = await Patch("""{ "publishAt": "2036-05-13T10:00", "byline": "Per" }""").IsStatus(400);

        Assert.Contains("/schedule", $"{refused.Json.GetProperty("errors")}", StringComparison.Ordinal);
        Assert.Equal("Kari", (await gateway.Operator.Get(path)).Text("byline"));
    }

    [Theory, InlineData("physical"), InlineData("digital")]
    public async Task a_key_that_cannot_read_a_registration_must_leave_out_its_mode(string mode)
    {
        var (path, read) = await ConfirmedActivity();
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        var created = await gateway.Operator.Post($"{path}/registrations", new { name = "Kari" }).IsStatus(201);
        var writer = await gateway.IssueKeyFor(read.Text("owner"), "editor", "registrations.write");

        var refused = await Send(
            writer,
            "PATCH",
            created.Header("Location")!,
            $$"""{ "name": "Per", "mode": "{{mode}}" }"""
        );

        Assert.True(refused.IsStatus(400).Json.GetProperty("errors").TryGetProperty("$.mode", out _));
    }

    private static async Task<List<string>> Faults(Client client, Operation operation, string method, string path)
    {
        var before = await client.Get(path).IsStatus(200);
        (string, string)[] headers =
            operation.Precondition == PreconditionRule.Optional ? [] : [("If-Match", before.Tag!)];
        var misspelt = await Send(client, method, path, Edit(before, "misspelt", 1), headers);
        var reply = await Send(client, method, path, before.Json.GetRawText(), headers);
        var after = await client.Get(path);

        List<string> faults = [];
        if (
            misspelt.Status != 400
            || misspelt.Json.GetProperty("errors").EnumerateObject().Any(it => it.Name != "$.misspelt")
        )
        {
            faults.Add($"an unknown field gets {misspelt.Json}");
        }

        if (reply.Status != 200)
        {
            faults.Add($"{reply.Json} for {before.Json}");
        }

        if (!after.Body.SequenceEqual(before.Body))
        {
            faults.Add($"{before.Json} became {after.Json}");
        }

        return faults;
    }

    private async Task<(string Path, Reply Read)> ConfirmedActivity()
    {
        var created = await gateway
            .Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(
                    await gateway.CreateCentre(),
                    "2036-05-06T10:00",
                    "2036-05-06T12:00",
                    seats: 20,
                    place: "Hamar"
                )
            )
            .IsStatus(201);
        var path = $"/v1/activities/{created.Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        return (path, await gateway.Operator.Get(path));
    }

    private static string Edit(Reply read, string field, JsonNode? value)
    {
        var body = JsonNode.Parse(read.Body)!;
        body[field] = value;
        return body.ToJsonString();
    }

    /// <summary>As bytes, which the tests' client does not compare with the schema of the request.</summary>
    private static Task<Reply> Send(
        Client client,
        string method,
        string path,
        string json,
        params (string, string)[] headers
    ) =>
        client.Send(
            method,
            path,
            new ByteArrayContent(Encoding.UTF8.GetBytes(json)) { Headers = { ContentType = new("application/json") } },
            headers
        );
}
