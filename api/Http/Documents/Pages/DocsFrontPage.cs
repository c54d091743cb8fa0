using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The front page: where each reader begins, and each operation in one line.</summary>
internal static class DocsFrontPage
{
    private const string Introduction =
        """
        <h1>Recovery network API</h1>
        <p class="lead">News, activities, networks and joint consultation responses of the user-run recovery centres.</p>
        <div class="cards">
        <a href="/docs/manual/api/quickstart"><b>Quickstart</b><span>Get a key, publish a joint update and correct it, with curl.</span></a>
        <a href="/docs/manual/partners/embed"><b>Partners</b><span>Show news and activities on a website or in a calendar, without a key.</span></a>
        <a href="/docs/manual"><b>Manual</b><span>Install and run the server, answer for privacy, or change the code.</span></a>
        </div>
        <p id="conventions">Public data needs no key. Other requests need <a href="/docs/manual/api/authentication">authentication</a>.
        All operations share the <a href="/docs/manual/api/conventions">conventions</a> for errors, retries, concurrent edits and pagination.</p>
        """;

    public static string Of(JsonElement document, IReadOnlyList<Chapter> chapters)
    {
        StringBuilder page = new(Introduction);
        page.Append(CultureInfo.InvariantCulture,
            $"\n<h2 id=\"operations\">All {chapters.Sum(it => it.Entries.Count)} operations</h2>\n<p>For client generators: <a href=\"/openapi/v1.json\">OpenAPI {document.GetProperty("openapi")}</a>.</p>\n");
        foreach (var group in chapters.GroupBy(it => it.Group))
        {
            page.Append(CultureInfo.InvariantCulture, $"<h3 class=\"group\">{WebUtility.HtmlEncode(group.Key)}</h3>\n");
            foreach (var chapter in group)
            {
                ListOperations(page, chapter);
            }
        }

        return page.ToString();
    }

    private static void ListOperations(StringBuilder page, Chapter chapter)
    {
        page.Append(CultureInfo.InvariantCulture, $"<h4><a href=\"{chapter.Address}\">{WebUtility.HtmlEncode(chapter.Name)}</a></h4>\n");
        page.Append(CultureInfo.InvariantCulture, $"<p>{Layout.Marked(chapter.Says)}</p>\n<ul class=\"operations\">\n");
        foreach (var entry in chapter.Entries)
        {
            page.Append(CultureInfo.InvariantCulture,
                $"<li><a href=\"{chapter.Address}#{entry.Name}\">{ReferencePage.Line(entry)}</a> <span>{Layout.Marked(entry.Summary)}</span></li>\n");
        }

        page.Append("</ul>\n");
    }
}
