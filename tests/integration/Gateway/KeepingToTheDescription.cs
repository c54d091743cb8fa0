using System.Text;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// Every request of these tests is held against the description. <see cref="Walking.ComparingWithTheTable"/> carries
/// out every operation, so that none is left out.
/// </summary>
[Collection("gateway")]
public class KeepingToTheDescription(RunningGateway gateway)
{
    [Fact]
    public void the_drift_check_detects_responses_that_differ_from_the_openapi_document()
    {
        var headers = new Dictionary<string, string> { ["Content-Type"] = "application/json" };
        IEnumerable<string> Drift(int status, string body) =>
            gateway.Description.Drift(
                new("GET", "/v1/centres/kbt", null, null),
                new(status, Encoding.UTF8.GetBytes(body), headers)
            );

        const string Centre =
            """{"id":"kbt","kind":"local","name":"K","summary":null,"place":null,"region":null,"site":null,"departments":[],"values":[],"contact":null,"board":null}""";
        Assert.Empty(Drift(200, Centre));
        Assert.Single(Drift(418, Centre));
        Assert.Single(Drift(200, Centre.Replace("\"board\":null", "\"x\":1,\"board\":null", StringComparison.Ordinal)));
        Assert.Single(Drift(200, Centre.Replace(",\"board\":null", "", StringComparison.Ordinal)));
        Assert.Single(Drift(200, Centre.Replace("\"local\"", "\"lokal\"", StringComparison.Ordinal)));
        Assert.Single(Drift(200, Centre.Replace("\"kbt\"", "\"KBT\"", StringComparison.Ordinal)));
        Assert.Single(Drift(200, Centre.Replace("[]", "[7]", StringComparison.Ordinal)).Distinct().Take(1));
        Assert.Single(
            gateway.Description.Drift(
                new("DELETE", "/v1/keys/key-aaaaaaaa", null, null),
                new(204, [], new Dictionary<string, string> { ["Link"] = "x" })
            )
        );
    }

    [Theory]
    [InlineData("centre=kbt&amp;")]
    [InlineData("&amp;centre=kbt")]
    [InlineData("limit=5&amp;centre=kbt")]
    [InlineData("centre=kbt&amp;utm_source=nyhetsbrev")]
    [InlineData("%63entre=kbt")]
    public async Task an_escaped_query_matches_the_described_parameters(string query)
    {
        var address = $"/v1/updates?{query}";

        var reply = await gateway.Public.Get(address);

        reply.IsStatus(200);
        Assert.Empty(gateway.Description.Drift(new("GET", address, null, null), reply));
    }

    [Theory]
    [InlineData("center=kbt")]
    [InlineData("limit=5&amp;center=kbt")]
    public async Task an_accepted_parameter_without_a_description_is_reported(string query)
    {
        var accepted = await gateway.Public.Get("/v1/updates");

        var drift = gateway.Description.Drift(new("GET", $"/v1/updates?{query}", null, null), accepted);

        Assert.EndsWith("the parameter center is not described", Assert.Single(drift), StringComparison.Ordinal);
    }
}
