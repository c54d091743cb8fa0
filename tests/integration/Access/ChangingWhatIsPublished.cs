using NetworkBackend.Activities;
using NetworkBackend.Tests.Sources.Fetching;

namespace NetworkBackend.Tests.Access;

/// <summary>What the public reads changes only with the permission to publish.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class ChangingWhatIsPublished(RunningGateway gateway)
{
    private const string OutOfScope = "update.publish_out_of_scope";
    private static readonly DateTimeOffset starts = new(2099, 5, 20, 10, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task editing_a_published_update_without_the_publish_scope_gets_403()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var writer = await gateway.IssueKeyFor(owner, "editor", "updates.write");
        var path = $"/v1/updates/{(await RunningGateway.PublishUpdate(gateway.Operator, owner, "Riktig")).Text("id")}";
        await writer
            .Patch(path, new { texts = ExampleItems.InBokmal("Feil", "") }, IfMatch.Any)
            .IsProblem(403, OutOfScope);
        await writer.Put($"{path}/texts/nn", new { title = "Feil", body = "" }, IfMatch.Any).IsProblem(403, OutOfScope);
        await writer.Patch(path, new { inviteCentres = new[] { other } }, IfMatch.Any).IsProblem(403, OutOfScope);
        Assert.Equal(
            "Riktig",
            (await gateway.Public.Get(path)).Json.GetProperty("texts")[0].GetProperty("title").GetString()
        );

        var publisher = await gateway.IssueKeyFor(owner, "editor", "updates.write", "updates.publish");
        await publisher.Patch(path, new { tags = new[] { "nytt" } }, IfMatch.Any).IsStatus(200);
    }

    [Fact]
    public async Task editing_a_scheduled_update_without_the_publish_scope_gets_403()
    {
        var owner = await gateway.CreateCentre();
        var writer = await gateway.IssueKeyFor(owner, "editor", "updates.write");
        var path = $"/v1/updates/{(await RunningGateway.Draft(writer, owner)).Text("id")}";
        await writer.Patch(path, new { tags = new[] { "en" } }, IfMatch.Any).IsStatus(200);
        await gateway
            .Operator.Put($"{path}/schedule", new { publishAt = "2099-01-01T09:00" }, IfMatch.Any)
            .IsStatus(200);
        await writer.Patch(path, new { tags = new[] { "to" } }, IfMatch.Any).IsProblem(403, OutOfScope);
    }

    [Fact]
    public async Task an_announced_activitys_text_needs_the_publish_scope_but_its_place_and_time_do_not()
    {
        var owner = await gateway.CreateCentre();
        var arranger = await gateway.IssueKeyFor(owner, "editor", "activities.write");
        var activity = await Confirmed(gateway.Operator, owner);
        foreach (
            var profile in new[]
            {
                Profile(title: "Feil"),
                Profile(summary: "Feil"),
                Profile(url: "https://example.org/feil"),
            }
        )
        {
            await arranger.Patch(activity, new { profile }, IfMatch.Any).IsProblem(403, OutOfScope);
        }

        await arranger.Patch(activity, new { profile = Profile(place: "Biblioteket") }, IfMatch.Any).IsStatus(200);
        await Announces(activity, "Sommerkurs", "Biblioteket");
        await arranger
            .Post(
                $"{activity}/shape",
                new
                {
                    to = "physical",
                    starts = starts.AddDays(1),
                    reason = "Maling",
                    reasonIsPublic = true,
                },
                IfMatch.Any
            )
            .IsStatus(200);
        await Announces(activity, "Sommerkurs", "21. mai");
        await arranger.Post($"{activity}/shape", ExampleItems.Shape("cancelled", "Sykdom"), IfMatch.Any).IsStatus(200);
        await Announces(activity, "Avlyst: Sommerkurs", "Sykdom");
    }

    [Fact]
    public async Task editing_an_unannounced_activity_needs_no_publish_scope()
    {
        var owner = await gateway.CreateCentre();
        var arranger = await gateway.IssueKeyFor(owner, "editor", "activities.write");
        var activity = await Confirmed(arranger, owner);
        await arranger.Patch(activity, new { profile = Profile(title: "Høstkurs") }, IfMatch.Any).IsStatus(200);
        Assert.Equal("Høstkurs", (await gateway.Public.Get(activity)).Text("title"));
    }

    [Fact]
    public async Task letting_a_source_publish_automatically_needs_the_publish_scope()
    {
        var owner = await gateway.CreateCentre();
        await using ScriptedServer server = new();
        var keeper = await gateway.IssueKeyFor(owner, "editor", "sources.write", "sources.read");
        var added = await keeper.Post(
            $"/v1/centres/{owner}/sources",
            new { address = server.At("/en").AbsoluteUri, label = "Nettsiden" }
        );
        Assert.True(added.IsStatus(201).Json.GetProperty("held").GetBoolean());
        var path = $"/v1/sources/{added.Text("id")}";
        await keeper.Patch(path, new { address = server.At("/to").AbsoluteUri }, IfMatch.Any).IsStatus(200);
        await keeper.Patch(path, new { held = false }, IfMatch.Any).IsProblem(403, OutOfScope);

        await gateway.Operator.Patch(path, new { held = false }, IfMatch.Any).IsStatus(200);
        await keeper
            .Patch(path, new { address = server.At("/tre").AbsoluteUri }, IfMatch.Any)
            .IsProblem(403, OutOfScope);
        await keeper.Patch(path, new { label = "Bloggen" }, IfMatch.Any).IsStatus(200);
    }

    private static object Profile(
        string title = "Sommerkurs",
        string summary = "Vi lager mat.",
        string place = "Elva",
        string? url = null
    ) =>
        new
        {
            kind = "course",
            title,
            summary,
            place,
            url,
        };

    private static async Task<string> Confirmed(Client by, string owner)
    {
        var proposed = await by.Post(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                starts,
                starts.AddHours(2),
                "Sommerkurs",
                seats: 10,
                summary: "Vi lager mat.",
                place: "Elva"
            )
        );
        var path = $"/v1/activities/{proposed.IsStatus(201).Text("id")}";
        await by.Post($"{path}/confirm", null, IfMatch.Any).IsStatus(200);
        return path;
    }

    /// <summary>Waits until the public reads these words in the announcement.</summary>
    private async Task Announces(string activity, string title, string words)
    {
        var announcementPath = $"/v1/updates/{ActivityAnnouncement.IdFor(new(activity.Split('/')[^1]))}";
        await Waiting.Until(async () =>
            (await gateway.Public.Get(announcementPath)) is { Status: 200 } reply
            && reply.Json.GetProperty("texts")[0] is var text
            && text.GetProperty("title").GetString() == title
            && text.GetProperty("body").GetString()!.Contains(words, StringComparison.Ordinal)
        );
    }
}
