using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Topics;

namespace NetworkBackend.Tests.Gateway;

public class DeprecatingAnOperation
{
    private static readonly Operation old = TopicOperations.ListTopics with
    {
        Deprecated = new(new(2026, 9, 1, 0, 0, 0, TimeSpan.Zero), new(2027, 3, 1, 0, 0, 0, TimeSpan.Zero)),
    };

    [Fact]
    public async Task only_a_deprecated_operation_sends_the_deprecation_and_sunset_headers()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var app = builder.Build();
        app.UseRouting();
        app.UseMiddleware<DeprecationMiddleware>();
        app.MapMethods("/old", Endpoints.GetAndHeadMethods, () => Results.StatusCode(404)).WithOperation(old);
        app.MapMethods("/new", Endpoints.GetAndHeadMethods, () => Results.Ok())
            .WithOperation(TopicOperations.ListTopics);
        await app.StartAsync();
        using HttpClient client = new(new SocketsHttpHandler { UseProxy = false })
        {
            BaseAddress = new(app.Urls.Single()),
        };

        using var answer = await client.GetAsync("/old");
        using var other = await client.GetAsync("/new");

        Assert.Equal(["@1788220800"], answer.Headers.GetValues("Deprecation"));
        Assert.Equal(["Mon, 01 Mar 2027 00:00:00 GMT"], answer.Headers.GetValues("Sunset"));
        Assert.DoesNotContain(other.Headers, it => Deprecation.HeaderNames.Contains(it.Key));
    }
}
