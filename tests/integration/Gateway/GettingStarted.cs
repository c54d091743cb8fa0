using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Api.Changes;
using NetworkBackend.Changes;

namespace NetworkBackend.Tests.Gateway;

/// <summary>What costs whoever writes their first program for this an hour, unless it is there.</summary>
[Collection("gateway")]
public partial class GettingStarted(RunningGateway gateway)
{
    [Fact]
    public async Task the_current_key_endpoint_shows_organisation_role_and_permissions()
    {
        var centre = await gateway.CreateCentre();
        var current = await (await gateway.IssueKeyFor(centre, "editor", "updates.write", "consents.write"))
            .Get("/v1/keys/current")
            .IsStatus(200);
        Assert.Equal((centre, "editor"), (current.Text("organisation"), current.Text("role")));
        Assert.Equal(
            ["consents.write", "updates.write"],
            current.Json.GetProperty("permissions").EnumerateArray().Select(it => it.GetString()!)
        );
        await gateway.Public.Get("/v1/keys/current").IsProblem(401, "auth.required");
    }

    [Fact]
    public async Task a_put_of_one_language_keeps_the_updates_other_languages()
    {
        var centre = await gateway.CreateCentre();
        object[] both =
        [
            new
            {
                language = "nb",
                title = "Kafé",
                body = "Vi åpner.",
            },
            new
            {
                language = "nn",
                title = "Kafé",
                body = "Vi opnar.",
            },
        ];
        var draft = await gateway.Operator.Post("/v1/updates", new { owner = centre, texts = both }).IsStatus(201);
        var path = $"/v1/updates/{draft.Text("id")}";
        var changed = await gateway
            .Operator.Put($"{path}/texts/nb", new { title = "Kafé", body = "Vi stenger." }, ("If-Match", draft.Tag!))
            .IsStatus(200);
        Assert.Equal(
            ["Vi stenger.", "Vi opnar."],
            changed.Json.GetProperty("texts").EnumerateArray().Select(it => it.GetProperty("body").GetString()!.Trim())
        );
        await gateway
            .Operator.Put($"{path}/texts/se", new { title = "Káfea", body = "" }, ("If-Match", draft.Tag!))
            .IsProblem(412, "precondition.failed");
        await gateway.Operator.Put($"{path}/texts/se", new { title = "Káfea", body = "" }, IfMatch.Any).IsStatus(200);
        await gateway
            .Operator.Put($"{path}/texts/xx", new { title = "X", body = "" }, IfMatch.Any)
            .IsProblem(422, "update.unknown_language");
        Assert.Equal(3, (await gateway.Operator.Get(path)).Json.GetProperty("texts").GetArrayLength());
    }

    [Fact]
    public async Task a_draft_can_be_deleted_but_a_published_update_gets_409()
    {
        var centre = await gateway.CreateCentre();
        var text = gateway.UniqueName("utkast");
        var draft = await RunningGateway.Draft(gateway.Operator, centre, text);
        var path = $"/v1/updates/{draft.Text("id")}";
        await gateway.Operator.Delete(path, ("If-Match", draft.Tag!)).IsStatus(204);
        Assert.DoesNotContain(
            text,
            Encoding.UTF8.GetString((await gateway.Operator.Get(path)).Body),
            StringComparison.Ordinal
        );

        var published = await RunningGateway.PublishUpdate(gateway.Operator, centre);
        await gateway
            .Operator.Delete($"/v1/updates/{published.Text("id")}", ("If-Match", published.Tag!))
            .IsProblem(409, "update.was_published");
    }

    [Fact]
    public async Task timestamps_have_six_decimals_or_whole_seconds()
    {
        await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre());
        var times = Time().Matches(Encoding.UTF8.GetString((await gateway.Public.Get("/v1/changes?limit=100")).Body));
        Assert.NotEmpty(times);
        Assert.All(times, it => Assert.Matches(@"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{6})?\+00:00$", it.Value));
    }

    [Fact]
    public async Task every_change_log_entry_has_a_url_that_answers_200_404_or_410()
    {
        var update = await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre());
        var end = await gateway.Public.ReadToEnd("/v1/changes?limit=100");
        await gateway
            .Operator.Post($"/v1/updates/{update.Text("id")}/withdraw", new { reason = "r" }, ("If-Match", update.Tag!))
            .IsStatus(200);
        foreach (
            var change in (await gateway.Public.Get("/v1/changes?limit=100")).Items.Concat(
                (await gateway.Public.Get(end)).Items
            )
        )
        {
            Assert.Contains(
                (await gateway.Public.Get(change.GetProperty("url").GetString()!)).Status,
                (int[])[200, 404, 410]
            );
        }
    }

    [Fact]
    public async Task the_export_lists_the_public_resources_that_it_omits()
    {
        var left = (await gateway.Public.Get("/v1/export?limit=1"))
            .Json.GetProperty("leftOut")
            .EnumerateArray()
            .Select(it => it.GetProperty("address").GetString()!)
            .ToArray();
        var described = gateway
            .Description.Document.GetProperty("paths")
            .EnumerateObject()
            .Select(it => it.Name)
            .ToHashSet();
        Assert.Contains("/v1/activities/{id}/minutes", left);
        Assert.All(left, it => Assert.Contains(it, described));
        Assert.All(ChangedThing.All.Where(it => !it.IsPrivate && ExportedKind.Find(it.Name) is null), it =>
            Assert.Contains(it.Url, left)
        );
    }

    [Fact]
    public async Task the_openapi_document_is_served_without_line_breaks() =>
        Assert.DoesNotContain((byte)'\n', (await gateway.Public.Get("/openapi/v1.json")).Body);

    [GeneratedRegex(@"\d{4}-\d\d-\d\dT[^""]+")]
    private static partial Regex Time();
}
