namespace NetworkBackend.Tests.Activities;

[Collection("site")]
public class ListingWhatComesNext(RunningGateway gateway)
{
    private async Task<string> Confirmed(string centre, int inDays, bool announce = true, Client? by = null)
    {
        var starts = TestClock.Now.AddDays(inDays);
        var activity = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(centre, starts, starts.AddHours(1), format: "digital")
        );
        var id = activity.IsStatus(201).Text("id");
        await (by ?? gateway.Operator)
            .Post($"/v1/activities/{id}/confirm", announce ? null : new { announce }, IfMatch.Any)
            .IsStatus(200);
        return id;
    }

    private async Task<string[]> Ids(string address) =>
        [.. (await gateway.Public.Get(address)).IsStatus(200).Items.Select(it => it.GetProperty("id").GetString()!)];

    [Fact]
    public async Task order_soonest_lists_upcoming_activities_by_start_across_pages()
    {
        var centre = await gateway.CreateCentre();
        string[] ids =
        [
            await Confirmed(centre, 3),
            await Confirmed(centre, 1),
            await Confirmed(centre, 2),
            await Confirmed(centre, -3),
        ];
        Assert.Equal([ids[0], ids[2], ids[1], ids[3]], await Ids($"/v1/activities?centre={centre}"));
        Assert.Equal([ids[1], ids[2], ids[0]], await Ids($"/v1/activities?centre={centre}&order=soonest"));
        var first = await gateway.Public.Get($"/v1/activities?centre={centre}&order=soonest&limit=2");
        Assert.Equal([ids[0]], await Ids(first.Text("next")));
    }

    [Fact]
    public async Task the_states_filter_accepts_several_states_and_refuses_an_unknown_one()
    {
        var centre = await gateway.CreateCentre();
        string[] ids = [await Confirmed(centre, 1), await Confirmed(centre, 2), await Confirmed(centre, 3)];
        await gateway.Operator.Post($"/v1/activities/{ids[1]}/open", null, IfMatch.Any).IsStatus(200);
        await gateway
            .Operator.Post($"/v1/activities/{ids[2]}/shape", new { to = "cancelled", reason = "Syk" }, IfMatch.Any)
            .IsStatus(200);
        Assert.Equal(
            [ids[0], ids[1]],
            await Ids($"/v1/activities?centre={centre}&order=soonest&states=confirmed,open,full")
        );
        Assert.Equal([ids[1]], await Ids($"/v1/activities?centre={centre}&states=open"));
        await gateway.Public.Get("/v1/activities?states=open,closed").IsProblem(400, "query.invalid");
    }

    [Fact]
    public async Task an_activity_is_announced_only_if_wanted_and_the_key_has_the_publish_scope()
    {
        var centre = await gateway.CreateCentre();
        await Confirmed(centre, 1, announce: false);
        await Confirmed(centre, 1, by: await gateway.IssueKeyFor(centre, "editor", "activities.write"));
        Assert.Empty(await Ids($"/v1/updates?centre={centre}"));
        await Confirmed(
            centre,
            1,
            by: await gateway.IssueKeyFor(centre, "editor", "activities.write", "updates.publish")
        );
        await Waiting.Until(async () => (await Ids($"/v1/updates?centre={centre}")).Length == 1);
    }
}
