using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Sources;

namespace NetworkBackend.Tests.Notifications;

/// <summary>A centre's staff sees in one list what waits for an answer, until it is given.</summary>
[Trait("Size", "rest")]
public sealed class WaitingForACentre(RunningGateway gateway) : NewsFromSources(gateway)
{
    [Fact]
    public async Task an_invitation_to_co_publish_is_a_task_until_answered()
    {
        var owner = await Gateway.CreateCentre();
        var draft = await Gateway
            .Operator.Post("/v1/updates", RunningGateway.DraftBody(owner, "Åpen dag", invite: [Centre]))
            .IsStatus(201);
        var update = draft.Text("id");
        Assert.Equal(("update.invited", "Åpen dag", update), Said(Assert.Single(await Waiting()), "update"));

        await Gateway.Operator.Post($"/v1/updates/{update}/publish", null, ("If-Match", draft.Tag!)).IsStatus(200);
        Assert.Equal(("update.invited", "Åpen dag", update), Said(Assert.Single(await Waiting()), "update"));

        await Editor.Post($"/v1/updates/{update}/consents/{Centre}", new { answer = "accept" }).IsStatus(200);
        Assert.Empty(await Waiting());
    }

    [Fact]
    public async Task an_invitation_to_a_course_that_has_begun_is_due_on_its_last_day()
    {
        var now = Gateway.Services.GetRequiredService<TimeProvider>().GetUtcNow();
        string[] days = [$"{now.AddDays(-7):yyyy-MM-dd}", $"{now.AddDays(7):yyyy-MM-dd}"];
        var course = new
        {
            owner = await Gateway.CreateCentre(),
            kind = "course",
            title = "Malekurs",
            format = "physical",
            place = "Biblioteket",
            starts = $"{days[0]}T12:00",
            ends = $"{days[1]}T14:00",
            programme = days.Select(day => new
            {
                starts = $"{day}T12:00",
                ends = $"{day}T14:00",
                title = "Samling",
            }),
            pools = new { physical = new { } },
            organisers = new[] { Centre },
        };

        await Gateway.Operator.Post("/v1/activities", course).IsStatus(201);

        var task = Assert.Single(await Waiting());
        Assert.Equal("activity.invited", task.GetProperty("type").GetString());
        Assert.StartsWith(days[1], task.GetProperty("deadline").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task drafts_held_items_and_failing_sources_are_listed_as_tasks_across_pages()
    {
        var draft = await Editor
            .Post("/v1/updates", ExampleItems.Update(Centre, "Nytt tilbud", body: "Kommer snart."))
            .IsStatus(201);
        await PollSource(await RegisterSource(Feed(Item("1", "Kafé på torsdag", Story)), held: true));
        var broken = await RegisterSource(null, "/broken");
        for (var i = 0; i < 3; i++)
        {
            await PollSource(broken);
        }

        List<JsonElement> all = [];
        for (var next = $"/v1/centres/{Centre}/waiting?limit=1"; next is not null; )
        {
            var page = await Editor.Get(next).IsStatus(200);
            all.Add(Assert.Single(page.Items));
            next = page.Json.TryGetProperty("next", out var address) ? address.GetString() : null;
        }

        Assert.Equal(
            ["source.item_held", "update.draft", "source.failing"],
            all.Select(it => it.GetProperty("type").GetString())
        );
        Assert.Equal(("update.draft", "Nytt tilbud", draft.Text("id")), Said(all[1], "update"));
        Assert.Equal(("source.failing", "Nettsiden", broken), Said(all[2], "source"));
    }

    [Fact]
    public async Task tasks_are_ordered_by_soonest_deadline()
    {
        var owner = await Gateway.CreateCentre();
        foreach (var (title, days) in new[] { ("Senere", 20), ("Snart", 10) })
        {
            var starts = TestClock.Now.AddDays(days);
            await Gateway
                .Operator.Post(
                    "/v1/activities",
                    ExampleItems.Activity(
                        owner,
                        starts,
                        starts.AddHours(2),
                        title,
                        kind: "seminar",
                        seats: 10,
                        organisers: [Centre]
                    )
                )
                .IsStatus(201);
        }

        Assert.Equal(["Snart", "Senere"], (await Waiting()).Select(it => it.GetProperty("title").GetString()));
    }

    [Fact]
    public async Task another_centre_gets_403_for_the_task_list() =>
        await (await Gateway.IssueKeyFor(await Gateway.CreateCentre(), "leader"))
            .Get($"/v1/centres/{Centre}/waiting")
            .IsProblem(403, "notice.not_your_centre");

    private async Task<IReadOnlyList<JsonElement>> Waiting() =>
        [.. (await Editor.Get($"/v1/centres/{Centre}/waiting")).IsStatus(200).Items];

    private static (string?, string?, string?) Said(JsonElement json, string id) =>
        (json.GetProperty("type").GetString(), json.GetProperty("title").GetString(), json.GetProperty(id).GetString());
}
