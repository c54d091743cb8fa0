using System.Net;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api.Health;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Demo;

/// <summary>Has a server of its own, because the loading page replaces every page.</summary>
[Trait("Size", "rest")]
public sealed class WaitingForTheDemo(RunningGateway gateway) : IClassFixture<RunningGateway>
{
    private Readiness Readiness => gateway.Services.GetRequiredService<Readiness>();

    [Theory]
    [InlineData("/", "Demoen lastes inn")]
    [InlineData("/nn/sentre", "Demoen blir lasta inn")]
    [InlineData("/en/nyheter", "The demo is loading")]
    [InlineData("/logg-inn?sprak=en", "The demo is loading")]
    public async Task a_page_says_that_the_demo_is_loading_only_until_it_is_loaded(string path, string heading)
    {
        Readiness.IsLoadingDemo = true;
        using var loading = await gateway.Public.Http.GetAsync(path);
        Readiness.IsLoadingDemo = false;

        Assert.Equal(HttpStatusCode.ServiceUnavailable, loading.StatusCode);
        Assert.Contains($"<h1>{heading}</h1>", await loading.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal("no-store", loading.Headers.CacheControl?.ToString());
        Assert.Equal(["3"], loading.Headers.GetValues("Refresh"));
        Assert.DoesNotContain(heading, await gateway.Public.Http.GetStringAsync(path), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_api_and_the_style_sheet_answer_while_the_demo_is_loading()
    {
        Readiness.IsLoadingDemo = true;

        foreach (var path in new[] { "/v1/centres", "/feeds/joint.rss", "/health/live", SiteFiles.StyleSheetUrl })
        {
            using var response = await gateway.Public.Http.GetAsync(path);
            Assert.Equal((path, HttpStatusCode.OK), (path, response.StatusCode));
        }
    }
}
