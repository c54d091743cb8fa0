namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class AskingWithAWrongParameter(RunningGateway gateway)
{
    [Theory]
    [InlineData("/v1/centres?limit=0", "limit")]
    [InlineData("/v1/centres?limit=101", "limit")]
    [InlineData("/v1/centres?limit=-1", "limit")]
    [InlineData("/v1/centres?limit=NaN", "limit")]
    [InlineData("/v1/centres?limit=", "limit")]
    [InlineData("/v1/centres?limit=1000000000000", "limit")]
    [InlineData("/v1/centres?limit=1&limit=2", "limit")]
    [InlineData("/v1/centres?kind=Local", "kind")]
    [InlineData("/v1/centres?region=a%00b", "region")]
    [InlineData("/v1/updates?state=unknown", "state")]
    [InlineData("/v1/updates?owner=A", "owner")]
    [InlineData("/v1/updates?from=yesterday", "from")]
    [InlineData("/v1/updates?to=2026-02-30", "to")]
    [InlineData("/v1/feeds/joint?lang=de", "lang")]
    [InlineData("/v1/changes?types=foo", "types")]
    [InlineData("/v1/changes?types=update.published,foo", "types")]
    [InlineData("/v1/changes?types=,", "types")]
    [InlineData("/v1/changes?since=5", "since")]
    [InlineData("/v1/changes?offset=5", "offset")]
    [InlineData("/v1/networks?state=active", "state")]
    [InlineData("/v1/centres?Limit=5", "Limit")]
    [InlineData("/v1/centres/kbt?fields=id", "fields")]
    [InlineData("/v1/topics?limit=5", "limit")]
    [InlineData("/v1/updates/upd-aaaaaaaaaaaa/revisions/1?limit=5", "limit")]
    public async Task an_invalid_query_parameter_gets_400_with_its_name(string path, string name) =>
        Assert.Equal(
            name,
            (await gateway.Public.Get(path))
                .IsProblem(400, "query.invalid")
                .Json.GetProperty("errors")
                .EnumerateObject()
                .Single()
                .Name
        );

    [Fact]
    public async Task an_unknown_query_parameter_gets_400_with_the_list_of_valid_parameters()
    {
        var errors = (await gateway.Public.Get("/v1/centres?knid=local"))
            .IsProblem(400, "query.invalid")
            .Json.GetProperty("errors");
        Assert.Equal(
            "is unknown; the parameters are kind, region, closed, limit, cursor",
            errors.GetProperty("knid")[0].GetString()
        );
        await gateway.Operator.Post("/v1/persons?dry=true", new { name = "n" }).IsProblem(400, "query.invalid");
    }

    [Theory]
    [InlineData("/v1/centres?cursor=abc")]
    [InlineData("/v1/feeds/joint?cursor=abc")]
    [InlineData("/v1/changes?after=abc")]
    public async Task an_invalid_cursor_gets_400(string path) =>
        await gateway.Public.Get(path).IsProblem(400, "cursor.invalid");
}
