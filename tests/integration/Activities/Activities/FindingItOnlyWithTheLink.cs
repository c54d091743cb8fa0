using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Activities;

/// <summary>An activity with <c>listed: false</c> is for people with its link or QR code.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class FindingItOnlyWithTheLink(RunningGateway gateway)
{
    private static readonly DateTimeOffset starts = new(2099, 10, 6, 8, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task an_unlisted_activity_appears_in_no_public_list_or_search()
    {
        var (centre, shown, hidden) = (
            await gateway.CreateCentre(),
            gateway.UniqueName("Dialogcafé"),
            gateway.UniqueName("Gruppeintervju")
        );
        var newChangesUrl = await gateway.Public.ReadToEnd("/v1/changes?limit=100");
        string[] ids = [await Publish(centre, shown, listed: null), await Publish(centre, hidden, listed: false)];
        await Waiting.Until(async () => (await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Any());
        foreach (
            var path in new[]
            {
                $"/v1/activities?centre={centre}",
                $"/aktiviteter?senter={centre}",
                $"/sentre/{centre}",
                "/tilbud?uke=2099-W41",
                $"/calendars/centres/{centre}.ics",
                "/calendars/all.ics",
                $"/feeds/activities.rss?centre={centre}",
                $"/v1/updates?centre={centre}",
                "/v1/search?q=Interessant",
                "/sok?q=Interessant",
                newChangesUrl,
            }
        )
        {
            var text = Encoding.UTF8.GetString((await gateway.Public.Get(path)).IsStatus(200).Body);
            Assert.True(
                text.Contains(ids[0], StringComparison.Ordinal) || text.Contains(shown, StringComparison.Ordinal),
                path
            );
            Assert.False(
                text.Contains(ids[1], StringComparison.Ordinal) || text.Contains(hidden, StringComparison.Ordinal),
                path
            );
        }
    }

    [Fact]
    public async Task an_unlisted_activity_has_a_noindex_page_a_sign_up_and_a_calendar_file()
    {
        var id = await Publish(await gateway.CreateCentre(), "Gruppeintervju", listed: false);
        await gateway.Operator.Post($"/v1/activities/{id}/open", null, IfMatch.Any).IsStatus(200);
        var page = Encoding.UTF8.GetString((await gateway.Public.Get($"/aktiviteter/{id}")).IsStatus(200).Body);
        Assert.Contains("<meta name=\"robots\" content=\"noindex\">", page, StringComparison.Ordinal);
        Assert.Contains($"href=\"/pamelding/{id}?", page, StringComparison.Ordinal);
        Assert.DoesNotContain("application/ld+json", page, StringComparison.Ordinal);
        Assert.Contains(
            "Gruppeintervju",
            await gateway.Public.Http.GetStringAsync(new Uri(gateway.Public.Http.BaseAddress!, $"/pamelding/{id}"))
        );
        await gateway.Public.Get($"/calendars/appointments/{id}.ics").IsStatus(200);

        await gateway
            .Operator.Patch(
                $"/v1/activities/{id}",
                new { profile = new { kind = "dialogue", title = "Ny tittel" } },
                IfMatch.Any
            )
            .IsStatus(200);
        Assert.Contains(
            "Ny tittel",
            Encoding.UTF8.GetString((await gateway.Public.Get($"/aktiviteter/{id}")).Body),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task staff_see_an_unlisted_activity_in_the_list_marked_as_unlisted()
    {
        var centre = await gateway.CreateCentre();
        var id = await Publish(centre, "Gruppeintervju", listed: false);
        var staff = await gateway.IssueKeyFor(centre, "reader");
        var activity = (await staff.Get($"/v1/activities?centre={centre}")).IsStatus(200).Items.Single();
        Assert.Equal(
            (id, false),
            (activity.GetProperty("id").GetString(), activity.GetProperty("listed").GetBoolean())
        );
    }

    [Fact]
    public async Task unlisting_an_activity_withdraws_its_announcement_and_logs_a_deletion()
    {
        var centre = await gateway.CreateCentre();
        var id = await Publish(centre, "Gruppeintervju", listed: null);
        await Waiting.Until(async () => (await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Any());
        var newChangesUrl = await gateway.Public.ReadToEnd("/v1/changes?limit=100&types=activity.changed");
        await gateway.Operator.Patch($"/v1/activities/{id}", new { listed = false }, IfMatch.Any).IsStatus(200);
        Assert.Empty((await gateway.Public.Get($"/v1/activities?centre={centre}")).Items);
        await Waiting.Until(async () => !(await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Any());
        Assert.True(
            (await gateway.Public.Get(newChangesUrl))
                .Items.Single(it => it.GetProperty("id").GetString() == id)
                .GetProperty("deleted")
                .GetBoolean()
        );

        await gateway.Operator.Patch($"/v1/activities/{id}", new { listed = true }, IfMatch.Any).IsStatus(200);
        Assert.Single((await gateway.Public.Get($"/v1/activities?centre={centre}")).Items);
    }

    [Fact]
    public async Task each_relisting_of_an_activity_publishes_a_new_announcement()
    {
        var centre = await gateway.CreateCentre();
        var id = await Publish(centre, "Dialogcafé", listed: null);
        async Task<string?[]> Announcements() =>
            [
                .. (await gateway.Public.Get($"/v1/updates?centre={centre}")).Items.Select(it =>
                    it.GetProperty("id").GetString()
                ),
            ];
        List<string?> earlier = [];
        for (var time = 0; time < 3; time++)
        {
            await Waiting.Until(async () =>
                await Announcements() is [var announcement] && !earlier.Contains(announcement)
            );
            earlier.AddRange(await Announcements());
            Assert.Contains(
                id,
                Encoding.UTF8.GetString((await gateway.Public.Get($"/nyheter/{earlier[^1]}")).Body),
                StringComparison.Ordinal
            );
            await gateway.Operator.Patch($"/v1/activities/{id}", new { listed = false }, IfMatch.Any).IsStatus(200);
            await Waiting.Until(async () => (await gateway.Public.Get($"/v1/updates/{earlier[^1]}")).Status == 410);
            await gateway.Operator.Patch($"/v1/activities/{id}", new { listed = true }, IfMatch.Any).IsStatus(200);
        }
    }

    [Fact]
    public async Task relisting_an_activity_without_the_publish_scope_gets_403()
    {
        var centre = await gateway.CreateCentre();
        var id = await Publish(centre, "Dialogcafé", listed: null);
        var key = await gateway.IssueKeyFor(centre, "editor", "activities.write");

        await key.Patch($"/v1/activities/{id}", new { listed = false }, IfMatch.Any).IsStatus(200);

        await key.Patch($"/v1/activities/{id}", new { listed = true }, IfMatch.Any).IsStatus(403);
    }

    private async Task<string> Publish(string owner, string title, bool? listed)
    {
        object plan = ExampleItems.Activity(
            owner,
            starts,
            starts.AddHours(2),
            title,
            kind: "dialogue",
            seats: 8,
            summary: "Interessant for alle"
        );
        var id = (await gateway.Operator.Post("/v1/activities", listed is null ? plan : With(plan, listed.Value)))
            .IsStatus(201)
            .Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        return id;
    }

    private static JsonObject With(object plan, bool listed)
    {
        var with = JsonSerializer.SerializeToNode(plan)!.AsObject();
        with["listed"] = listed;
        return with;
    }
}
