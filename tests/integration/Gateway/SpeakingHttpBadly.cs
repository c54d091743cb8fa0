using System.Text;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class SpeakingHttpBadly(RunningGateway gateway)
{
    [Fact]
    public async Task a_content_length_over_the_limit_gets_413_before_the_body_is_read()
    {
        var answer = await Say(
            $"POST /v1/updates HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {gateway.Operator.Key}\r\nContent-Type: application/json\r\nContent-Length: 1048577\r\n\r\n"
        );
        Assert.StartsWith("HTTP/1.1 413", answer, StringComparison.Ordinal);
        Assert.Contains("/problems/body.too_large", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("zz"), InlineData("-1"), InlineData("FFFFFFFFFFFFFFFFF")]
    public async Task an_invalid_chunk_size_gets_a_400_problem(string size)
    {
        var answer = await Say(
            $"POST /v1/updates HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {gateway.Operator.Key}\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n{size}\r\n"
        );
        Assert.StartsWith("HTTP/1.1 400", answer, StringComparison.Ordinal);
        Assert.Contains("/problems/request.malformed", answer, StringComparison.Ordinal);
    }

    /// <summary>
    /// What is no request never comes as far as to what makes problems: a bare status, and the end of the connection.
    /// </summary>
    [Theory]
    [InlineData("NOTHING", 400)]
    [InlineData("GET /v1/centres HTTP/1.1", 400)]
    [InlineData("GET /v1/centres/a%00b HTTP/1.1\r\nHost: a", 400)]
    [InlineData("GET /v1/centres HTTP/3.0\r\nHost: a", 505)]
    public async Task a_malformed_http_request_gets_an_error_status_without_a_body(string request, int status)
    {
        var answer = await Say($"{request}\r\n\r\n");
        Assert.StartsWith($"HTTP/1.1 {status} ", answer, StringComparison.Ordinal);
        Assert.EndsWith("\r\n\r\n", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a..b"), InlineData("a:99999")]
    public async Task an_invalid_host_header_gets_a_400_problem(string host)
    {
        var answer = await Say($"GET /calendars/all.ics HTTP/1.1\r\nHost: {host}\r\n\r\n");
        Assert.StartsWith("HTTP/1.1 400", answer, StringComparison.Ordinal);
        Assert.Contains("/problems/request.malformed", answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_request_without_a_host_header_gets_links_with_the_servers_own_address() =>
        Assert.Contains(
            gateway.Public.Http.BaseAddress!.Authority,
            await Say("GET /feeds/joint.json HTTP/1.0\r\n\r\n"),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task oversized_request_headers_get_431() =>
        Assert.StartsWith(
            "HTTP/1.1 431 ",
            await Say($"GET /v1/centres HTTP/1.1\r\nHost: a\r\nX: {new string('a', 33 * 1024)}\r\n\r\n"),
            StringComparison.Ordinal
        );

    private async Task<string> Say(string request)
    {
        using var tcp = new System.Net.Sockets.TcpClient();
        var address = gateway.Public.Http.BaseAddress!;
        await tcp.ConnectAsync(address.Host, address.Port);
        var stream = tcp.GetStream();
        await stream.WriteAsync(Encoding.ASCII.GetBytes(request));
        var answer = new StringBuilder();
        var buffer = new byte[4096];
        while (
            !answer.ToString().Contains("traceId", StringComparison.Ordinal)
            && await stream.ReadAsync(buffer).AsTask().WaitAsync(TimeSpan.FromSeconds(60)) is > 0 and var read
        )
        {
            answer.Append(Encoding.ASCII.GetString(buffer, 0, read));
        }

        return answer.ToString();
    }
}
