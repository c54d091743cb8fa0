using System.Text.Json;
using NetworkBackend.Tests.Gateway.Described;

namespace NetworkBackend.Tests.Gateway;

/// <summary>Whatever somebody may send has an end, and the description says where.</summary>
[Collection("gateway")]
public class BoundingWhatComesIn(RunningGateway gateway)
{
    [Fact]
    public void openapi_gives_a_size_limit_for_every_parameter_and_body_field() =>
        Assert.Empty(
            from operation in gateway.Description.Operations
            from given in Parameters(operation)
                .Select(it => (Name: it.GetProperty("name").GetString()!, Schema: it.GetProperty("schema")))
                .Concat(Bodies(operation))
            from endless in Endless(given.Schema, given.Name, [])
            select $"{operation}: {endless}"
        );

    /// <summary>A text of one character more than is described is refused, for each parameter of each list.</summary>
    [Fact]
    public async Task a_query_text_over_its_max_length_gets_400()
    {
        var asked = 0;
        foreach (
            var operation in gateway.Description.Operations.Where(it =>
                it.Method == "GET" && !it.Path.Contains('{', StringComparison.Ordinal)
            )
        )
        {
            foreach (
                var parameter in Parameters(operation)
                    .Where(json =>
                        json.GetProperty("in").GetString() == "query"
                        && json.GetProperty("schema").TryGetProperty("maxLength", out var _)
                    )
            )
            {
                var (name, maxLength) = (
                    parameter.GetProperty("name").GetString()!,
                    parameter.GetProperty("schema").GetProperty("maxLength").GetInt32()
                );
                var refused = await gateway.Operator.Get($"{operation.Path}?{name}={new string('a', maxLength + 1)}");
                Assert.True(refused.Status == 400, $"{operation} {name}: {refused.Status}");
                asked++;
            }
        }

        Assert.InRange(asked, 10, 1000);
    }

    private static JsonElement[] Parameters(DescribedOperation operation) =>
        operation.Operation.TryGetProperty("parameters", out var parameters) ? [.. parameters.EnumerateArray()] : [];

    private IEnumerable<(string Name, JsonElement Schema)> Bodies(DescribedOperation operation) =>
        operation.Operation.TryGetProperty("requestBody", out var body)
            ? gateway
                .Description.Resolve(body)
                .GetProperty("content")
                .EnumerateObject()
                .Select(it => ("body", it.Value.GetProperty("schema")))
            : [];

    /// <summary>Where a schema lets something be as long or as large as anybody likes.</summary>
    private IEnumerable<string> Endless(JsonElement given, string path, string[] within)
    {
        if (given.TryGetProperty("$ref", out var reference))
        {
            var name = reference.GetString()!;
            return within.Contains(name)
                ? [$"{path} contains itself"]
                : Endless(gateway.Description.Resolve(given), path, [.. within, name]);
        }

        var types =
            !given.TryGetProperty("type", out var type) ? []
            : type.ValueKind == JsonValueKind.Array ? type.EnumerateArray().Select(it => it.GetString()).ToArray()
            : [type.GetString()];
        return
        [
            .. types.Contains("string")
            && !Has(given, "maxLength", "enum", "format")
            && !(Has(given, "pattern") && IsClosed(given.GetProperty("pattern").GetString()!))
                ? [$"{path} is a text without an end"]
                : Array.Empty<string>(),
            .. types.Contains("integer") && !(Has(given, "minimum") && Has(given, "maximum")) && !Has(given, "format")
                ? [$"{path} is a number without a range"]
                : Array.Empty<string>(),
            .. types.Contains("array") && !Has(given, "maxItems")
                ? [$"{path} is a list without an end"]
                : Array.Empty<string>(),
            .. given.TryGetProperty("items", out var items) ? Endless(items, $"{path}[]", within) : [],
            .. given.TryGetProperty("properties", out var members)
                ? members.EnumerateObject().SelectMany(it => Endless(it.Value, $"{path}.{it.Name}", within))
                : [],
            .. given.TryGetProperty("oneOf", out var some)
                ? some.EnumerateArray().SelectMany(it => Endless(it, path, within))
                : [],
            .. given.TryGetProperty("additionalProperties", out var others) && others.ValueKind != JsonValueKind.False
                ? [$"{path} takes any member"]
                : Array.Empty<string>(),
        ];
    }

    private static bool Has(JsonElement schema, params string[] rules) =>
        rules.Any(it => schema.TryGetProperty(it, out var _));

    /// <summary>A pattern from end to end without anything that repeats for ever.</summary>
    private static bool IsClosed(string pattern) =>
        pattern.StartsWith('^')
        && pattern.EndsWith('$')
        && !pattern.Contains('*', StringComparison.Ordinal)
        && !pattern.Contains("+)", StringComparison.Ordinal)
        && !pattern.Contains("]+", StringComparison.Ordinal)
        && !pattern.Contains(",}", StringComparison.Ordinal);
}
