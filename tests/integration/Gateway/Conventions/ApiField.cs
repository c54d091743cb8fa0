using System.Text.Json.Nodes;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>A field that a program can send to an operation, by an OpenAPI document.</summary>
internal sealed record ApiField(string Operation, string Method, string Name, JsonNode Schema)
{
    /// <summary>False for a field that only the request that creates the resource has.</summary>
    public bool IsInRequest { get; init; } = true;

    /// <summary>The fields that programs can both read and write at one path, in the last release.</summary>
    public static IEnumerable<ApiField> ListReleased(string method)
    {
        var releases = Path.Combine(Repository.Root, "tests", "Releases");
        var descriptions = Directory.GetFiles(releases, "openapi.json", SearchOption.AllDirectories);
        var last = descriptions.MaxBy(file => Version.Parse(Directory.GetParent(file)!.Name))!;
        return In(JsonNode.Parse(File.ReadAllBytes(last))!, method).DistinctBy(it => (it.Operation, it.Name));
    }

    /// <summary>
    /// For each <c>PATCH</c>: the fields that it shares with the response, and those of a new resource.
    /// </summary>
    public static IEnumerable<ApiField> ListForPatches(JsonNode document) =>
        In(document, "PATCH").Concat(ListPatches(document).SelectMany(ListFieldsOfCreation));

    /// <summary>
    /// The fields within objects that a new resource takes and its patch lacks. Nothing refuses these.
    /// </summary>
    public static IEnumerable<string> ListNestedFieldsMissingInPatches(JsonNode document) =>
        from patch in ListPatches(document)
        from field in ListFieldsOfCreation(patch)
        where field.IsInRequest
        let patched = PropertiesOf(FieldsOf(patch["requestBody"])[field.Name]!)
        from nested in PropertiesOf(field.Schema)
        where !patched.ContainsKey(nested.Key) && !IsComputed(nested.Value!)
        select $"{field}.{nested.Key}";

    public override string ToString() => $"{Operation}.{Name}";

    private static IEnumerable<ApiField> In(JsonNode document, string method) =>
        from path in document["paths"]!.AsObject()
        let write = path.Value![method.ToLowerInvariant()]
        let read = FieldsOf(path.Value!["get"]?["responses"]?["200"])
        from field in FieldsOf(write?["requestBody"])
        where read.ContainsKey(field.Key)
        select new ApiField($"{write!["operationId"]}", method, field.Key, Resolve(field.Value!));

    private static IEnumerable<JsonNode> ListPatches(JsonNode document) =>
        document["paths"]!.AsObject().Select(it => it.Value!["patch"]).OfType<JsonNode>();

    /// <summary>
    /// A resource is created by each <c>POST</c> that returns it with 201, or by the <c>PUT</c> at its path.
    /// </summary>
    private static IEnumerable<ApiField> ListFieldsOfCreation(JsonNode patch)
    {
        var resource = ReferenceOf(patch["responses"]!["200"]);
        var posts = patch.Root["paths"]!.AsObject().Select(it => it.Value!["post"]).OfType<JsonNode>();
        var creations = posts.Where(it => ReferenceOf(it["responses"]!["201"]) == resource).ToList();
        if (creations.Count == 0)
        {
            creations.Add(patch.Parent!["put"] ?? throw new KeyNotFoundException($"nothing creates {resource}"));
        }

        var patched = FieldsOf(patch["requestBody"]);
        return from creation in creations
            from field in FieldsOf(creation["requestBody"]).Concat(ListParametersOfUpload(creation))
            where !IsComputed(field.Value!)
            select new ApiField($"{patch["operationId"]}", "PATCH", field.Key, Resolve(field.Value!))
            {
                IsInRequest = patched.ContainsKey(field.Key),
            };
    }

    /// <summary>An upload has its fields in the query.</summary>
    private static IEnumerable<KeyValuePair<string, JsonNode?>> ListParametersOfUpload(JsonNode operation) =>
        from parameter in operation["parameters"]?.AsArray() ?? []
        where $"{parameter!["in"]}" == "query" && FieldsOf(operation["requestBody"]).Count == 0
        select KeyValuePair.Create($"{parameter!["name"]}", parameter["schema"]);

    /// <summary>A <c>PUT</c> lists some computed fields, so that a response can be sent back.</summary>
    private static bool IsComputed(JsonNode schema) =>
        schema.ToJsonString().Contains("\"description\":\"Ignored", StringComparison.Ordinal);

    private static string? ReferenceOf(JsonNode? response) => (string?)SchemaOf(response)?["$ref"];

    private static JsonNode? SchemaOf(JsonNode? message) => message?["content"]?.AsObject().First().Value!["schema"];

    private static JsonObject FieldsOf(JsonNode? message) =>
        SchemaOf(message) is { } schema ? PropertiesOf(schema) : [];

    private static JsonObject PropertiesOf(JsonNode schema) => Resolve(schema)["properties"] as JsonObject ?? [];

    private static JsonNode Resolve(JsonNode schema)
    {
        if (schema["oneOf"] is JsonArray alternatives)
        {
            return Resolve(alternatives.First(it => $"{it!["type"]}" != "null")!);
        }

        var name = ((string?)schema["$ref"])?.Split('/')[^1];
        return name is null ? schema : schema.Root["components"]!["schemas"]![name]!;
    }
}
