using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api;
using NetworkBackend.Api.Monitoring;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Monitoring;

[Trait("Size", "rest")]
public class OpeningTheDashboard(OpeningTheDashboard.WithDashboard gateway)
    : IClassFixture<OpeningTheDashboard.WithDashboard>
{
    private const string Folder = "/drift/orleans";

    /// <summary>A grain's state, the types to ask it for, the log, and reminders with their grains' keys.</summary>
    private static readonly string[] withheld =
    [
        "/GrainState",
        "/GrainTypes",
        "/Trace",
        "/Reminders",
        "/Reminders/{page:int}",
    ];

    /// <summary>The package's page, which is served with a shorter menu instead.</summary>
    private static readonly string[] replaced = ["/", "/index.html"];

    /// <summary>A new route is not served. Read what it returns, and add it to one of the lists.</summary>
    [Fact]
    public void every_dashboard_route_is_listed_as_allowed_withheld_or_replaced() =>
        Assert.Equal(
            DashboardRoutes.AllowedRoutes.Concat(withheld).Concat(replaced).Order(StringComparer.Ordinal),
            DashboardRoutes.HandlersByPattern(gateway.Services).Keys.Order(StringComparer.Ordinal)
        );

    [Fact]
    public async Task dashboard_routes_for_grain_state_reminders_and_logs_give_operators_404()
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        foreach (var path in withheld.Select(Filled).SelectMany(it => new[] { it, it.ToLowerInvariant() }))
        {
            Assert.Equal((path, 404), (path, (await Get(path, visitor.Cookies)).Status));
        }

        Assert.DoesNotContain(gateway.Services.GetServices<ILoggerProvider>(), it =>
            it.GetType().Name.Contains("Dashboard", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task the_dashboard_shows_operators_calls_by_method_but_no_grain_keys()
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        await visitor.Open("/drift");
        await visitor.Follow("Åpne Orleans-dashbordet");
        Assert.Equal((200, "Orleans Dashboard"), (visitor.Status, visitor.Page.Title));
        var policy = visitor.Headers.GetValues("Content-Security-Policy").Single();
        Assert.StartsWith("default-src 'none';", policy, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"\*|http|\.", policy);

        // Calls are counted from the moment when somebody looks.
        await Waiting.Until(async () =>
        {
            await gateway.CreateCentre();
            return (await Get(Filled("/GrainStats/{*grainName}"), visitor.Cookies)).Text.Contains(
                "CentreGrain.SaveProfile",
                StringComparison.Ordinal
            );
        });

        foreach (var path in DashboardRoutes.AllowedRoutes.Select(Filled))
        {
            var (status, text) = await Get(path, visitor.Cookies);
            Assert.Equal((path, 200), (path, status));
            Assert.DoesNotMatch(@"centre-\d|firstoperator", text);
        }
    }

    [Fact]
    public async Task the_dashboard_refuses_every_caller_except_a_signed_in_operator()
    {
        var centre = await gateway.CreateCentre();
        using var leader = await Visitor.SignInAt(gateway, centre, "leader");
        var limited = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "monitoring",
                role = "operator",
                scopes = (string[])["status.read"],
            }
        );
        string[] others =
        [
            "",
            leader.Cookies,
            $"desk={(await gateway.IssueKeyFor(centre, "leader")).Key}",
            $"desk={limited.Text("key")}",
        ];
        foreach (var cookies in others)
        {
            Assert.Equal(303, (await Get("/index.html", cookies)).Status);
            foreach (var path in DashboardRoutes.AllowedRoutes.Select(Filled))
            {
                Assert.Equal((path, 401), (path, (await Get(path, cookies)).Status));
            }
        }
    }

    [Theory]
    [InlineData("/HistoricalStats/nobody")]
    [InlineData("/SiloProperties/127.0.0.1@1")]
    [InlineData("/SiloCounters/127.0.0.1:11111@x")]
    [InlineData("/SiloStats")]
    public async Task a_dashboard_route_with_an_invalid_silo_address_gets_404(string path)
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        Assert.Equal(404, (await Get(path, visitor.Cookies)).Status);
    }

    private string Filled(string pattern) =>
        Regex.Replace(
            pattern,
            @"\{.*\}",
            pattern.Split('/')[1] switch
            {
                "fonts" => "fa-solid-900.woff2",
                "img" => "OrleansLogo.png",
                "GrainStats" => "NetworkBackend.Centres.CentreGrain",
                "Reminders" => "1",
                _ => gateway.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress.ToParsableString(),
            }
        );

    private async Task<(int Status, string Text)> Get(string path, string cookies)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, Folder + path);
        request.Headers.TryAddWithoutValidation("Cookie", cookies);
        using var response = await gateway.Public.Http.SendAsync(request);
        return ((int)response.StatusCode, Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync()));
    }

    public sealed class WithDashboard : RunningGateway
    {
        internal override GatewayOptions Options => base.Options with { Dashboard = true };
    }
}
