using System.Net;
using NetworkBackend.Api.Desk;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Operation;
using Orleans.Dashboard;

namespace NetworkBackend.Api.Monitoring;

/// <summary>Serves the allowed part of Orleans' dashboard to operators who are signed in at the desk.</summary>
internal static class DashboardEndpoints
{
    /// <summary>
    /// Its script sets styles, and its style sheet contains pictures. The browser loads nothing from other hosts, and
    /// sends nothing there.
    /// </summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:; "
        + "connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";

    /// <summary>Hides the menu entries whose routes do not exist here.</summary>
    private const string ShorterMenu =
        "<style>li:has(> a:is([href='#/grainDetails'], [href='#/reminders'], [href='#/trace'])) {display: none}</style>";

    public static void MapDashboard(this IEndpointRouteBuilder routes)
    {
        var group = routes
            .MapGroup(OrleansDashboardSetting.Folder)
            .ExcludeFromDescription()
            .WithMetadata(new DeskSessionEndpointMarker(), new BrowserEndpoint());
        var page = LoadIndexWithShorterMenu();
        group.MapGet($"/{OrleansDashboardSetting.Page}", http => ShowDashboardIfOperator(http, page));
        var handlers = DashboardRoutes.HandlersByPattern(routes.ServiceProvider);
        foreach (var pattern in DashboardRoutes.AllowedRoutes)
        {
            var handler = handlers[pattern];
            var isOfOneSilo = DashboardRoutes.PerSiloRoutes.Contains(pattern);
            group.MapGet(pattern, http => ForwardIfOperator(http, handler, isOfOneSilo));
        }
    }

    private static async Task ShowDashboardIfOperator(HttpContext http, string page)
    {
        SecurityHeaders.WriteForDesk(http, isPrivateLink: false);
        if (!IsUnscopedOperator(http))
        {
            RedirectSeeOther(http, $"{DeskLinks.SignIn}?til={DeskLinks.Operation}");
            return;
        }

        // The operators' page says what to do if a silo lacks the option.
        var status = await http
            .RequestServices.GetRequiredService<IGrainFactory>()
            .StatusQueries.GetStatus(http.Caller(), http.RequestAborted);
        if (status is not { Succeeded: true, Value.HasDashboard: true })
        {
            RedirectSeeOther(http, DeskLinks.Operation);
            return;
        }

        http.Response.Headers.ContentSecurityPolicy = Policy;
        http.Response.ContentType = "text/html; charset=utf-8";
        await http.Response.WriteAsync(page, http.RequestAborted);
    }

    private static Task ForwardIfOperator(HttpContext http, RequestDelegate handler, bool isOfOneSilo)
    {
        SecurityHeaders.WriteForDesk(http, isPrivateLink: false);
        if (!IsUnscopedOperator(http))
        {
            return GatewayProblems.AuthRequired.ExecuteAsync(http);
        }

        if (isOfOneSilo && !IsSiloAddress(http.Request.RouteValues.Values.SingleOrDefault() as string))
        {
            return GatewayProblems.RouteNotFound.ExecuteAsync(http);
        }

        return handler(http);
    }

    /// <summary>As at the desk, a key that is limited to scopes is no session.</summary>
    private static bool IsUnscopedOperator(HttpContext http) =>
        http.Caller() is { IsOperator: true, Scopes.IsDefaultOrEmpty: true };

    /// <summary>The package throws at anything else.</summary>
    private static bool IsSiloAddress(string? text) =>
        text?.Split('@') is [var endpoint, var generation]
        && endpoint.LastIndexOf(':') is > 0 and var colon
        && IPAddress.TryParse(endpoint[..colon], out _)
        && ushort.TryParse(endpoint[(colon + 1)..], out _)
        && int.TryParse(generation, out _);

    private static void RedirectSeeOther(HttpContext http, string address)
    {
        http.Response.StatusCode = StatusCodes.Status303SeeOther;
        http.Response.Headers.Location = address;
    }

    private static string LoadIndexWithShorterMenu()
    {
        using StreamReader reader = new(
            typeof(DashboardOptions).Assembly.GetManifestResourceStream("Orleans.Dashboard.wwwroot.index.html")!
        );
        return reader.ReadToEnd().Replace("</head>", $"{ShorterMenu}</head>", StringComparison.Ordinal);
    }
}
