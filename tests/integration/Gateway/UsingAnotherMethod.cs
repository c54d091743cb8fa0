namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class UsingAnotherMethod(RunningGateway gateway)
{
    [Theory]
    [InlineData("DELETE", "/v1/centres", "GET, HEAD")]
    [InlineData("POST", "/v1/centres/kbt", "GET, HEAD, PATCH, PUT")]
    [InlineData("PUT", "/v1/feeds/joint", "GET, HEAD")]
    [InlineData("PATCH", "/v1/changes", "GET, HEAD")]
    [InlineData("GET", "/v1/persons", "POST")]
    public async Task an_unsupported_method_gets_405_with_the_allow_header(string method, string path, string allow)
    {
        var reply = await gateway.Operator.Send(method, path, null).IsProblem(405, "method.not_allowed");
        Assert.Equal(allow, string.Join(", ", reply.Header("Allow")!.Split(", ").Order(StringComparer.Ordinal)));
    }

    [Fact]
    public async Task the_x_http_method_override_header_is_ignored() =>
        Assert.Equal(200, (await gateway.Operator.Get("/v1/centres", ("X-HTTP-Method-Override", "DELETE"))).Status);
}
