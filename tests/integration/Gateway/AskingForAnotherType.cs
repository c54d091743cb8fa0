namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class AskingForAnotherType(RunningGateway gateway)
{
    [Fact]
    public async Task an_unsupported_accept_header_gets_406() =>
        await gateway.Public.Get("/v1/centres", ("Accept", "text/csv")).IsProblem(406, "accept.unsupported");

    [Fact]
    public async Task an_unsupported_accept_header_gets_406_also_for_a_cached_feed_page()
    {
        await gateway.Public.Get("/v1/feeds/all");
        await gateway.Public.Get("/v1/feeds/all", ("Accept", "text/csv")).IsProblem(406, "accept.unsupported");
    }
}
