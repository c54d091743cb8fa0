using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Site;
using NetworkBackend.Web.Desk.Demo;

namespace NetworkBackend.Tests.Desk;

/// <summary>The pages behind the printed links, with the demo and without it.</summary>
public sealed class StartingInABrowser(SiteInAnOrdinaryWeek site, RunningGateway empty)
    : IClassFixture<SiteInAnOrdinaryWeek>,
        IClassFixture<RunningGateway>
{
    private const int Width = 320;
    private readonly List<string> _barriers = [];

    [BrowserFact, Trait("Size", "long")]
    public async Task first_sign_in_and_operator_pages_have_no_accessibility_violation_on_a_small_phone()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = Width, Height = 844 },
            }
        );
        var page = await context.NewPageAsync();
        var codes = await site.Services.GetRequiredService<DemoLeader>().IssueSignInLink(CancellationToken.None);
        await page.GotoAsync(site.Address + DemoSignInPages.SignInPathFor(codes!, "nb"));
        await Examine(page);
        await SignIn(page);
        await SignInAsOperator(page, site);
        foreach (
            var path in new[]
            {
                "/drift/sentre",
                "/drift/organisasjoner",
                "/drift/nokler",
                "/drift/enheter",
                "/drift/sentre/havang",
                "/drift/nettverk",
                "/drift/nettverk/knutepunkt",
                "/desk/havang/kolleger",
            }
        )
        {
            await page.GotoAsync(site.Address + path);
            await Examine(page);
        }

        await context.ClearCookiesAsync();
        await SignInAsOperator(page, empty);
        Assert.True(_barriers.Count == 0, string.Join('\n', _barriers));
    }

    private async Task SignInAsOperator(IPage page, RunningGateway gateway)
    {
        var code = await gateway
            .Services.GetRequiredService<FirstOperatorKey>()
            .IssueSignInLink(CancellationToken.None);
        await page.GotoAsync($"{gateway.Public.Http.BaseAddress}logg-inn?kode={code}");
        await SignIn(page);
    }

    private async Task SignIn(IPage page)
    {
        await SiteInABrowser.Follow(SiteInABrowser.SignInButton(page));
        Assert.DoesNotContain("logg-inn", page.Url, StringComparison.Ordinal);
        await Examine(page);
    }

    private async Task Examine(IPage page)
    {
        _barriers.AddRange((await Axe.Violations(page)).Select(it => $"{page.Url}: {it}"));
        if (await page.EvaluateAsync<int>("document.documentElement.scrollWidth") > Width)
        {
            _barriers.Add($"{page.Url} is too wide");
        }
    }
}
