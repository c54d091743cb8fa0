using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using NetworkBackend.Api.Monitoring;
using NetworkBackend.Tests.Deploy;
using NetworkBackend.Web.Desk.Operation;

namespace NetworkBackend.Tests.Gateway;

public class NoticingAWrongProxy
{
    private const string Site = "nettverk.example.org";

    private readonly ProxyFaults _faults = new(TestClock.Provider);
    private string[] _trustedProxies = ["127.0.0.1/32"];

    [Theory]
    [InlineData("127.0.0.1:8080", null, "Host Scheme")]
    [InlineData("localhost:8080", "https", "Host"), InlineData("[::1]:8080", "https", "Host")]
    [InlineData("network_backend", "https", "Host"), InlineData("gateway.:8080", "https", "Host")]
    [InlineData("10.0.0.7", "https", "Host"), InlineData("192.0.2.9:443", "https", "Host")]
    [InlineData(Site, null, "Scheme"), InlineData(Site, "http", "Scheme"), InlineData(Site, "on", "Scheme")]
    [InlineData(Site, "https", ""), InlineData(Site, "HTTPS", ""), InlineData("annet.example.org", "https", "")]
    public async Task a_wrong_host_or_scheme_from_the_proxy_is_reported(string host, string? scheme, string expected)
    {
        var http = FromBrowser("::ffff:127.0.0.1");
        http.Request.Host = new(host);
        http.Request.Headers["X-Forwarded-Proto"] = scheme;

        await Handle(http);

        Assert.Equal(expected, string.Join(' ', _faults.RecentFaults));
    }

    [Theory, InlineData("192.0.2.7, 127.0.0.1", ""), InlineData("192.0.2.7, 10.0.0.7", "Scheme")]
    public async Task the_scheme_of_an_outer_proxy_counts_only_if_it_is_trusted(string clients, string expected)
    {
        var http = Forwarded("127.0.0.1");
        http.Request.Headers["X-Forwarded-For"] = clients;
        http.Request.Headers["X-Forwarded-Proto"] = "https, http";

        await Handle(http);

        Assert.Equal(expected, string.Join(' ', _faults.RecentFaults));
    }

    [Theory]
    [InlineData("127.0.0.1", "Untrusted"), InlineData("::1", "Untrusted"), InlineData("::ffff:10.1.2.3", "Untrusted")]
    [InlineData("172.17.0.1", "Untrusted"), InlineData("192.168.1.1", "Untrusted"), InlineData("fd00::1", "Untrusted")]
    [InlineData("172.32.0.1", ""), InlineData("192.0.2.1", ""), InlineData("2001:db8::1", "")]
    public async Task an_untrusted_peers_forwarded_headers_are_ignored_and_reported_only_for_a_private_ip(
        string peer,
        string expected
    )
    {
        _trustedProxies = [];
        var http = Forwarded(peer);

        await Handle(http);

        Assert.Equal(expected, string.Join(' ', _faults.RecentFaults));
        Assert.Equal(IPAddress.Parse(peer), http.Connection.RemoteIpAddress);
    }

    [Theory]
    [InlineData("192.0.2.1", "/", "text/html"), InlineData("10.0.0.7", "/", "text/html")]
    [InlineData("127.0.0.1", "/health/ready", "text/html"), InlineData("127.0.0.1", "/v1/keys", "*/*")]
    public async Task a_request_that_bypasses_the_proxy_gives_no_warning(string peer, string path, string accept)
    {
        var http = FromBrowser(peer);
        http.Request.Path = path;
        http.Request.Headers.Accept = accept;

        await Handle(http);

        Assert.Empty(_faults.RecentFaults);
    }

    [
        Theory,
        InlineData("localhost:8080", "127.0.0.1:8080"),
        InlineData("10.0.0.7", "10.0.0.7"),
        InlineData("intranett", "intranett")
    ]
    public async Task an_internal_public_address_gives_no_warning(string publicHost, string host)
    {
        var http = FromBrowser("127.0.0.1");
        http.Request.Host = new(host);

        await Handle(http, $"http://{publicHost}");

        Assert.Empty(_faults.RecentFaults);
    }

    [Fact]
    public async Task a_public_address_without_the_proxys_tls_is_reported()
    {
        await Handle(Forwarded("127.0.0.1"), $"http://{Site}");

        Assert.Equal(ProxyFault.Scheme, Assert.Single(_faults.RecentFaults));
    }

    [Fact]
    public void the_example_for_nginx_leaves_compression_to_the_server() =>
        Assert.Contains("\n  gzip off;\n", new DeploymentFile("proxy/nginx.conf").Text, StringComparison.Ordinal);

    private static DefaultHttpContext FromBrowser(string peer) =>
        new()
        {
            Connection = { RemoteIpAddress = IPAddress.Parse(peer) },
            Request =
            {
                Scheme = "http",
                Host = new("127.0.0.1:8080"),
                Headers = { Accept = "text/html" },
            },
        };

    private static DefaultHttpContext Forwarded(string peer)
    {
        var http = FromBrowser(peer);
        http.Request.Host = new(Site);
        http.Request.Headers["X-Forwarded-For"] = "192.0.2.7";
        http.Request.Headers["X-Forwarded-Proto"] = "https";
        return http;
    }

    private Task Handle(HttpContext http, string publicAddress = $"https://{Site}")
    {
        ForwardedHeadersOptions options = new();
        Api.Gateway.TrustProxies(options, _trustedProxies);
        ProxyHeadersMiddleware middleware = new(
            _ => Task.CompletedTask,
            new(publicAddress),
            Options.Create(options),
            _faults,
            NullLoggerFactory.Instance
        );
        return middleware.InvokeAsync(http);
    }
}
