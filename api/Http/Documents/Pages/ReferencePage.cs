using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using Markdig;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The reference page for the operations of one tag.</summary>
internal sealed class ReferencePage(JsonElement document, Examples examples)
{
    private const string AboutExamples = """
        <p>In the examples, <code>$api</code> is the server's address, <code>$key</code> your API key, and <code>$etag</code> the
        <code>ETag</code> of your last read. Replace the ids with your own. Long lists in responses are shortened.</p>
        """;

    private static readonly MarkdownPipeline markdown = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .DisableHtml()
        .Build();
    private readonly FieldTable members = new(document);

    public string Of(Chapter chapter)
    {
        StringBuilder page = new();
        page.Append(
            CultureInfo.InvariantCulture,
            $"<h1>{WebUtility.HtmlEncode(chapter.Name)}</h1>\n<p class=\"lead\">{Layout.Marked(chapter.Says)}</p>\n<ul class=\"operations\">\n"
        );
        foreach (var entry in chapter.Entries)
        {
            page.Append(
                CultureInfo.InvariantCulture,
                $"<li><a href=\"#{entry.Name}\">{Line(entry)}</a> <span>{Layout.Marked(entry.Summary)}</span></li>\n"
            );
        }

        page.Append("</ul>\n").Append(AboutExamples);
        foreach (var entry in chapter.Entries)
        {
            Write(page, entry);
        }

        return page.ToString();
    }

    /// <summary>Method and path, with line breaks allowed after each segment.</summary>
    public static string Line(Entry entry) =>
        $"<span class=\"method {entry.Method.ToLowerInvariant()}\">{(entry.IsWebhook ? "webhook" : entry.Method)}</span> <code>{WebUtility.HtmlEncode(entry.Path).Replace("/", "/<wbr>", StringComparison.Ordinal)}</code>";

    private void Write(StringBuilder page, Entry operation)
    {
        var description = operation.Description.Split("\n\n", 2);
        page.Append(CultureInfo.InvariantCulture, $"<section id=\"{operation.Name}\">\n");
        page.Append(CultureInfo.InvariantCulture, $"<h2><a href=\"#{operation.Name}\">{Line(operation)}</a></h2>\n");
        page.Append(
            CultureInfo.InvariantCulture,
            $"<div>\n<p><b>{Layout.Marked(operation.Summary)}</b> {Layout.Marked(description[0])}</p>\n"
        );
        if (operation.Described.TryGetProperty("deprecated", out var deprecated) && deprecated.GetBoolean())
        {
            page.Append("<p class=\"deprecated\">Deprecated.</p>\n");
        }

        WriteRequest(page, operation);
        page.Append("</div>\n<div class=\"example\">\n")
            .Append(new CallExample(members, examples).Of(operation))
            .Append("</div>\n<div>\n");
        if (description is [_, var rules])
        {
            page.Append("<h3>Rules</h3>\n<div class=\"rules\">")
                .Append(Markdown.ToHtml(rules, markdown))
                .Append("</div>\n");
        }

        var responses = operation.Described.GetProperty("responses");
        page.Append(Layout.Folded("Statuses and fields of the response", Successes(responses)));
        Problems(page, responses);
        page.Append("</div>\n</section>\n");
    }

    /// <summary>The body's fields come first. Optional headers are nearly the same everywhere, so they are folded.</summary>
    private void WriteRequest(StringBuilder page, Entry operation)
    {
        if (operation.Bodies.Count > 0)
        {
            page.Append("<h3>Body</h3>\n").Append(FieldsOf(operation.Bodies));
        }

        var isFolded = operation.Parameters.ToLookup(it =>
            it.GetProperty("in").ValueEquals("header") && !FieldTable.IsRequired(it)
        );
        if (isFolded.Contains(false))
        {
            page.Append("<h3>Parameters</h3>\n").Append(members.OfParameters(isFolded[false]));
        }

        if (isFolded.Contains(true))
        {
            page.Append(Layout.Folded("Other headers", members.OfParameters(isFolded[true])));
        }
    }

    /// <summary>Each status that is no problem document, and then the fields, which they share.</summary>
    private string Successes(JsonElement responses)
    {
        StringBuilder statuses = new();
        string? fields = null;
        foreach (var status in responses.EnumerateObject())
        {
            var response = members.Resolve(status.Value);
            var content = Entry.ContentOf(response);
            if (status.Name[0] is '4' or '5' && content.Count > 0)
            {
                continue;
            }

            var meaning = Layout.Marked(response.GetProperty("description").GetString()!);
            statuses.Append(CultureInfo.InvariantCulture, $"<p><b>{status.Name}</b> {meaning}</p>\n");
            fields ??= content.Count > 0 ? FieldsOf(content) : null;
        }

        return statuses.Append(fields).ToString();
    }

    /// <summary>All media types of a body have the fields of the first. Plain JSON goes without saying.</summary>
    private string FieldsOf(IReadOnlyList<JsonProperty> content)
    {
        var table = content[0].Value.TryGetProperty("schema", out var schema) ? members.OfSchema(schema) : "";
        var types = string.Join(", ", content.Select(it => $"`{it.Name}`"));
        return content is [{ Name: "application/json" }] ? table : $"<p>{Layout.Marked(types)}</p>\n{table}";
    }

    private void Problems(StringBuilder page, JsonElement responses)
    {
        var codes = responses
            .EnumerateObject()
            .Where(it => it.Name[0] is '4' or '5')
            .Select(it => (it.Name, Response: members.Resolve(it.Value)))
            .Where(it => it.Response.TryGetProperty("content", out _))
            .SelectMany(status =>
                status
                    .Response.GetProperty("content")
                    .GetProperty("application/problem+json")
                    .GetProperty("examples")
                    .EnumerateObject()
                    .Select(code => (Status: status.Name, Code: code.Name))
            )
            .ToArray();
        if (codes.Length == 0)
        {
            return;
        }

        page.Append(CultureInfo.InvariantCulture, $"<details><summary>{codes.Length} error codes</summary>\n<dl>\n");
        foreach (var (status, code) in codes)
        {
            var known = document
                .GetProperty("components")
                .GetProperty("examples")
                .GetProperty(code)
                .GetProperty("summary")
                .GetString()!;
            page.Append(
                CultureInfo.InvariantCulture,
                $"<dt>{status} <a href=\"/problems/{code}\">{code}</a></dt><dd>{Layout.Marked(known)}</dd>\n"
            );
        }

        page.Append("</dl></details>\n");
    }
}
