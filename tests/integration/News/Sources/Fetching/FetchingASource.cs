using System.IO.Compression;
using System.Net;
using System.Text;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Tests.Sources.Fetching;

[Trait("Size", "rest")]
public sealed class FetchingASource : IAsyncDisposable
{
    private readonly ScriptedServer _server = new();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task a_fetch_sends_both_conditional_headers_and_a_user_agent()
    {
        _server.SetAnswer("/f", "304 Not Modified\nCache-Control: max-age=600");
        var result = await Fetch("/f", request =>
            request with
            {
                ETag = "\"a\"",
                LastModified = "Wed, 29 Nov 2023 12:44:00 GMT",
            }
        );
        Assert.Equal(TimeSpan.FromMinutes(10), Assert.IsType<FetchResult.NotModified>(result).FreshFor);
        var asked = Assert.Single(_server.Requests);
        Assert.Contains("If-None-Match: \"a\"", asked, StringComparison.Ordinal);
        Assert.Contains("If-Modified-Since: Wed, 29 Nov 2023 12:44:00 GMT", asked, StringComparison.Ordinal);
        Assert.Contains("Accept-Encoding: gzip, br", asked, StringComparison.Ordinal);
        Assert.Contains("User-Agent: NetworkBackend/1.0 (+https://", asked, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_200_yields_the_body_content_type_validators_and_link_headers()
    {
        _server.SetAnswer(
            "/f",
            "200 OK\nContent-Type: application/rss+xml; charset=utf-8\nETag: W/\"b\"\nLast-Modified: i dag\nLink: <https://hub.example.org/>; rel=\"hub\", </f>; rel=self",
            "<rss/>"u8.ToArray()
        );
        var content = Assert.IsType<FetchResult.Content>(await Fetch("/f"));
        Assert.Equal(
            ("<rss/>", "application/rss+xml; charset=utf-8", "W/\"b\"", "i dag"),
            (Encoding.UTF8.GetString(content.Body.Span), content.ContentType, content.ETag, content.LastModified)
        );
        Assert.Equal(
            [("hub", "https://hub.example.org/"), ("self", _server.At("/f").AbsoluteUri)],
            content.LinkHeaderTargets.AsEnumerable()
        );
    }

    [Fact]
    public async Task the_etag_is_kept_for_an_expired_response_but_not_for_no_store()
    {
        _server
            .SetAnswer("/f", "200 OK\nETag: \"b\"\nExpires: 0", "x"u8.ToArray())
            .SetAnswer("/g", "200 OK\nETag: \"b\"\nCache-Control: no-store", "x"u8.ToArray());
        Assert.Equal("\"b\"", Assert.IsType<FetchResult.Content>(await Fetch("/f")).ETag);
        Assert.Null(Assert.IsType<FetchResult.Content>(await Fetch("/g")).ETag);
    }

    [Theory]
    [
        InlineData("Cache-Control: max-age=86400\nAge: 86000", 400),
        InlineData("Cache-Control: max-age=600", 600),
        InlineData("Cache-Control: max-age=600\nAge: 900", null)
    ]
    [InlineData("Date: Wed, 29 Nov 2023 12:00:00 GMT\nExpires: Wed, 29 Nov 2023 13:00:00 GMT\nAge: 600", 3_000)]
    public async Task a_responses_freshness_is_reduced_by_its_age_in_caches(string headers, int? seconds)
    {
        _server.SetAnswer("/f", $"200 OK\n{headers}", "x"u8.ToArray());
        Assert.Equal(seconds is { } rest ? TimeSpan.FromSeconds(rest) : null, (await Fetch("/f")).FreshFor);
    }

    [Theory]
    [InlineData("gzip"), InlineData("br")]
    public async Task decompresses(string encoding)
    {
        _server.SetAnswer("/f", $"200 OK\nContent-Encoding: {encoding}", Compressed(encoding, new byte[100_000]));
        Assert.Equal(100_000, Assert.IsType<FetchResult.Content>(await Fetch("/f")).Body.Length);
    }

    [Theory]
    [InlineData("gzip"), InlineData("br")]
    public async Task a_decompression_bomb_fails_as_too_large(string encoding)
    {
        // Whoever reads as far as the middle of it finds it broken off there.
        var bomb = Compressed(encoding, new byte[200 * 1024 * 1024]);
        _server.SetAnswer("/f", $"200 OK\nContent-Encoding: {encoding}", bomb[..(bomb.Length / 2)]);
        Assert.Equal(FetchFailure.TooLarge, await Failure("/f"));
    }

    [Fact]
    public async Task a_chain_of_permanent_redirects_is_remembered_up_to_the_first_temporary_one()
    {
        _server
            .SetAnswer("/a", "301 Moved Permanently\nLocation: /b")
            .SetAnswer("/b", "308 Permanent Redirect\nLocation: /c")
            .SetAnswer("/c", "302 Found\nLocation: /d")
            .SetAnswer("/d", "200 OK", "x"u8.ToArray());
        var content = Assert.IsType<FetchResult.Content>(await Fetch("/a"));
        Assert.Equal((_server.At("/c"), _server.At("/d")), (content.MovedTo, content.FinalAddress));
    }

    [Fact]
    public async Task a_permanent_redirect_after_a_temporary_one_is_not_remembered()
    {
        _server
            .SetAnswer("/a", "307 Temporary Redirect\nLocation: /b")
            .SetAnswer("/b", "301 Moved Permanently\nLocation: /c")
            .SetAnswer("/c", "200 OK", "x"u8.ToArray());
        Assert.Null((await Fetch("/a")).MovedTo);
    }

    [Fact]
    public async Task a_410_is_reported_as_gone() =>
        Assert.IsType<FetchResult.Gone>(await Fetch(_server.SetAnswer("/f", "410 Gone"), "/f"));

    [Theory]
    [
        InlineData("404 Not Found", "source.not_found_there"),
        InlineData("401 Unauthorized", "source.access_denied"),
        InlineData("403 Forbidden\ncf-mitigated: challenge", "source.challenged")
    ]
    [
        InlineData("500 Oops", "source.unavailable"),
        InlineData("418 Teapot", "source.unexpected_status"),
        InlineData("302 Found", "source.answer_broken"),
        InlineData("302 Found\nLocation: gopher://example.org/", "source.not_http")
    ]
    [
        InlineData("302 Found\nLocation: file:///etc/passwd", "source.not_http"),
        InlineData("302 Found\nLocation: http://10.0.0.1/", "source.address_not_public"),
        InlineData("302 Found\nLocation: http://169.254.169.254/latest", "source.address_not_public")
    ]
    [
        InlineData("302 Found\nLocation: http://[::ffff:192.168.0.1]:8080/", "source.address_not_public"),
        InlineData("302 Found\nLocation: http://127.0.0.1:22/", "source.port_refused"),
        InlineData("302 Found\nLocation: /f", "source.too_many_redirects")
    ]
    [
        InlineData("200 OK\nContent-Length: 100", "source.answer_broken"),
        InlineData("200 OK\nContent-Length: 99999999999", "source.too_large"),
        InlineData("200 OK\nContent-Encoding: zstd", "source.answer_broken"),
        InlineData("200 OK\nContent-Encoding: gzip\nContent-Length: 3", "source.answer_broken")
    ]
    public async Task each_bad_status_redirect_or_encoding_is_reported_with_its_failure_code(string head, string code)
    {
        _server.SetAnswer("/f", head, "abc"u8.ToArray());
        Assert.Equal(code, (await Failure("/f")).Code);
    }

    [Theory]
    [InlineData("120", 120), InlineData("9999999", 86_400)]
    public async Task a_429_reports_the_retry_after_delay(string retryAfter, int seconds)
    {
        _server.SetAnswer("/f", $"429 Too Many Requests\nRetry-After: {retryAfter}");
        var failed = Assert.IsType<FetchResult.Failed>(await Fetch("/f"));
        Assert.Equal((FetchFailure.RateLimited, TimeSpan.FromSeconds(seconds)), (failed.Failure, failed.RetryAfter));
    }

    [Fact]
    public async Task a_retry_after_date_is_converted_to_a_delay()
    {
        _server.SetAnswer("/f", $"503 Busy\nRetry-After: {TestClock.Now.AddHours(2):R}");
        Assert.InRange(
            Assert.IsType<FetchResult.Failed>(await Fetch("/f")).RetryAfter!.Value,
            TimeSpan.FromMinutes(110),
            TimeSpan.FromMinutes(121)
        );
    }

    [Fact]
    public async Task a_dripping_or_silent_server_times_out_and_endless_headers_fail_as_too_large()
    {
        _server.SetAnswer("/drip", async (stream, _, cancellation) =>
        {
            await stream.WriteAsync("HTTP/1.1 200 OK\r\n\r\n"u8.ToArray(), cancellation);
            while (true)
            {
                await stream.WriteAsync("x"u8.ToArray(), cancellation);
                await Task.Delay(20, cancellation); // as a server that wants to keep us
            }
        });
        _server.SetAnswer("/flood", async (stream, _, cancellation) =>
        {
            await stream.WriteAsync("HTTP/1.1 200 OK\r\n"u8.ToArray(), cancellation);
            while (true)
            {
                await stream.WriteAsync(
                    Encoding.ASCII.GetBytes($"X-{Guid.NewGuid():N}: {new string('x', 1000)}\r\n"),
                    cancellation
                );
            }
        });
        _server.SetAnswer("/mute", (_, _, cancellation) => Task.Delay(Timeout.Infinite, cancellation));
        Assert.Equal(FetchFailure.TimedOut, await Failure("/drip"));
        Assert.Equal(FetchFailure.TimedOut, await Failure("/mute"));
        Assert.Equal(FetchFailure.TooLarge, await Failure("/flood"));
    }

    [Theory]
    [
        InlineData("http://127.0.0.1/"),
        InlineData("http://localhost/"),
        InlineData("http://2130706433/"),
        InlineData("http://0x7f.1/"),
        InlineData("http://0177.0.0.1/"),
        InlineData("http://127.1/"),
        InlineData("http://[::1]/"),
        InlineData("http://[::ffff:127.0.0.1]/")
    ]
    [
        InlineData("http://0.0.0.0/"),
        InlineData("http://10.1.2.3/"),
        InlineData("http://[fe80::1]/"),
        InlineData("http://[fd00::1]/"),
        InlineData("http://[64:ff9b::a00:1]/"),
        InlineData("http://[2002:c0a8:1::]/")
    ]
    public async Task a_private_or_loopback_address_is_refused_in_every_notation(string address) =>
        Assert.Equal(FetchFailure.AddressNotPublic, await Failure(new Uri(address), new OutboundOptions()));

    [Fact]
    public async Task offline_mode_sends_no_request_except_a_sandboxs_calls_to_itself()
    {
        _server.SetAnswer("/f", "304 Not Modified");
        Assert.IsType<FetchResult.NotModified>(await Fetch("/f"));
        Assert.Equal(
            FetchFailure.Offline,
            await Failure(_server.At("/f"), new() { AllowLoopback = true, IsOffline = true })
        );
        Assert.Single(_server.Requests);

        // A sandbox tries its webhooks on this machine, and looks up no name.
        OutboundOptions sandbox = new() { IsOffline = true, AllowsLoopbackOffline = true };
        Assert.NotEqual(FetchFailure.Offline, await Failure(_server.At("/missing"), sandbox));
        Assert.Equal(FetchFailure.Offline, await Failure(new("http://other.example/"), sandbox));
        Assert.True(_server.Requests.Count > 1);
    }

    [Fact]
    public async Task a_host_name_is_resolved_once_and_refused_if_it_resolves_to_private_addresses()
    {
        var asked = 0;
        OutboundOptions options = new();
        CheckedConnections connections = new(options)
        {
            ConnectSocket = OnThisMachine.Open,
            ResolveHost = (_, _) =>
                Task.FromResult<IPAddress[]>(
                    Interlocked.Increment(ref asked) == 1
                        ? [IPAddress.Parse("127.0.0.1"), IPAddress.Parse("10.0.0.1")]
                        : [IPAddress.Parse("1.1.1.1")]
                ),
        };
        using SourceFetcher fetcher = new(options, connections, new(TestClock.Provider), TestClock.Provider);
        var result = await fetcher.Fetch(
            new(new($"http://rebinding.example:{_server.Port}/f"), null, null, "*/*"),
            CancellationToken.None
        );
        Assert.Equal(FetchFailure.AddressNotPublic, Assert.IsType<FetchResult.Failed>(result).Failure);
        Assert.Equal(1, asked);
        Assert.Empty(_server.Requests);
    }

    [Fact]
    public async Task at_most_two_requests_run_concurrently_against_one_host()
    {
        _server.SetAnswer("/f", async (stream, _, cancellation) =>
        {
            await Task.Delay(30, cancellation); // so that requests meet
            await stream.WriteAsync("HTTP/1.1 304 Not Modified\r\nConnection: close\r\n\r\n"u8.ToArray(), cancellation);
        });
        HostLimiter limiter = new(TestClock.Provider);
        OutboundOptions options = new() { AllowLoopback = true };
        using SourceFetcher fetcher = new(
            options,
            new(options) { ConnectSocket = OnThisMachine.Open },
            limiter,
            TestClock.Provider
        );
        await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(_ => fetcher.Fetch(new(_server.At("/f"), null, null, "*/*"), CancellationToken.None))
        );
        Assert.Equal(8, _server.Requests.Count);
        Assert.InRange(_server.MostAtOnce, 1, 2);
        Assert.Equal(0, limiter.Count);
    }

    [Fact]
    public async Task cancelling_the_token_aborts_a_hanging_fetch()
    {
        _server.SetAnswer("/mute", (_, _, cancellation) => Task.Delay(Timeout.Infinite, cancellation));
        using CancellationTokenSource soon = new(TimeSpan.FromMilliseconds(100));
        using var fetcher = Fetcher(new() { AllowLoopback = true });
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            fetcher.Fetch(new(_server.At("/mute"), null, null, "*/*"), soon.Token)
        );
    }

    private static byte[] Compressed(string encoding, byte[] bytes)
    {
        using MemoryStream to = new();
        using (
            Stream stream =
                encoding == "br"
                    ? new BrotliStream(to, CompressionLevel.Fastest)
                    : new GZipStream(to, CompressionLevel.Fastest)
        )
        {
            stream.Write(bytes);
        }

        return to.ToArray();
    }

    private static SourceFetcher Fetcher(OutboundOptions options) =>
        new(options, new(options) { ConnectSocket = OnThisMachine.Open }, new(TestClock.Provider), TestClock.Provider);

    private Task<FetchResult> Fetch(string path, Func<FetchRequest, FetchRequest>? with = null) =>
        Fetch(_server, path, with);

    private static async Task<FetchResult> Fetch(
        ScriptedServer server,
        string path,
        Func<FetchRequest, FetchRequest>? with = null
    )
    {
        FetchRequest request = new(server.At(path), null, null, "*/*");
        using var fetcher = Fetcher(new() { AllowLoopback = true, Timeout = TimeSpan.FromSeconds(2) });
        return await fetcher.Fetch(with?.Invoke(request) ?? request, CancellationToken.None);
    }

    private async Task<FetchFailure> Failure(string path) =>
        Assert.IsType<FetchResult.Failed>(await Fetch(path)).Failure;

    private static async Task<FetchFailure> Failure(Uri address, OutboundOptions options)
    {
        using var fetcher = Fetcher(options);
        return Assert
            .IsType<FetchResult.Failed>(await fetcher.Fetch(new(address, null, null, "*/*"), CancellationToken.None))
            .Failure;
    }
}
