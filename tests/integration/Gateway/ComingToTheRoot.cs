namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class ComingToTheRoot(RunningGateway gateway)
{
    [Fact]
    public async Task the_root_path_serves_the_html_front_page()
    {
        var root = await gateway.Public.Get("/");
        Assert.Equal((200, "text/html; charset=utf-8"), (root.Status, root.Header("Content-Type")));
    }
}
