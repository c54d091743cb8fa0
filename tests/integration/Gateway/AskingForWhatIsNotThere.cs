namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class AskingForWhatIsNotThere(RunningGateway gateway)
{
    [Theory]
    [InlineData("/v1/nothing", "route.not_found")]
    [InlineData("/nothing", "route.not_found")]
    [InlineData("/v1/centres/", "route.not_found")]
    [InlineData("/V1/centres", "route.not_found")]
    [InlineData("/v1/Centres", "route.not_found")]
    [InlineData("/v1//centres", "route.not_found")]
    [InlineData("/v1/centres/a%2Fb", "route.not_found")]
    [InlineData("/v1/centres/a%252Fb", "route.not_found")]
    [InlineData("/v1/centres/Not_an_id", "id.malformed")]
    [InlineData("/v1/updates/nothing", "id.malformed")]
    [InlineData("/v1/Updates/upd-aaaaaaaaaaaa", "route.not_found")]
    [InlineData("/v1/updates/upd-aaaaaaaaaaaa/Revisions", "route.not_found")]
    [InlineData("/v1/centres/nobody", "centre.not_found")]
    [InlineData("/v1/networks/nobody", "network.not_found")]
    [InlineData("/v1/networks/nobody/members", "network.not_found")]
    [InlineData("/v1/members/nobody", "member.not_found")]
    [InlineData("/v1/updates/upd-aaaaaaaaaaaa", "update.not_found")]
    [InlineData("/v1/updates/upd-aaaaaaaaaaaa/revisions", "update.not_found")]
    [InlineData("/v1/evidence/attendance?centre=nobody", "centre.not_found")]
    [InlineData("/v1/evidence/attendance.csv?centre=nobody", "centre.not_found")]
    [InlineData("/v1/feeds/nothing", "feed.not_found")]
    [InlineData("/v1/feeds/centres/nobody", "feed.not_found")]
    [InlineData("/v1/feeds/networks/nobody", "feed.not_found")]
    [InlineData("/v1/feeds/topics/nothing", "feed.not_found")]
    [InlineData("/v1/feeds/things/kbt", "feed.not_found")]
    public async Task an_unknown_path_or_id_gets_404_with_its_problem_code(string path, string code) =>
        await gateway.Public.Get(path).IsProblem(404, code);

    [Theory]
    [InlineData("/v1", "/v1/activities", "/v1/activities/{id}")]
    [InlineData("/v1/events", "/v1/evidence/attendance", "/v1/updates/{id}")]
    [InlineData("/v1/activities/act-aaaaaaaa/cancel", "/v1/activities/{id}/shape", "/v1/activities")]
    [InlineData(
        "/v1/activities/7/a/b",
        "/v1/activities/{id}/organisers/{centre}/accept",
        "/v1/activities/{id}/minutes/agree"
    )]
    [InlineData("/V1/Centres/", "/v1/centres", "/v1/centres/{id}/staff")]
    [InlineData("/v1/updates/upd-aaaaaaaa/revisions/0", "/v1/updates/{id}/revisions/{number}", "/v1/updates/{id}")]
    [InlineData("/v1/updates/a/b/c/d/e/f/g/h/i/j/k/l/m/n/o/p/q", "/v1/updates/{id}/withdraw", "/v1/centres")]
    public async Task an_unknown_route_names_the_docs_and_the_nearest_routes(string path, string near, string far)
    {
        var problem = await gateway.Public.Get(path).IsStatus(404);

        var paths = problem
            .Json.GetProperty("routes")
            .EnumerateArray()
            .Select(it => it.GetProperty("path").GetString())
            .ToArray();
        Assert.Contains("/docs", problem.Text("detail"), StringComparison.Ordinal);
        Assert.Contains(near, paths);
        Assert.DoesNotContain(far, paths);
    }

    [Fact]
    public async Task deleting_an_activity_points_to_the_route_that_cancels_one()
    {
        var problem = await gateway.Operator.Delete("/v1/activities/act-aaaaaaaa").IsStatus(405);

        var routes = problem.Json.GetProperty("routes").EnumerateArray();
        var shape = routes.Single(it => it.GetProperty("path").ValueEquals("/v1/activities/{id}/shape"));
        Assert.Equal("POST", shape.GetProperty("method").GetString());
        Assert.Contains("cancels", shape.GetProperty("summary").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_unknown_path_outside_the_api_lists_no_routes()
    {
        var problem = await gateway.Public.Get("/nothing").IsStatus(404);

        Assert.False(problem.Json.TryGetProperty("routes", out _));
    }

    [Fact]
    public async Task a_percent_encoded_id_finds_the_resource()
    {
        var id = await gateway.CreateCentre();
        Assert.Equal(200, (await gateway.Public.Get($"/v1/centres/%63{id[1..]}")).Status);
    }
}
