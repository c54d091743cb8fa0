using NetworkBackend.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Site;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Activities;

/// <summary>The page of an activity on the site, where people sign up, and its earlier address.</summary>
internal sealed class ActivityPageEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes) =>
        routes
            .Files.MapMethods("/activities/{id}.html", Endpoints.GetAndHeadMethods, Get)
            .WithOperation(ActivityOperations.GetActivityPage)
            .ProducesFile(DocumentMediaTypes.Html)
            .InChapter(ActivityEndpoints.Chapter);

    /// <summary>The path of an activity's page. It has no title, so that it stays the same.</summary>
    public static string PagePathOf(ActivityId id) => new SiteLinks("").PathOf(id, null);

    private static IResult Get(ActivityId id, SitePages pages) => pages.ResultServingPageAtPath(PagePathOf(id));
}
