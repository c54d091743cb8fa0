using System.Text;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Tests.Gateway;

/// <summary>Who opens an old link in a browser sees a page; programs get the problem document.</summary>
public class ShowingAProblemToPeople
{
    private const string Firefox = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

    [Theory]
    [InlineData("GET", Firefox, true)]
    [InlineData("HEAD", Firefox, true)]
    [InlineData("GET", "text/html", true)]
    [InlineData("POST", Firefox, false)]
    [InlineData("GET", null, false)]
    [InlineData("GET", "*/*", false)]
    [InlineData("GET", "application/json, text/plain, */*", false)]
    [InlineData("GET", "application/json, text/html", false)]
    [InlineData("GET", "application/problem+json, text/html;q=0.5", false)]
    [InlineData("GET", "text/html;q=0, */*", false)]
    [InlineData("GET", ";;;", false)]
    public void only_a_browser_that_opens_a_page_gets_an_html_error_page(
        string method,
        string? accept,
        bool isWanted
    ) => Assert.Equal(isWanted, ErrorPage.IsPreferredOverJsonBy(Request(method, accept, null, "")));

    [Theory]
    [InlineData(null, "", "nb")]
    [InlineData("nb-NO,nb;q=0.9,en;q=0.5", "", "nb")]
    [InlineData("no", "", "nb")]
    [InlineData("nn-NO,nn;q=0.9", "", "nn")]
    [InlineData("en;q=0.5,nn;q=0.8", "", "nn")]
    [InlineData("en-GB,en;q=0.9,nb;q=0.8", "", "en")]
    [InlineData("de", "", "en")]
    [InlineData("se", "", "nb")]
    [InlineData("en", "?lang=nn", "nn")]
    [InlineData("en", "?lang=lettlest", "nb")]
    public void the_error_page_is_in_the_readers_language(string? accepted, string query, string language) =>
        Assert.Equal(language, ErrorPage.LanguageOf(Request("GET", Firefox, accepted, query)));

    [Theory]
    [InlineData(404, "Siden finnes ikke")]
    [InlineData(410, "Siden er fjernet")]
    [InlineData(503, "Prøv igjen om litt")]
    public async Task the_error_page_has_a_heading_a_home_link_a_help_number_and_the_error_code(
        int status,
        string title
    )
    {
        var http = Request("GET", Firefox, null, "").HttpContext;
        using var body = new MemoryStream();
        http.Response.Body = body;
        await ErrorPage.Write(http, new(status, "thing.gone", "Detail."), "4bf9");
        var page = Encoding.UTF8.GetString(body.ToArray());
        Assert.Contains($"<h1>{title}</h1>", page, StringComparison.Ordinal);
        Assert.Contains("href=\"/\"", page, StringComparison.Ordinal);
        Assert.Contains("href=\"tel:116123\"", page, StringComparison.Ordinal);
        Assert.Contains("content=\"thing.gone 4bf9\"", page, StringComparison.Ordinal);
        Assert.Equal(status >= 500, page.Contains("thing.gone</a> 4bf9", StringComparison.Ordinal));
        Assert.Equal(status < 500, page.Contains("role=\"search\"", StringComparison.Ordinal));
    }

    [Theory, InlineData(503, true), InlineData(503, false), InlineData(500, false), InlineData(408, true)]
    public async Task a_failed_form_may_be_unsaved_and_only_a_safe_one_is_to_be_resent(int status, bool isSafe)
    {
        var http = Request("POST", Firefox, "en", "").HttpContext;
        http.SetEndpoint(new(requestDelegate: null, new(new BrowserEndpoint { IsSafeToResend = isSafe }), "form"));
        using var body = new MemoryStream();
        http.Response.Body = body;

        await ErrorPage.Write(http, new(status, "service.unavailable", "Detail."), "4bf9");

        var page = Encoding.UTF8.GetString(body.ToArray());
        Assert.Contains("<h1>Your form may not have been saved</h1>", page, StringComparison.Ordinal);
        Assert.Equal(isSafe, page.Contains("reload this page", StringComparison.Ordinal));
        Assert.Equal(!isSafe, page.Contains("check in a new tab", StringComparison.Ordinal));
        Assert.Contains("href=\"tel:116123\"", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<form", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_error_page_for_a_full_disk_says_that_the_server_is_full()
    {
        var http = Request("POST", Firefox, null, "").HttpContext;
        using var body = new MemoryStream();
        http.Response.Body = body;
        await ErrorPage.Write(http, new(503, "storage.full", "Detail."), "4bf9");
        Assert.Contains("<h1>Serveren er full</h1>", Encoding.UTF8.GetString(body.ToArray()), StringComparison.Ordinal);
    }

    private static HttpRequest Request(string method, string? accept, string? language, string query)
    {
        var request = new DefaultHttpContext().Request;
        request.Method = method;
        request.Headers.Accept = accept;
        request.Headers.AcceptLanguage = language;
        request.QueryString = new(query);
        return request;
    }
}
