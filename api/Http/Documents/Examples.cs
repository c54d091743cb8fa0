using System.Collections.ObjectModel;
using System.Text.Json;
using System.Text.Json.Nodes;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>Examples for the OpenAPI document that are no request or response of a single operation.</summary>
internal interface IExamples
{
    /// <summary>Bodies by record.</summary>
    IReadOnlyDictionary<Type, string> ExampleBodiesByType => ReadOnlyDictionary<Type, string>.Empty;

    /// <summary>The event stream that an operation returns; null if the concept has none.</summary>
    string? StreamExampleFor(Operation operation, Examples examples) => null;
}

/// <summary>
/// All examples for the OpenAPI document. Those of requests and responses are in <c>examples.json</c>, which a test
/// writes while it carries out every operation (<c>tests/integration/Gateway/Walking/TheExamples.cs</c>).
/// </summary>
internal sealed class Examples(IEnumerable<IExamples> concepts)
{
    private const string Problem = """
        {
          "type": "/problems/body.invalid",
          "title": "The request is malformed",
          "status": 400,
          "detail": "The body does not match the schema; see `errors`.",
          "instance": "/v1/updates",
          "code": "body.invalid",
          "traceId": "4bf92f3577b34da6a3ce929d0e0e4736",
          "errors": { "$.texts[0].title": ["must not be blank"] }
        }
        """;

    private readonly IExamples[] _concepts = [.. concepts];

    private readonly Dictionary<Type, string> _schemas = concepts
        .SelectMany(it => it.ExampleBodiesByType)
        .Append(KeyValuePair.Create(typeof(ProblemBody), Problem))
        .ToDictionary();

    private readonly JsonElement _recorded = LoadRecordedExamples();

    /// <summary>An example of the body that an operation takes.</summary>
    public JsonNode? RequestExampleFor(string operation) => FindRecordedExample("requests", operation);

    /// <summary>An example of a response. A list has one element.</summary>
    public JsonNode? ResponseExampleFor(Type response)
    {
        if (_schemas.TryGetValue(response, out var example))
        {
            return JsonNode.Parse(example);
        }

        var isList = response.IsGenericType && response.GetGenericTypeDefinition() == typeof(ListResponse<>);
        if (!isList)
        {
            return FindRecordedExample("responses", response.Name);
        }

        return ResponseExampleFor(response.GetGenericArguments()[0]) is { } element
            ? new JsonObject { ["items"] = new JsonArray(element), ["next"] = null }
            : null;
    }

    /// <summary>One request with its own response; null if none is recorded.</summary>
    public RecordedCall? RecordedCallFor(string operation) =>
        FindRecordedExample("calls", operation)?.Deserialize<RecordedCall>(JsonSerializerOptions.Web);

    /// <summary>An example of an event stream.</summary>
    public string? StreamExampleFor(Operation operation) =>
        _concepts.Select(it => it.StreamExampleFor(operation, this)).FirstOrDefault(it => it is not null);

    private JsonNode? FindRecordedExample(string part, string name) =>
        _recorded.GetProperty(part).TryGetProperty(name, out var example) ? JsonNode.Parse(example.GetRawText()) : null;

    private static JsonElement LoadRecordedExamples()
    {
        using var stream = typeof(Examples).Assembly.GetManifestResourceStream("examples.json")!;
        return JsonSerializer.Deserialize<JsonElement>(stream);
    }
}
