using System.Text.Json.Nodes;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>A field that programs can both read and write at one path, by the OpenAPI document of a release.</summary>
internal sealed record ReleasedField(string Operation, string Method, string Name, JsonNode Schema)
{
    public static IEnumerable<ReleasedField> All(string method) =>
        Directory
            .GetFiles(Path.Combine(Repository.Root, "tests", "Releases"), "openapi.json", SearchOption.AllDirectories)
            .OrderByDescending(file => Version.Parse(Directory.GetParent(file)!.Name))
            .SelectMany(file => In(JsonNode.Parse(File.ReadAllBytes(file))!, method))
            .DistinctBy(it => (it.Operation, it.Name));

    public override string ToString() => $"{Operation}.{Name}";

    private static IEnumerable<ReleasedField> In(JsonNode document, string method) =>
        from path in document["paths"]!.AsObject()
        let write = path.Value![method.ToLowerInvariant()]
        let read = FieldsOf(path.Value!["get"]?["responses"]?["200"])
        from field in FieldsOf(write?["requestBody"])
        where read.ContainsKey(field.Key)
        select new ReleasedField($"{write!["operationId"]}", method, field.Key, Resolve(field.Value!));

    private static JsonObject FieldsOf(JsonNode? message)
    {
        var schema = message?["content"]?.AsObject().First().Value!["schema"];
        return schema is not null && Resolve(schema)["properties"] is JsonObject fields ? fields : [];
    }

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
