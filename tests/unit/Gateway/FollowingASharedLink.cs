using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NetworkBackend.Api.Http.Addresses;

namespace NetworkBackend.Tests.Gateway;

/// <summary>Links come back with what social networks, newsletters and advertisers added to them.</summary>
public class FollowingASharedLink
{
    [Theory]
    [InlineData("?fbclid=IwAR0abc", "")]
    [InlineData("?FBCLID=x", "")]
    [InlineData("?utm_source=nyhetsbrev&utm_medium=email&utm_campaign=h%C3%B8st", "")]
    [InlineData("?lang=nn&gclid=1", "?lang=nn")]
    [InlineData("?mc_cid=1&lang=nn&mc_eid=2", "?lang=nn")]
    [InlineData("?lang=nn&amp;utm_source=x", "?lang=nn")]
    [InlineData("?lang=en&amp;limit=3&amp;q=a%26amp;b", "?lang=en&limit=3&q=a%26amp;b")]
    [InlineData("?utm%5Fsource=x", "")]
    [InlineData("?__cft__[0]=AZX&__tn__=-UK-R", "")]
    [InlineData("?msclkid=1&igshid=2&_ga=3&_hsenc=4&mkt_tok=5&ref=6", "")]
    [InlineData("?fbclid", "")]
    [InlineData("?&fbclid=1", "")]
    [InlineData("?centre=kbt", "?centre=kbt")]
    [InlineData("?q=utm_source&from=2027-01-01T00:00:00%2B01:00", "?q=utm_source&from=2027-01-01T00:00:00%2B01:00")]
    [InlineData("?", "?")]
    public void tracking_parameters_are_removed_and_other_parameters_kept(string query, string kept) =>
        Assert.Equal(kept, TrackingParameters.RemoveFromQuery(query));

    [Theory]
    [InlineData("GET", "/feeds/all.rss?lang=nn")]
    [InlineData("HEAD", "/feeds/all.rss?lang=nn")]
    [InlineData("POST", "/feeds/all.rss?lang=nn&fbclid=1")]
    public void tracking_parameters_are_removed_from_the_query_and_raw_target_only_for_reads(string method, string seen)
    {
        var http = new DefaultHttpContext();
        http.Request.Method = method;
        http.Request.Path = "/feeds/all.rss";
        http.Request.QueryString = new("?lang=nn&fbclid=1");
        var sent = http.Features.GetRequiredFeature<IHttpRequestFeature>();
        sent.RawTarget = "/feeds/all.rss?lang=nn&fbclid=1";
        TrackingParameters.RemoveFromRequest(http.Request);
        Assert.Equal((seen, seen), (http.Request.Path + http.Request.QueryString, sent.RawTarget));
    }
}
