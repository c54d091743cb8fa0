using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using NetworkBackend.ApiClient;
using NetworkBackend.Tests.Gateway.Described;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>What a type of either client says about its JSON.</summary>
internal sealed record TypeShape(
    string Kind,
    bool MayBeNull,
    bool MayBeAbsent,
    string[] Values,
    TypeShape? Item,
    Dictionary<string, TypeShape> Fields
)
{
    public static TypeShape Of(Type declared, bool isNullable = false)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        var info = JsonSerializerOptions.Web.GetTypeInfo(type == typeof(DateOrTime) ? typeof(string) : type);
        var kind = info.Kind switch
        {
            JsonTypeInfoKind.Enumerable => "array",
            JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary => "object",
            _ when type == typeof(bool) => "boolean",
            _ when type.IsPrimitive => "integer",
            _ => "string",
        };
        return new(
            kind,
            MayBeNull: isNullable,
            MayBeAbsent: isNullable,
            Values: [],
            Item: kind == "array" ? Of(info.ElementType!) : null,
            info.Properties.Where(it => it is { Get: not null, IsExtensionData: false })
                .ToDictionary(it => it.Name, it => Of(it.PropertyType, it.IsGetNullable))
        );
    }

    /// <summary>Where it contradicts a schema. It may lack fields, except those that a request requires.</summary>
    public List<string> Differences(Description api, JsonElement described, bool isRequest, string path)
    {
        JsonElement[] choices = [.. List(described, "oneOf").DefaultIfEmpty(described).Select(api.Resolve)];
        var schema = choices.First(it => Texts(it, "type") is not ["null"]);
        var (values, required) = (Texts(schema, "enum"), Texts(schema, "required"));
        string[] kinds = [.. choices.SelectMany(it => Texts(it, "type").DefaultIfEmpty("string"))];
        if (!kinds.Contains(Kind) || (!isRequest && !MayBeNull && kinds.Contains("null")))
        {
            return [$"{path} is {string.Join(" or ", kinds)}"];
        }

        List<string> differences =
        [
            .. Item?.Differences(api, schema.GetProperty("items"), isRequest, $"{path}[]") ?? [],
        ];
        differences.AddRange(
            Values.Where(it => values.Length > 0 && !values.Contains(it)).Select(it => $"{path} is never {it}")
        );
        differences.AddRange(
            required
                .Where(it => isRequest && Fields.GetValueOrDefault(it)?.MayBeAbsent != false)
                .Select(it => $"{path}.{it} is required")
        );
        foreach (var (name, field) in Fields)
        {
            differences.AddRange(
                schema.GetProperty("properties").TryGetProperty(name, out var property) switch
                {
                    false => [$"{path}.{name} does not exist"],
                    true when !isRequest && !field.MayBeAbsent && !required.Contains(name) =>
                    [
                        $"{path}.{name} may be absent",
                    ],
                    true => field.Differences(api, property, isRequest, $"{path}.{name}"),
                }
            );
        }

        return differences;
    }

    private static string[] Texts(JsonElement schema, string keyword) =>
        [.. List(schema, keyword).Select(it => it.ToString())];

    private static JsonElement[] List(JsonElement schema, string keyword) =>
        schema.TryGetProperty(keyword, out var value) switch
        {
            false => [],
            true when value.ValueKind == JsonValueKind.Array => [.. value.EnumerateArray()],
            true => [value],
        };
}
