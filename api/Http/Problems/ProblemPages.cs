using System.Net;
using System.Text;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Documents.Pages;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>The pages that the <c>type</c> of a problem links to.</summary>
internal static class ProblemPages
{
    // csharpier-ignore
    public static void MapProblemPages(this IEndpointRouteBuilder routes)
    {
        routes.MapMethods("/problems", ["GET", "HEAD"], (HttpContext http) => RenderPage(http, "Errors", RenderProblemList())).ExcludeFromDescription();
        routes.MapMethods("/problems/{code}", ["GET", "HEAD"], ShowProblemPage).ExcludeFromDescription();
    }

    private static IResult ShowProblemPage(string code, HttpContext http)
    {
        if (!Explanations.All.Errors.TryGetValue(code, out var explanation))
        {
            return GatewayProblems.RouteNotFound;
        }

        var title = WebUtility.HtmlEncode(ProblemTitles.Of(explanation.Status));
        return RenderPage(
            http,
            code,
            $"<p>{explanation.Status} {title}</p><p>{DocsLayout.RenderTextWithCodeSpans(explanation.Text)}</p>"
        );
    }

    private static string RenderProblemList()
    {
        var list = new StringBuilder("<dl>");
        foreach (var (code, explanation) in Explanations.All.Errors.OrderBy(it => it.Key, StringComparer.Ordinal))
        {
            list.Append("<dt><a href=\"/problems/")
                .Append(code)
                .Append("\">")
                .Append(code)
                .Append("</a> ")
                .Append(explanation.Status)
                .Append("</dt>");
            list.Append("<dd>").Append(DocsLayout.RenderTextWithCodeSpans(explanation.Text)).Append("</dd>");
        }

        return list.Append("</dl>").ToString();
    }

    private static IResult RenderPage(HttpContext http, string title, string body)
    {
        SecurityHeaders.WriteForDocsPage(http);
        return Results.Content(
            DocsLayout.RenderPage(
                title,
                $"<h1>{title}</h1>{body}",
                http.Request.Path.Value!,
                [DocsLayout.FirstMenuGroup]
            ),
            "text/html; charset=utf-8"
        );
    }
}
