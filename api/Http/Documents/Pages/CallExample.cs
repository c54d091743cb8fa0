using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>Shows one call of an operation, and the response to that call.</summary>
internal sealed class CallExample(FieldTable fields, Examples examples, ReferenceTexts texts)
{
    public string Render(Entry operation)
    {
        if (operation.IsWebhook)
        {
            return $"<h3>Example delivery</h3>\n{RenderCodeBlock("delivery", CurlCommand.FormatBody(ExampleBodyOf(operation.Bodies)!))}";
        }

        var call = RecordedOrSyntheticCall(operation);
        var content = Entry.MediaTypesOf(operation.Described.GetProperty("responses").GetProperty($"{call.Status}"));
        var response = (call.Response ?? ExampleBodyOf(content), content) switch
        {
            ({ } body, _) => RenderCodeBlock("response", CurlCommand.FormatBody(body)),
            (_, []) => "<p>The response has no body.</p>\n",
            _ =>
                $"<p>The response is a file: {DocsLayout.RenderTextWithCodeSpans(string.Join(", ", content.Select(it => $"`{it.Name}`")))}.</p>\n",
        };
        return $"<h3>Example request</h3>\n{RenderRequest(operation)}<h3>Response {call.Status}</h3>\n{response}";
    }

    /// <summary>The request of a step on the front page.</summary>
    public string RenderRequest(Entry operation, MainJobStep step)
    {
        var recorded = RecordedOrSyntheticCall(operation);
        var call = recorded with
        {
            Path = step.Path ?? recorded.Path,
            Body = step.Body is null ? recorded.Body : JsonNode.Parse(step.Body),
            WithKey = step.NeedsKey || (step.Path is null && recorded.WithKey),
        };
        return RenderCodeBlock("request", CurlCommand.Build(operation, call, step));
    }

    private string RenderRequest(Entry operation)
    {
        var command = CurlCommand.Build(
            operation,
            RecordedOrSyntheticCall(operation),
            texts.FindMainJobStep(operation.Name)
        );
        return RenderCodeBlock("request", command);
    }

    private RecordedCall RecordedOrSyntheticCall(Entry operation) =>
        examples.RecordedCallFor(operation.Name) ?? BuildCallFromSchema(operation);

    /// <summary>A call for what cannot be recorded, such as a stream, which never ends.</summary>
    private RecordedCall BuildCallFromSchema(Entry operation)
    {
        var path = operation.Path;
        QueryString query = new();
        foreach (var parameter in operation.Parameters.Where(FieldTable.IsRequired))
        {
            var name = parameter.GetProperty("name").GetString()!;
            switch (parameter.GetProperty("in").GetString())
            {
                case "path":
                    path = path.Replace(
                        $"{{{name}}}",
                        Uri.EscapeDataString(ExampleValueOf(parameter)),
                        StringComparison.Ordinal
                    );
                    break;
                case "query":
                    query = query.Add(name, ExampleValueOf(parameter));
                    break;
            }
        }

        var status = operation.Described.GetProperty("responses").EnumerateObject().First().Name;
        return new(
            $"{path}{query}",
            int.Parse(status, CultureInfo.InvariantCulture),
            ExampleBodyOf(operation.Bodies),
            Response: null
        );
    }

    private static string ExampleValueOf(JsonElement parameter)
    {
        if (parameter.TryGetProperty("example", out var example))
        {
            return example.ToString();
        }

        // Only the kind of a feed has neither an example nor a list of values.
        return parameter.GetProperty("schema").TryGetProperty("enum", out var values)
            ? values[0].ToString()
            : "centres";
    }

    private JsonNode? ExampleBodyOf(IReadOnlyList<JsonProperty> content)
    {
        if (content is not [{ Value: var media }, ..])
        {
            return null;
        }

        if (media.TryGetProperty("example", out var example))
        {
            return example.Deserialize<JsonNode>();
        }

        return
            media.TryGetProperty("schema", out var schema)
            && fields.ResolveReference(schema).TryGetProperty("examples", out var list)
            ? list[0].Deserialize<JsonNode>()
            : null;
    }

    /// <summary>A long block scrolls, so the keyboard has to reach it.</summary>
    private static string RenderCodeBlock(string kind, string text) =>
        $"<pre class=\"{kind}\" tabindex=\"0\"><code>{WebUtility.HtmlEncode(text)}</code></pre>\n";
}
