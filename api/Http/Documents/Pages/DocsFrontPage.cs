using System.Globalization;
using System.Net;
using System.Text;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The front page: where each reader begins, the main jobs, and each operation in one line.</summary>
internal static class DocsFrontPage
{
    private const string Introduction = """
        <h1>Recovery network API</h1>
        <p class="lead">News, activities, networks and joint consultation responses of the user-run recovery centres.</p>
        <div class="cards">
        <a href="/docs/manual/api/quickstart"><b>Quickstart</b><span>Get a key, publish a joint update and correct it, with curl.</span></a>
        <a href="/docs/manual/partners/embed"><b>Partners</b><span>Show news and activities on a website or in a calendar, without a key.</span></a>
        <a href="/docs/manual"><b>Manual</b><span>Install and run the server, answer for privacy, or change the code.</span></a>
        </div>
        <p id="conventions">Public data needs no key. Other requests need <a href="/docs/manual/api/authentication">authentication</a>.
        All operations share the <a href="/docs/manual/api/conventions">conventions</a> for errors, retries, concurrent edits and pagination,
        and some <a href="/docs/common">headers and error codes</a>.
        Client generators read the <a href="/openapi/v1.json">OpenAPI document</a>.</p>
        """;

    /// <summary>The page with those operations that have every word of the filter.</summary>
    public static string Render(IReadOnlyList<Chapter> chapters, IReadOnlyList<MainJob> jobs, string filter)
    {
        var words = filter
            .Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Distinct()
            .ToArray();
        var found = chapters.Select(it => it.FilterByWords(words)).Where(it => it.Entries.Count > 0).ToArray();
        var total = chapters.Sum(it => it.Entries.Count);
        var count = words.Length == 0 ? $"All {total}" : $"{found.Sum(it => it.Entries.Count)} of {total}";
        StringBuilder page = new(Introduction);
        if (words.Length == 0)
        {
            AppendJobs(page, jobs, chapters);
        }

        page.Append(
            CultureInfo.InvariantCulture,
            $"""
            <h2 id="operations">{count} operations</h2>
            <form action="/docs#operations" role="search">
            <label for="q">Filter by method, path or words</label>
            <input type="search" id="q" name="q" value="{WebUtility.HtmlEncode(filter)}">
            <button>Filter</button>
            </form>
            """
        );
        if (words.Length > 0)
        {
            page.Append("<p><a href=\"/docs#operations\">Show all operations</a></p>\n");
        }

        foreach (var group in found.GroupBy(it => it.Group))
        {
            page.Append(CultureInfo.InvariantCulture, $"<h3 class=\"group\">{WebUtility.HtmlEncode(group.Key)}</h3>\n");
            foreach (var chapter in group)
            {
                AppendOperations(page, chapter);
            }
        }

        return page.ToString();
    }

    private static void AppendJobs(StringBuilder page, IReadOnlyList<MainJob> jobs, IReadOnlyList<Chapter> chapters)
    {
        page.Append("<h2 id=\"main-jobs\">The main jobs</h2>\n");
        foreach (var job in jobs)
        {
            var items =
                from operation in job.Operations
                from chapter in chapters
                from entry in chapter.Entries
                where entry.Name == operation.Name
                select RenderListItem(chapter, entry);
            page.Append(
                CultureInfo.InvariantCulture,
                $"""
                <h3>{WebUtility.HtmlEncode(job.Name)} (<a href="{job.WalkThrough}">walk-through</a>)</h3>
                <ul class="operations">{string.Concat(items)}</ul>
                """
            );
        }
    }

    private static string RenderListItem(Chapter chapter, Entry entry) =>
        $"<li><a href=\"{chapter.Address}#{entry.Name}\">{ReferencePage.RenderMethodAndPath(entry)}</a> <span>{DocsLayout.RenderInlineCode(entry.Summary)}</span></li>\n";

    private static void AppendOperations(StringBuilder page, Chapter chapter)
    {
        page.Append(
            CultureInfo.InvariantCulture,
            $"<h4><a href=\"{chapter.Address}\">{WebUtility.HtmlEncode(chapter.Name)}</a></h4>\n"
        );
        page.Append(
            CultureInfo.InvariantCulture,
            $"<p>{DocsLayout.RenderInlineCode(chapter.Says)}</p>\n<ul class=\"operations\">\n"
        );
        foreach (var entry in chapter.Entries)
        {
            page.Append(RenderListItem(chapter, entry));
        }

        page.Append("</ul>\n");
    }
}
