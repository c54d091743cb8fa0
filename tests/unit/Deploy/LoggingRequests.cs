using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Deploy;

/// <summary>What the example for nginx logs of a path, which nginx has decoded.</summary>
public partial class LoggingRequests
{
    private static readonly DeploymentFile nginx = new("proxy/nginx.conf");

    [Theory]
    [InlineData("/pamelding/act-1/lenke", "/pamelding")]
    [InlineData("/logg-inn?kode=rbs_abc", "/logg-inn")]
    [InlineData("/logg-inn%3Fkode=rbs_abc", "/logg-inn")]
    [InlineData("/sok&q=selvmord", "/sok")]
    [InlineData("/v1/updates", "/v1")]
    [InlineData("/", "/")]
    public void nginx_logs_only_the_first_path_segment(string path, string logged) =>
        Assert.Equal(logged, Regex.Match(path, Part().Match(nginx.Text).Groups[1].Value).Groups["first"].Value);

    [Fact]
    public void nginx_sets_no_request_size_limit_of_its_own() =>
        Assert.Contains("client_max_body_size 0;", nginx.Text, StringComparison.Ordinal);

    [GeneratedRegex(
        """
            "~(\^.+)" \$first;
            """
    )]
    private static partial Regex Part();
}
