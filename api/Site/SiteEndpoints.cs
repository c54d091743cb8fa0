using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Site;

/// <summary>Marks the routes of the site's pages, but not those of its files.</summary>
internal sealed class SitePageMarker;

/// <summary>Maps the paths of the public site. The web project decides what is there.</summary>
internal static class SiteEndpoints
{
    private static readonly string[] read = [HttpMethods.Get, HttpMethods.Head];

    public static void MapSite(this IEndpointRouteBuilder routes)
    {
        var site = routes.ServiceProvider.GetRequiredService<Web.Site>();
        foreach (var prefix in SiteWords.All.Select(it => it.Prefix))
        {
            MapPage(routes, prefix.Length == 0 ? "/" : prefix);
            foreach (var root in site.RootSegments)
            {
                MapPage(routes, $"{prefix}/{root}");
                MapPage(routes, $"{prefix}/{root}/{{page}}");
            }
        }

        foreach (var file in new[] { "/robots.txt", "/sitemap.xml", "/sitemap-{list}.xml" })
        {
            routes.MapMethods(file, read, ServePage).ExcludeFromDescription();
        }

        routes.MapMethods("/site/{file}", read, ServeStaticFile).ExcludeFromDescription();
    }

    private static void MapPage(IEndpointRouteBuilder routes, string pattern) =>
        routes.MapMethods(pattern, read, ServePage).WithMetadata(new SitePageMarker()).ExcludeFromDescription();

    private static Task ServePage(HttpContext http, SitePages pages) => pages.Serve(http);

    /// <summary>The URL of a style sheet changes with its content, so browsers may cache it for a year.</summary>
    private static Task ServeStaticFile(HttpContext http)
    {
        if (SiteFiles.Find(http.Request.Path.Value!) is not { } file)
        {
            return GatewayProblems.RouteNotFound.ExecuteAsync(http);
        }

        SecurityHeaders.WriteForSite(http);
        return new Representation(file.Content, file.MediaType, EntityTag.Of(file.Content)).SendOrNotModified(
            http,
            http.Request.Query.ContainsKey("v") ? "public, max-age=31536000, immutable" : "public, max-age=3600"
        );
    }
}
