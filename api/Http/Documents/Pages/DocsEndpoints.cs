using NetworkBackend.Api.Http.Browsers;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>Serves the documentation as pages without scripts or external resources.</summary>
/// <remarks>
/// Rejected alternative: JavaScript that filters the reference's list of operations. A plain HTML form does the same
/// job, and lets the pages' content security policy forbid all scripts.
/// </remarks>
internal static class DocsEndpoints
{
    public static void MapDocs(this IEndpointRouteBuilder routes)
    {
        foreach (var address in new[] { "/docs", "/docs/{page}", "/docs/start/{guide}", "/docs/manual/{**page}" })
        {
            routes.MapMethods(address, ["GET", "HEAD"], ServePage).ExcludeFromDescription();
        }
    }

    private static async Task ServePage(HttpContext http, DocumentationPages pages)
    {
        if (
            await pages.FindPageByPath(
                http.Request.Path.Value!,
                http.Request.Query["q"].ToString(),
                http.RequestAborted
            )
            is not { } page
        )
        {
            await GatewayProblems.RouteNotFound.ExecuteAsync(http);
            return;
        }

        SecurityHeaders.WriteForDocsPage(http);
        await page.SendOrNotModified(http, "public, no-cache");
    }
}
