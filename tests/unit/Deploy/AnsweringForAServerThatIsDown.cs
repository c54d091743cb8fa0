using System.Text.RegularExpressions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The page that the examples for nginx and Caddy show instead of the site.</summary>
public partial class AnsweringForAServerThatIsDown
{
    private static readonly string page = new DeploymentFile("proxy/unavailable.html").Text;

    [Fact]
    public void has_the_help_numbers_of_the_site_in_all_languages_and_no_others() =>
        Assert.Equal(
            HelpNumbers
                .In("nb")
                .Concat(HelpNumbers.In("nn"))
                .Concat(HelpNumbers.In("en"))
                .Select(it => $"<li><a href=\"{it.Link}\">{it.Number}</a> {it.Sentence}</li>"),
            page.Split('\n').Where(it => it.Contains("tel:", StringComparison.Ordinal))
        );

    [Fact]
    public void loads_nothing_from_the_server() => Assert.DoesNotMatch(OtherFile(), page);

    [Theory]
    [InlineData("proxy/nginx.conf", "error_page 502 504 /unavailable.html;")]
    [InlineData("proxy/Caddyfile", "rewrite * /unavailable.html")]
    public void is_named_by_each_example(string example, string line) =>
        Assert.Contains(line, new DeploymentFile(example).Text, StringComparison.Ordinal);

    [GeneratedRegex("""(href|src)="(?!tel:|data:)|url\(""")]
    private static partial Regex OtherFile();
}
