using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class PatchingResources(RunningGateway gateway)
{
    [Fact]
    public async Task a_patch_changes_only_the_named_fields_of_an_offering()
    {
        var path = await Offering();
        await Changes(path, """{ "price": "50 kroner" }""");
        await Changes(path, """{ "tags": ["tur", "ute"], "access": "contact-first" }""");
        await Changes(
            path,
            """{ "venue": "", "until": "", "tags": [] }""",
            """{ "venue": null, "until": null, "tags": [] }"""
        );
        await gateway.Operator.Patch(path, new { until = "2099-02-31" }, IfMatch.Any).IsStatus(422);
        await gateway
            .Operator.Patch(path, new { town = "Finnesikke" }, IfMatch.Any)
            .IsProblem(422, "offering.no_such_place");
        await gateway.Operator.Patch(path, new { price = new string('x', 201) }, IfMatch.Any).IsStatus(400);
        await gateway.Operator.Patch(path, new { price = "1" }, ("If-Match", "\"1\"")).IsStatus(412);
        await gateway
            .Operator.Post($"{path}/redactions", new { reason = "Et navn" })
            .IsProblem(409, "offering.not_ended");
    }

    [Fact]
    public async Task a_put_without_tags_keeps_the_offerings_tags()
    {
        var path = await Offering();
        var read = await gateway.Operator.Get(path);
        var body = JsonNode.Parse(read.Body)!.AsObject();
        Assert.Equal(read.Tag, (await gateway.Operator.Put(path, body, IfMatch.Any)).IsStatus(200).Tag);
        Assert.Equal("kaffe", (string?)body["tags"]![0]);
        body.Remove("tags");
        Assert.Equal(read.Tag, (await gateway.Operator.Put(path, body, IfMatch.Any)).IsStatus(200).Tag);
    }

    [Fact]
    public async Task concurrent_patches_are_all_applied_and_a_retry_is_not_applied_again()
    {
        var path = await Offering();
        string[] fields = ["price", "venue", "address", "firstTime"];
        Task<Reply> Patch(string field) =>
            gateway.Operator.Patch(
                path,
                new JsonObject { [field] = $"Ny {field}" },
                IfMatch.Any,
                ("Idempotency-Key", $"patch-{field}")
            );
        Assert.All(await Task.WhenAll(fields.Select(Patch)), it => it.IsStatus(200));
        var read = await gateway.Operator.Get(path);
        Assert.All(fields, it => Assert.Equal($"Ny {it}", read.Text(it)));

        await Changes(path, """{ "price": "Senere" }""");
        await Patch("price").IsStatus(200);
        Assert.Equal("Senere", (await gateway.Operator.Get(path)).Text("price"));
    }

    [Fact]
    public async Task a_patch_merges_into_a_centre_its_hours_a_member_and_a_network()
    {
        var path = $"/v1/centres/{await gateway.CreateCentre()}";
        var contact = new
        {
            telephone = "62 50 97 55 (dagtid)",
            email = "post@example.org",
            address = "Storgata 1",
        };
        await gateway
            .Operator.Patch(
                path,
                new
                {
                    contact,
                    board = new { seats = 5 },
                    site = "https://example.org",
                },
                IfMatch.Any
            )
            .IsStatus(200);
        await Changes(
            path,
            """{ "contact": { "email": "" }, "site": "" }""",
            """{ "contact": { "telephone": "62 50 97 55 (dagtid)", "email": null, "address": "Storgata 1", "openingHours": null }, "site": null }"""
        );
        await gateway
            .Operator.Patch($"{path}/hours", new { visits = "walk-in" }, IfMatch.Any)
            .IsProblem(404, "hours.not_found");
        await gateway
            .Operator.Put($"{path}/hours", new { visits = "walk-in", firstVisit = "Bare kom." }, ("If-None-Match", "*"))
            .IsStatus(201);
        await Changes(
            $"{path}/hours",
            """{ "holidays": "open", "address": "" }""",
            """{ "holidays": "open", "address": null }"""
        );
        await Changes($"/v1/members/{await gateway.CreateMember()}", """{ "municipality": "0301" }""");
        await Changes($"/v1/networks/{await gateway.CreateNetwork()}", """{ "goals": ["Dele"] }""");
    }

    [Fact]
    public async Task a_stored_invalid_url_may_be_sent_back_but_a_new_invalid_url_gets_400()
    {
        var id = await gateway.CreateCentre();
        var (path, centre) = (
            $"/v1/centres/{id}",
            gateway.Services.GetRequiredService<IGrainFactory>().Centre(new(id))
        );
        var profile = (await centre.Get(default)).Value!.Profile with { Site = "HTTPS://example.org/a b" };
        await centre.SaveProfile(new(Caller.System, gateway.UniqueName("stored"), ""), profile, default).Succeeds();

        await Changes(path, """{ "place": "Hamar" }""");
        var body = JsonNode.Parse((await gateway.Operator.Get(path)).Body)!;
        Client beyondTheSchema = new(gateway.Operator.Http, gateway.Operator.Key); // the schema describes new texts
        await beyondTheSchema.Put(path, body, IfMatch.Any).IsStatus(200);
        body["site"] = "HTTPS://example.org/c d";
        await gateway.Operator.Put(path, body, IfMatch.Any).IsStatus(400);
    }

    /// <summary>The resource is as before the patch, apart from the expected fields.</summary>
    private async Task Changes(string path, string patch, string? expected = null)
    {
        var before = await gateway.Operator.Get(path);
        await gateway.Operator.Patch(path, JsonNode.Parse(patch), ("If-Match", before.Tag!)).IsStatus(200);
        var (wanted, after) = (JsonNode.Parse(before.Body)!, JsonNode.Parse((await gateway.Operator.Get(path)).Body)!);
        foreach (var (name, value) in JsonNode.Parse(expected ?? patch)!.AsObject())
        {
            wanted[name] = value?.DeepClone();
        }

        wanted["changed"] = after["changed"] = null;
        Assert.Equal(wanted.ToString(), after.ToString());
    }

    private async Task<string> Offering() => (
            await gateway.Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = await gateway.CreateCentre(),
                    kind = "drop-in",
                    texts = ExampleItems.InBokmal("Kafé", "Kom."),
                    access = "walk-in",
                    town = "Hamar",
                    venue = "Huset",
                    until = "2099-12-31",
                    tags = new[] { "kaffe" },
                    times = new[]
                    {
                        new
                        {
                            days = new[] { "mon" },
                            starts = "10:00",
                            ends = "12:00",
                        },
                    },
                    exceptions = new[] { new { date = "2099-01-05", reason = "Ferie" } },
                }
            )
        ).IsStatus(201).Header("Location")!;
}
