using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing.Patterns;
using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Answers;

namespace NetworkBackend.Tests.Gateway;

public class ChoosingARepresentation
{
    [Theory]
    [InlineData("br", nameof(ContentCoding.Brotli))]
    [InlineData("gzip, deflate, br", nameof(ContentCoding.Brotli))]
    [InlineData("gzip, deflate, br;q=0", nameof(ContentCoding.Gzip))]
    [InlineData("gzip;q=0.000", nameof(ContentCoding.Identity))]
    [InlineData("gzip; q=0.1", nameof(ContentCoding.Gzip))]
    [InlineData("GZIP", nameof(ContentCoding.Gzip))]
    [InlineData("identity", nameof(ContentCoding.Identity))]
    [InlineData("", nameof(ContentCoding.Identity))]
    [InlineData("brotli", nameof(ContentCoding.Identity))]
    public void a_response_is_compressed_only_with_an_accepted_encoding(string accept, string coding) =>
        Assert.Equal(Enum.Parse<ContentCoding>(coding), ContentCodings.Negotiate(accept));

    [Theory]
    [InlineData("application/json", true)]
    [InlineData("*/*", true)]
    [InlineData("application/*", true)]
    [InlineData("text/html, */*;q=0.1", true)]
    [InlineData("text/html", false)]
    [InlineData("application/xml;q=1, text/csv", false)]
    [InlineData("application/json;q=0, */*", false)]
    public void the_accept_header_must_allow_json(string accept, bool takes)
    {
        var request = new DefaultHttpContext().Request;
        request.Headers.Accept = accept;
        Assert.Equal(takes, RequireJsonAcceptMiddleware.AcceptsJson(request));
    }

    [Theory]
    [InlineData("/v1/centres", true)]
    [InlineData("/", true)]
    [InlineData("/v1/centres/", false)]
    [InlineData("/v1//centres", false)]
    [InlineData("/v1/centres/a%2fb", false)]
    [InlineData("/v1/centres\\kbt", false)]
    public void a_path_with_a_trailing_double_or_encoded_slash_is_not_canonical(string path, bool plain) =>
        Assert.Equal(plain, CanonicalUrlMiddleware.IsCanonicalPath(path));

    [Theory]
    [InlineData("/v1/centres/kbt", true)]
    [InlineData("/v1/centres/KBT", true)]
    [InlineData("/V1/centres/kbt", false)]
    [InlineData("/v1/Centres/kbt", false)]
    public void literal_path_segments_are_case_sensitive_and_ids_are_not_checked(string path, bool isAsWritten) =>
        Assert.Equal(
            isAsWritten,
            PathCaseValidationMiddleware.MatchesRouteCase(RoutePatternFactory.Parse("/v1/centres/{id}"), path)
        );
}
