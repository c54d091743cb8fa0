namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class AskingWithAWrongId(RunningGateway gateway)
{
    [Theory]
    [InlineData("GET", "/v1/updates/upd-nope", "id", "upd- and 8 to 40 of a-z and 0-9")]
    [InlineData(
        "GET",
        "/v1/centres/Test_Senter",
        "id",
        "1 to 64 of a-z, 0-9 and hyphen, starting and ending with a letter or digit"
    )]
    [InlineData(
        "GET",
        "/v1/networks/-a/members",
        "id",
        "1 to 64 of a-z, 0-9 and hyphen, starting and ending with a letter or digit"
    )]
    [InlineData("DELETE", "/v1/keys/nope", "id", "key- and 8 to 40 of a-z and 0-9")]
    [InlineData("DELETE", "/v1/centres/kbt/staff/kari", "person", "per- and 8 to 40 of a-z and 0-9")]
    [InlineData(
        "POST",
        "/v1/updates/upd-aaaaaaaaaaaa/consents/K",
        "centre",
        "1 to 64 of a-z, 0-9 and hyphen, starting and ending with a letter or digit"
    )]
    public async Task a_malformed_id_gets_404_with_the_expected_format(
        string method,
        string path,
        string name,
        string form
    ) =>
        Assert.Equal(
            $"The {name} in the URL has the wrong format. It must be {form}.",
            (await gateway.Operator.Send(method, path, method == "POST" ? Client.Raw("{}") : null))
                .IsProblem(404, "id.malformed")
                .Text("detail")
        );

    [Theory]
    [InlineData("/v1/centres/Test_Senter")]
    [InlineData("/v1/centres/not_an_id")]
    [InlineData("/v1/members/-a")]
    [InlineData("/v1/networks/N")]
    public async Task creating_a_resource_with_a_malformed_id_gets_400(string path) =>
        Assert.Contains(
            "1 to 64 of a-z",
            (await gateway.Operator.Put(path, new { kind = "local", name = "n" }, ("If-None-Match", "*")))
                .IsProblem(400, "id.invalid")
                .Text("detail"),
            StringComparison.Ordinal
        );
}
