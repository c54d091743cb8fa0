using System.Text.RegularExpressions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The page that the examples for nginx and Caddy show instead of the site.</summary>
public partial class AnsweringForAServerThatIsDown
{
    private static readonly string page = new DeploymentFile("proxy/unavailable.html").Text;

    [Fact]
    public void the_outage_page_has_exactly_the_sites_help_numbers_in_all_languages() =>
        Assert.Equal(
            HelpNumbers
                .ForLanguage("nb")
                .Concat(HelpNumbers.ForLanguage("nn"))
                .Concat(HelpNumbers.ForLanguage("en"))
                .Select(it => $"<li><a href=\"{it.TelUri}\">{it.DisplayNumber}</a> {it.LongLabel}</li>"),
            page.Split('\n').Where(it => it.Contains("tel:", StringComparison.Ordinal))
        );

    [Fact]
    public void the_outage_page_loads_no_other_file() => Assert.DoesNotMatch(OtherFile(), page);

    [Theory]
    [InlineData("proxy/nginx.conf", "error_page 502 504 /unavailable.html;")]
    [InlineData("proxy/Caddyfile", "rewrite * /unavailable.html")]
    public void each_example_proxy_configuration_serves_the_outage_page(string example, string line) =>
        Assert.Contains(line, new DeploymentFile(example).Text, StringComparison.Ordinal);

    [GeneratedRegex("""(href|src)="(?!tel:|data:)|url\(""")]
    private static partial Regex OtherFile();
}
