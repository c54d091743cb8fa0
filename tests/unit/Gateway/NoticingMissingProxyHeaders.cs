using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Api.Monitoring;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Tests.Gateway;

public class NoticingMissingProxyHeaders
{
    private readonly MissingProxyHeaders missing = new(TestClock.Provider);

    [Theory]
    [InlineData("127.0.0.1:8080", null, "Host X-Forwarded-Proto")]
    [InlineData("localhost:8080", "https", "Host"), InlineData("[::1]:8080", "https", "Host")]
    [InlineData("nettverk.example.org", null, "X-Forwarded-Proto")]
    [InlineData("nettverk.example.org", "https", ""), InlineData("annet.example.org", "https", "")]
    public async Task each_missing_header_is_named(string host, string? scheme, string names)
    {
        var http = FromBrowser("::ffff:127.0.0.1");
        http.Request.Host = new(host);
        http.Request.Headers["X-Forwarded-Proto"] = scheme;

        await Handle(http);

        Assert.Equal(names, string.Join(' ', missing.Names));
    }

    [Theory]
    [InlineData("192.0.2.1", "/", "text/html")]
    [InlineData("127.0.0.1", "/health/ready", "text/html"), InlineData("127.0.0.1", "/v1/keys", "*/*")]
    public async Task a_request_that_bypasses_the_proxy_gives_no_warning(string peer, string path, string accept)
    {
        var http = FromBrowser(peer);
        http.Request.Path = path;
        http.Request.Headers.Accept = accept;

        await Handle(http);

        Assert.Empty(missing.Names);
    }

    [Fact]
    public async Task a_local_public_address_needs_neither_header()
    {
        await Handle(FromBrowser("127.0.0.1"), "http://localhost:8080");
        Assert.Empty(missing.Names);
    }

    private static DefaultHttpContext FromBrowser(string peer) => new()
    {
        Connection = { RemoteIpAddress = IPAddress.Parse(peer) },
        Request = { Host = new("127.0.0.1:8080"), Headers = { Accept = "text/html" } },
    };

    private Task Handle(HttpContext http, string publicAddress = "https://nettverk.example.org")
    {
        ProxyHeadersMiddleware middleware = new(
            _ => Task.CompletedTask, new(publicAddress), new() { TrustedProxies = ["127.0.0.1/32"] }, missing,
            NullLogger<ProxyHeadersMiddleware>.Instance);
        return middleware.InvokeAsync(http);
    }
}
