using System.Net;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Tests.Gateway;

public class TellingWhatIsLeft
{
    [Fact]
    public void the_ratelimit_headers_give_the_policy_and_the_remaining_quota()
    {
        var headers = new HeaderDictionary();
        new RateLimitHeaders("read", 600).Write(headers, 590, 0);
        Assert.Equal("\"read\";q=600;w=60", headers["RateLimit-Policy"]);
        Assert.Equal("\"read\";r=590;t=1", headers["RateLimit"]);
    }

    [Fact]
    public void the_ratelimit_header_gives_the_seconds_until_enough_quota_returns()
    {
        var limitHeaders = new RateLimitHeaders("read", 6);
        var headers = new HeaderDictionary();
        limitHeaders.Write(headers, 2, limitHeaders.SecondsUntilAvailable(3));
        Assert.Equal("\"read\";r=2;t=30", headers["RateLimit"]);
        Assert.Equal(
            (10, 1),
            (limitHeaders.SecondsUntilAvailable(1), new RateLimitHeaders("read", 60_000).SecondsUntilAvailable(1))
        );
    }

    [Theory]
    [InlineData("10.0.0.1", "10.0.0.1", true)]
    [InlineData("10.0.0.1", "::ffff:10.0.0.1", true)]
    [InlineData("10.0.0.1", "10.0.0.2", false)]
    [InlineData("2001:db8:0:1::1", "2001:db8:0:1:ffff::2", true)]
    [InlineData("2001:db8:0:1::1", "2001:db8:0:2::1", false)]
    [InlineData("10.0.0.1", "::1", false)]
    public void clients_are_counted_by_ipv4_address_or_ipv6_network(string one, string other, bool same) =>
        Assert.Equal(
            same,
            RateLimits.ClientKeyOf(IPAddress.Parse(one)) == RateLimits.ClientKeyOf(IPAddress.Parse(other))
        );
}
