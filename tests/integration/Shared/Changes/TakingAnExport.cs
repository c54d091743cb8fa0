using System.Text.Json;
using System.Text.RegularExpressions;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Tests.Changes;

[Collection("gateway")]
[Trait("Size", "rest")]
public class TakingAnExport(RunningGateway gateway)
{
    [Fact]
    public async Task export_lines_equal_the_public_api_responses_and_each_part_matches_its_hash()
    {
        var centre = await gateway.CreateCentre();
        var update = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Ny linje");
        var draft = await RunningGateway.Draft(gateway.Operator, centre);

        var parts = await Parts(await gateway.Public.Get("/v1/export?limit=3"));

        foreach (var (part, reply) in parts)
        {
            Assert.Equal(
                (part.GetProperty("sha256").GetString(), part.GetProperty("bytes").GetInt32()),
                (Exported.Hash(reply), reply.Body.Length)
            );
            Assert.StartsWith(part.GetProperty("sha256").GetString()![..24], reply.Tag![1..], StringComparison.Ordinal);
            Assert.Equal(part.GetProperty("count").GetInt32(), Exported.Lines(reply).Count());
            var last = Exported.Lines(reply).Last();
            var url = Regex.Replace(part.GetProperty("url").GetString()!, "{([a-z]+)}", it =>
                last.GetProperty(it.Groups[1].Value).GetString()!
            );
            await gateway.Public.Get(url).IsStatus(200);
        }

        Assert.Equal(
            (await gateway.Public.Get($"/v1/centres/{centre}")).Json.ToString(),
            Line(parts, "centre", centre)
        );
        Assert.Equal(
            (await gateway.Public.Get($"/v1/updates/{update.Text("id")}")).Json.ToString(),
            Line(parts, "update", update.Text("id"))
        );
        Assert.Null(Line(parts, "update", draft.Text("id")));
    }

    [Fact]
    public async Task an_export_keeps_its_items_in_their_current_version_and_the_change_feed_continues_from_it()
    {
        var centre = await gateway.CreateCentre();
        var update = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Først");
        var export = await gateway.Public.Get("/v1/export?limit=100");
        var before = await Parts(export);

        await gateway.Operator.Patch(
            $"/v1/updates/{update.Text("id")}",
            new { texts = ExampleItems.InBokmal("Siden", "") },
            ("If-Match", update.Tag!)
        );
        var later = await RunningGateway.PublishUpdate(gateway.Operator, centre, "Senere");

        var after = await Parts(export);
        var current = await gateway.Public.Get($"/v1/updates/{update.Text("id")}");
        Assert.Equal(current.Json.ToString(), Line(after, "update", update.Text("id")));
        Assert.Null(Line(after, "update", later.Text("id")));
        Assert.Equal(
            before.Select(it => Exported.Lines(it.Reply).Count()),
            after.Select(it => Exported.Lines(it.Reply).Count())
        );

        Assert.Equal(
            [("update.revised", update.Text("id")), ("update.published", later.Text("id"))],
            (await gateway.Public.Get(export.Text("changes")))
                .Items.Select(it => (it.GetProperty("type").GetString()!, it.GetProperty("id").GetString()!))
                .Where(it => it.Item2 == update.Text("id") || it.Item2 == later.Text("id"))
        );
    }

    [Fact]
    public async Task opening_hours_are_exported_and_their_changes_link_to_the_hours_url()
    {
        var (centre, withoutHours) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var path = $"/v1/centres/{centre}/hours";
        var changes = (await gateway.Public.Get("/v1/export?limit=1")).Text("changes");
        var times = new[]
        {
            new
            {
                days = new[] { "mon" },
                starts = "08:00",
                ends = "15:00",
            },
        };
        await gateway
            .Operator.Put(
                path,
                new
                {
                    times,
                    visits = "walk-in",
                    firstVisit = "Bare kom.",
                },
                ("If-None-Match", "*")
            )
            .IsStatus(201);

        var parts = await Parts(await gateway.Public.Get("/v1/export"));
        Assert.Equal((await gateway.Public.Get(path)).Json.ToString(), Line(parts, "hours", centre));
        Assert.Null(Line(parts, "hours", withoutHours));

        var change = Assert.Single((await gateway.Public.Get(changes)).Items, it =>
            it.GetProperty("id").GetString() == centre
        );
        Assert.Equal(
            ("hours.changed", $"/v1/centres/{centre}"),
            (change.GetProperty("type").GetString(), change.GetProperty("url").GetString())
        );
        Assert.Equal(path, Assert.Single(change.GetProperty("related").EnumerateArray()).GetString());
    }

    [Fact]
    public async Task the_change_feed_accepts_either_cursor_or_after_but_not_both()
    {
        await gateway.CreateCentre();
        var position = (await gateway.Public.Get("/v1/export?limit=1")).Text("changes").Split('=')[1];
        await gateway.CreateCentre();

        var after = await gateway.Public.Get($"/v1/changes?limit=1&after={position}");
        Assert.Equal(
            after.Body,
            (await gateway.Public.Get($"/v1/changes?limit=1&cursor={position}")).IsStatus(200).Body
        );
        await gateway.Public.Get($"/v1/changes?cursor={position}&after={position}").IsProblem(400, "query.invalid");
    }

    [Fact]
    public async Task an_earlier_export_omits_texts_withdrawn_or_redacted_since()
    {
        var centre = await gateway.CreateCentre();
        var (withdrawn, redacted) = (
            await RunningGateway.PublishUpdate(gateway.Operator, centre, "Trukket"),
            await RunningGateway.PublishUpdate(gateway.Operator, centre, "Sladdet")
        );
        var before = (await Parts(await gateway.Public.Get("/v1/export")))
            .Where(it => it.Part.GetProperty("type").GetString() == "update")
            .ToList();
        Assert.Contains("Trukket", Text(before), StringComparison.Ordinal);
        Assert.Contains("Sladdet", Text(before), StringComparison.Ordinal);

        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    $"/v1/updates/{withdrawn.Text("id")}/withdraw",
                    new { reason = "Feil" },
                    ("If-Match", withdrawn.Tag!)
                )
            ).Status
        );
        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    $"/v1/updates/{redacted.Text("id")}/redactions",
                    new { revision = 1, reason = "Et navn" }
                )
            ).Status
        );

        var after = await Task.WhenAll(
            before.Select(async it =>
                (it.Part, Reply: await gateway.Public.Get(it.Part.GetProperty("address").GetString()!))
            )
        );
        Assert.DoesNotContain("Trukket", Text(after), StringComparison.Ordinal);
        Assert.DoesNotContain("Sladdet", Text(after), StringComparison.Ordinal);
        Assert.Contains(after, it => Exported.Hash(it.Reply) != it.Part.GetProperty("sha256").GetString());
        Assert.All(after, it =>
            Assert.StartsWith(Exported.Hash(it.Reply)[..24], it.Reply.Tag![1..], StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task an_export_omits_members_only_updates()
    {
        var (network, owner) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        await gateway.Operator.Put(
            $"/v1/networks/{network}/members:sync",
            new { members = new[] { new { member = owner, role = "member" } } }
        );
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            ExampleItems.Update(owner, "Bare innad", body: "", audience: "members", networks: [network])
        );
        Assert.Equal(
            200,
            (
                await gateway.Operator.Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            ).Status
        );

        Assert.DoesNotContain(
            "Bare innad",
            Text(await Parts(await gateway.Operator.Get("/v1/export"))),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("/v1/export?cursor=AQID", 400, "cursor.invalid")]
    [InlineData("/v1/export/update", 400, "cursor.invalid")]
    [InlineData("/v1/export/update?cursor=AQID", 400, "cursor.invalid")]
    [InlineData("/v1/export/update?part=1", 400, "query.invalid")]
    public async Task an_invalid_export_cursor_or_parameter_gets_400(string address, int status, string code) =>
        await gateway.Public.Get(address).IsProblem(status, code);

    [Fact]
    public async Task an_export_cursor_from_before_a_restore_gets_410_resync()
    {
        var place = Cursor.Encode(Page.CursorScopeOf("/v1/export", ""), "7 1 update ");
        await gateway.Public.Get($"/v1/export?cursor={place}").IsProblem(410, "changes.resync");
        var part = Cursor.Encode(Page.CursorScopeOf("/v1/export/update", ""), "7 1  upd-aaaaaaaaaaaa");
        await gateway.Public.Get($"/v1/export/update?cursor={part}").IsProblem(410, "changes.resync");
    }

    private static string Text(IEnumerable<(JsonElement Part, Reply Reply)> parts) =>
        string.Concat(parts.SelectMany(it => Exported.Lines(it.Reply)).Select(it => it.GetRawText()));

    private static string? Line(IEnumerable<(JsonElement Part, Reply Reply)> parts, string type, string id) =>
        parts
            .Where(it => it.Part.GetProperty("type").GetString() == type)
            .SelectMany(it => Exported.Lines(it.Reply))
            .Where(it => it.GetProperty("id").GetString() == id)
            .Select(it => it.ToString())
            .SingleOrDefault();

    /// <summary>All parts of an export, each read.</summary>
    private async Task<List<(JsonElement Part, Reply Reply)>> Parts(Reply page)
    {
        List<(JsonElement, Reply)> parts = [];
        while (true)
        {
            foreach (var part in page.IsStatus(200).Items)
            {
                parts.Add((part, await gateway.Public.Get(part.GetProperty("address").GetString()!)));
            }

            if (page.Json.GetProperty("next").GetString() is not { } next)
            {
                return parts;
            }

            page = await gateway.Public.Get(next);
        }
    }
}
