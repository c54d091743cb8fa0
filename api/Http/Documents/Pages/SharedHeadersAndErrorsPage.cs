using System.Globalization;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The page with the optional headers and the errors that operations share, and the links to it.</summary>
internal sealed class SharedHeadersAndErrorsPage(IReadOnlyList<Chapter> chapters, FieldTable fields)
{
    public const string Address = "/docs/common";
    public const string Title = "Common headers and errors";

    /// <summary>
    /// The meanings of each header. <c>If-None-Match</c>, for example, has one in reads and another in writes.
    /// </summary>
    private readonly ILookup<string, JsonElement> _headers = chapters
        .SelectMany(it => it.Entries)
        .SelectMany(it => it.Parameters.Where(IsOptionalHeader))
        .DistinctBy(it => it.GetRawText())
        .ToLookup(NameOf);

    public static bool IsOptionalHeader(JsonElement parameter) =>
        parameter.GetProperty("in").ValueEquals("header") && !FieldTable.IsRequired(parameter);

    public static string RenderLinkToErrorGroup(string requests) =>
        $"<a href=\"{Address}#{AnchorOf(requests)}\">{requests}</a>";

    public static string RenderLinkToProblem(string code) => $"<a href=\"/problems/{code}\">{code}</a>";

    public string RenderLinkToHeader(JsonElement header) =>
        $"<a href=\"{Address}#{AnchorOf(header)}\">{NameOf(header)}</a>";

    public string Render()
    {
        StringBuilder page = new($"<h1>{Title}</h1>\n");
        page.Append("<p class=\"lead\">Each operation links to those that apply to it.</p>\n");
        page.Append("<h2 id=\"headers\">Request headers</h2>\n");
        foreach (var header in _headers.SelectMany(it => it))
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"<div id=\"{AnchorOf(header)}\">{fields.RenderParameters([header])}</div>\n"
            );
        }

        foreach (var (requests, codes) in OperationErrors.SharedCodeGroups)
        {
            page.Append(CultureInfo.InvariantCulture, $"<h2 id=\"{AnchorOf(requests)}\">Errors of {requests}</h2>\n");
            page.Append("<dl>\n").AppendJoin('\n', codes.Select(RenderErrorExplanation)).Append("</dl>\n");
        }

        return page.ToString();
    }

    private static string RenderErrorExplanation(string code)
    {
        var error = Explanations.All.Errors[code];
        return $"<dt>{error.Status} {RenderLinkToProblem(code)}</dt><dd>{DocsLayout.RenderTextWithCodeSpans(error.Text)}</dd>";
    }

    private static string NameOf(JsonElement header) => header.GetProperty("name").GetString()!;

    private static string AnchorOf(string requests) => $"errors-of-{requests.Replace(' ', '-')}";

    private string AnchorOf(JsonElement header)
    {
        var name = NameOf(header);
        var earlierMeanings = _headers[name].TakeWhile(it => it.GetRawText() != header.GetRawText()).Count();
        return earlierMeanings == 0 ? name : $"{name}-{earlierMeanings + 1}";
    }
}
