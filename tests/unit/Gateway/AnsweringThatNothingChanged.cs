using System.Text;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Tests.Gateway;

/// <summary>Conditional reads (RFC 9110, 13).</summary>
public class AnsweringThatNothingChanged
{
    private static readonly Representation page = new(
        Encoding.UTF8.GetBytes(new string('t', 5000)),
        "text/plain",
        EntityTag.Of(7)
    )
    {
        LastModified = new(new DateTimeOffset(1994, 11, 6, 8, 49, 37, TimeSpan.Zero), TestClock.Now),
    };

    [Theory]
    [InlineData("\"7-gzip\"", "br", "\"7-gzip\"")]
    [InlineData("\"7\"", "gzip, br", "\"7\"")]
    [InlineData("\"7-br\"", "br", "\"7-br\"")]
    public async Task a_304_returns_the_etag_that_the_caller_sent(string has, string takes, string tag)
    {
        var response = await Get(("If-None-Match", has), ("Accept-Encoding", takes));
        Assert.Equal((304, tag), (response.StatusCode, response.Headers.ETag.ToString()));
    }

    [Theory]
    [InlineData("Sun, 06 Nov 1994 08:49:37 GMT", 304)]
    [InlineData("Sunday, 06-Nov-94 08:49:37 GMT", 304)]
    [InlineData("Sun Nov  6 08:49:37 1994", 304)]
    [InlineData("Sun, 06 Nov 1994 08:49:36 GMT", 200)]
    [InlineData("Sun, 06 Nov 1994 08:49:38 GMT", 200)]
    [InlineData("yesterday", 200)]
    public async Task if_modified_since_is_read_in_every_http_date_format(string since, int status) =>
        Assert.Equal(status, (await Get(("If-Modified-Since", since))).StatusCode);

    [Theory]
    [InlineData(0.2, false)]
    [InlineData(1.9, false)]
    [InlineData(2.0, true)]
    public void a_modification_date_matches_only_if_no_later_change_can_share_its_second(
        double readAfter,
        bool isTrusted
    )
    {
        var second = TestClock.OrdinaryDay;
        ModificationDate read = new(second.AddSeconds(0.1), second.AddSeconds(readAfter));
        ModificationDate later = new(second.AddSeconds(0.9), second.AddHours(1));

        Assert.Equal(isTrusted, read.MatchesIfModifiedSince(read.Header));
        Assert.Equal(isTrusted, later.MatchesIfModifiedSince(read.Header));
        Assert.Equal(isTrusted ? DateTimeOffset.MaxValue : second.AddSeconds(2), read.Expires);
    }

    private static async Task<HttpResponse> Get(params (string Name, string Value)[] fields)
    {
        var http = new DefaultHttpContext();
        http.Request.Method = "HEAD";
        foreach (var (name, value) in fields)
        {
            http.Request.Headers[name] = value;
        }

        await page.SendOrNotModified(http, "no-cache");
        return http.Response;
    }
}
