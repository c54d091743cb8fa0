using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using Markdig;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The reference page of one chapter.</summary>
internal sealed class ReferencePage(
    FieldTable fields,
    ReferenceObjects objects,
    SharedHeadersAndErrorsPage common,
    CallExample examples
)
{
    private const string AboutExamples = """
        <p>In the examples, <code>$api</code> is the server's address, <code>$key</code> your API key, <code>$other_key</code> the
        key of an invited centre, and <code>$etag</code> the <code>ETag</code> of your last read. Replace the ids with your own. Long lists in responses are shortened.</p>
        """;

    private static readonly MarkdownPipeline markdown = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .DisableHtml()
        .Build();

    /// <param name="parts">The pages that are split off this one.</param>
    public string Render(Chapter chapter, IReadOnlyList<Chapter> parts)
    {
        StringBuilder page = new();
        page.Append(
            CultureInfo.InvariantCulture,
            $"<h1>{WebUtility.HtmlEncode(chapter.Name)}</h1>\n<p class=\"lead\">{DocsLayout.RenderTextWithCodeSpans(chapter.Says)}</p>\n<ul class=\"operations\">\n"
        );
        foreach (var entry in chapter.Entries)
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"<li><a href=\"#{entry.Name}\">{RenderMethodAndPath(entry)}</a> <span>{DocsLayout.RenderTextWithCodeSpans(entry.Summary)}</span></li>\n"
            );
        }

        page.Append("</ul>\n");
        if (parts.Count > 0)
        {
            var links = parts.Select(it => $"<a href=\"{it.Address}\">{WebUtility.HtmlEncode(it.Name)}</a>");
            page.Append("<p>These subjects have their own pages: ").AppendJoin(", ", links).Append(".</p>\n");
        }

        page.Append(AboutExamples);
        foreach (var entry in chapter.Entries)
        {
            WriteOperation(page, entry);
        }

        WriteObjectSchemas(page, chapter);
        foreach (var part in parts)
        {
            WriteIndexOfPart(page, part);
        }

        return page.ToString();
    }

    /// <summary>Method and path, with line breaks allowed after each segment.</summary>
    public static string RenderMethodAndPath(Entry entry) =>
        $"<span class=\"method {entry.Method.ToLowerInvariant()}\">{(entry.IsWebhook ? "webhook" : entry.Method)}</span> <code>{WebUtility.HtmlEncode(entry.Path).Replace("/", "/<wbr>", StringComparison.Ordinal)}</code>";

    /// <summary>
    /// Keeps the anchors that the chapter had as one page, so that old links lead on. A server cannot redirect them,
    /// because browsers do not send the anchor.
    /// </summary>
    private void WriteIndexOfPart(StringBuilder page, Chapter part)
    {
        page.Append(
            CultureInfo.InvariantCulture,
            $"<h2><a href=\"{part.Address}\">{WebUtility.HtmlEncode(part.Name)}</a></h2>\n<ul class=\"operations\">\n"
        );
        foreach (var entry in part.Entries)
        {
            WriteItem(entry.Name, RenderMethodAndPath(entry), DocsLayout.RenderTextWithCodeSpans(entry.Summary));
        }

        foreach (var (name, _) in objects.ObjectsPrintedIn(part))
        {
            WriteItem(ReferenceObjects.AnchorOf(name), $"<code>{name}</code>", "The fields of this object.");
        }

        page.Append("</ul>\n");

        void WriteItem(string anchor, string label, string summary) =>
            page.Append(
                CultureInfo.InvariantCulture,
                $"<li id=\"{anchor}\"><a href=\"{part.Address}#{anchor}\">{label}</a> <span>{summary}</span></li>\n"
            );
    }

    private void WriteOperation(StringBuilder page, Entry operation)
    {
        var description = operation.Description.Split("\n\n", 2);
        page.Append(CultureInfo.InvariantCulture, $"<section id=\"{operation.Name}\">\n");
        page.Append(
            CultureInfo.InvariantCulture,
            $"<h2><a href=\"#{operation.Name}\">{RenderMethodAndPath(operation)}</a></h2>\n"
        );
        page.Append(
            CultureInfo.InvariantCulture,
            $"<div>\n<p><b>{DocsLayout.RenderTextWithCodeSpans(operation.Summary)}</b> {DocsLayout.RenderTextWithCodeSpans(description[0])}</p>\n"
        );
        WriteRequestBodyAndParameters(page, operation);
        page.Append("</div>\n<div class=\"example\">\n").Append(examples.Render(operation)).Append("</div>\n<div>\n");
        if (description is [_, var rules])
        {
            page.Append("<h3>Rules</h3>\n<div class=\"rules\">")
                .Append(Markdown.ToHtml(rules, markdown))
                .Append("</div>\n");
        }

        WriteSuccessResponses(page, operation);
        WriteErrorCodes(page, operation);
        page.Append("</div>\n</section>\n");
    }

    private void WriteRequestBodyAndParameters(StringBuilder page, Entry operation)
    {
        if (operation.Bodies.Count > 0)
        {
            page.Append("<h3>Body</h3>\n").Append(RenderMediaTypes(operation.Bodies));
        }

        if (Entry.SchemaOfFirstMediaType(operation.Bodies) is { } body)
        {
            page.Append(fields.RenderObjectFields(body));
        }

        var isCommon = operation.Parameters.ToLookup(SharedHeadersAndErrorsPage.IsOptionalHeader);
        if (isCommon.Contains(false))
        {
            page.Append("<h3>Parameters</h3>\n").Append(fields.RenderParameters(isCommon[false]));
        }

        if (isCommon.Contains(true))
        {
            page.Append("<p>Headers: ")
                .AppendJoin(", ", isCommon[true].Select(common.RenderLinkToHeader))
                .Append(".</p>\n");
        }
    }

    /// <summary>The body, and each status that is no problem document.</summary>
    private void WriteSuccessResponses(StringBuilder page, Entry operation)
    {
        if (
            Entry.SchemaOfFirstMediaType(operation.SuccessContent) is { } schema
            && objects.RenderLinkToObject(schema) is { } link
        )
        {
            page.Append(CultureInfo.InvariantCulture, $"<p>Returns {link}.</p>\n");
        }

        var statuses =
            from status in operation.Described.GetProperty("responses").EnumerateObject()
            let response = fields.ResolveReference(status.Value)
            where !IsProblemResponse(status.Name, response)
            select $"<p><b>{status.Name}</b> {DocsLayout.RenderTextWithCodeSpans(FieldTable.DescriptionOf(response)!)}</p>\n";
        page.Append(
            DocsLayout.RenderCollapsible(
                "Statuses",
                string.Concat(statuses) + RenderMediaTypes(operation.SuccessContent)
            )
        );
    }

    /// <summary>The operation's own codes by status, and links to the groups of codes that it shares.</summary>
    private void WriteErrorCodes(StringBuilder page, Entry operation)
    {
        var problems = ErrorStatusesAndCodesOf(operation).ToArray();
        var codes = problems.Select(it => it.Code).ToHashSet();
        var shared = OperationErrors.SharedCodeGroups.Where(it => codes.IsSupersetOf(it.Codes)).ToArray();
        var own = problems.ExceptBy(shared.SelectMany(it => it.Codes), it => it.Code);
        StringBuilder errors = new();
        foreach (
            var status in own.GroupBy(it => it.Status, it => SharedHeadersAndErrorsPage.RenderLinkToProblem(it.Code))
        )
        {
            errors.Append(CultureInfo.InvariantCulture, $"<p><b>{status.Key}</b> {string.Join(", ", status)}</p>\n");
        }

        if (shared.Length > 0)
        {
            var links = shared.Select(it => SharedHeadersAndErrorsPage.RenderLinkToErrorGroup(it.Requests));
            errors.Append("<p>Common errors: ").AppendJoin(", ", links).Append(".</p>\n");
        }

        page.Append(DocsLayout.RenderCollapsible("Errors", errors.ToString()));
    }

    private void WriteObjectSchemas(StringBuilder page, Chapter chapter)
    {
        var printed = objects.ObjectsPrintedIn(chapter).ToArray();
        if (printed.Length > 0)
        {
            page.Append("<h2 id=\"objects\">Objects</h2>\n");
        }

        foreach (var (name, schema) in printed)
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"""
                <div class="object"><h3 id="{ReferenceObjects.AnchorOf(name)}">{name}</h3>
                <p>{DocsLayout.RenderTextWithCodeSpans(FieldTable.DescriptionOf(schema) ?? "")}</p>
                {fields.RenderObjectFields(schema)}</div>

                """
            );
        }
    }

    private IEnumerable<(string Status, string Code)> ErrorStatusesAndCodesOf(Entry operation) =>
        from status in operation.Described.GetProperty("responses").EnumerateObject()
        let response = fields.ResolveReference(status.Value)
        where IsProblemResponse(status.Name, response)
        let content = response.GetProperty("content").GetProperty("application/problem+json")
        from code in content.GetProperty("examples").EnumerateObject()
        select (status.Name, code.Name);

    private static bool IsProblemResponse(string status, JsonElement response) =>
        status[0] is '4' or '5' && Entry.MediaTypesOf(response).Count > 0;

    /// <summary>Plain JSON goes without saying.</summary>
    private static string RenderMediaTypes(IReadOnlyList<JsonProperty> content)
    {
        var types = string.Join(", ", content.Select(it => $"`{it.Name}`"));
        return content is [] or [{ Name: "application/json" }]
            ? ""
            : $"<p>{DocsLayout.RenderTextWithCodeSpans(types)}</p>\n";
    }
}
