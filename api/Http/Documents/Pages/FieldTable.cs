using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>Tables of the fields of requests and responses, with types and limits.</summary>
internal sealed class FieldTable(JsonElement document, ReferenceObjects objects)
{
    private static readonly (string Rule, string Says)[] limits =
    [
        ("minLength", "minimum length {0}"),
        ("maxLength", "maximum length {0}"),
        ("minimum", "from {0}"),
        ("maximum", "to {0}"),
        ("pattern", "{0}"),
    ];

    /// <summary>Resolves a reference; any other schema is returned unchanged.</summary>
    public JsonElement ResolveReference(JsonElement json) =>
        json.TryGetProperty("$ref", out var reference)
            ? reference.GetString()![2..].Split('/').Aggregate(document, (at, part) => at.GetProperty(part))
            : json;

    public static bool IsRequired(JsonElement parameter) =>
        parameter.TryGetProperty("required", out var required) && required.GetBoolean();

    public string RenderParameters(IEnumerable<JsonElement> parameters)
    {
        StringBuilder rows = new();
        foreach (var json in parameters)
        {
            AppendRow(
                rows,
                json.GetProperty("name").GetString()!,
                json.GetProperty("in").GetString()!,
                IsRequired(json),
                json.GetProperty("schema"),
                json
            );
        }

        return RenderTable(rows);
    }

    /// <summary>
    /// The fields of an object, with links to the objects within it; empty if the schema is not an object.
    /// </summary>
    public string RenderObjectFields(JsonElement schema)
    {
        var plain = ResolveNonNullSchema(schema);
        if (!plain.TryGetProperty("properties", out var properties))
        {
            return "";
        }

        var needed = plain.TryGetProperty("required", out var required)
            ? required.EnumerateArray().Select(it => it.GetString()).ToHashSet()
            : [];
        StringBuilder rows = new();
        foreach (var member in properties.EnumerateObject().OrderByDescending(it => needed.Contains(it.Name)))
        {
            AppendRow(rows, member.Name, place: null, needed.Contains(member.Name), member.Value, member.Value);
        }

        return RenderTable(rows);
    }

    private static string RenderTable(StringBuilder rows) => $"<table class=\"fields\">\n{rows}</table>\n";

    private void AppendRow(
        StringBuilder rows,
        string name,
        string? place,
        bool isNeeded,
        JsonElement schema,
        JsonElement described
    )
    {
        var text = DescriptionOf(described)
            ?? DescriptionOf(WithoutNull(schema))
            ?? DescriptionOf(ResolveNonNullSchema(schema))
            ?? "";
        rows.Append(
            CultureInfo.InvariantCulture,
            $"<tr><th scope=\"row\"><code>{WebUtility.HtmlEncode(name)}</code>{(isNeeded ? " <em>required</em>" : "")}</th><td>{(place is null ? "" : $"{place}, ")}{DescribeType(schema)}</td><td>{DocsLayout.RenderTextWithCodeSpans(text)}{DescribeLimits(schema)}</td></tr>\n"
        );
    }

    public static string? DescriptionOf(JsonElement element) =>
        element.TryGetProperty("description", out var description) ? description.GetString() : null;

    private string DescribeType(JsonElement schema)
    {
        if (ItemSchemaOf(schema) is { } items)
        {
            return $"list of {DescribeType(items)}";
        }

        var plain = ResolveNonNullSchema(schema);
        var basicType = plain.TryGetProperty("type", out var types) ? JoinTypeNames(types) : "anything";
        var type = objects.RenderLinkToObject(schema) ?? basicType;
        var format =
            plain.TryGetProperty("format", out var form) && form.GetString() is "date" or "date-time"
                ? $", {form}"
                : "";
        return $"{type}{(schema.TryGetProperty("oneOf", out _) ? " or null" : "")}{format}";
    }

    private static string JoinTypeNames(JsonElement types) =>
        types.ValueKind == JsonValueKind.Array
            ? string.Join(" or ", types.EnumerateArray().Select(it => it.GetString()).OrderBy(it => it == "null"))
            : types.GetString()!;

    private string DescribeLimits(JsonElement schema)
    {
        var plain = ResolveNonNullSchema(ItemSchemaOf(schema) ?? schema);
        var phrases = limits
            .Where(limit =>
                plain.TryGetProperty(limit.Rule, out var value) && !(limit.Rule == "minLength" && value.GetInt32() == 0)
            )
            .Select(limit =>
                limit.Rule == "pattern"
                    ? $"<code>{WebUtility.HtmlEncode(plain.GetProperty(limit.Rule).GetString())}</code>"
                    : string.Format(CultureInfo.InvariantCulture, limit.Says, plain.GetProperty(limit.Rule))
            )
            .ToList();
        if (ResolveNonNullSchema(schema).TryGetProperty("maxItems", out var mostItems))
        {
            phrases.Add($"up to {mostItems} items");
        }

        if (plain.TryGetProperty("enum", out var words))
        {
            var values = words.EnumerateArray().Select(it => $"<code>{WebUtility.HtmlEncode(it.ToString())}</code>");
            phrases.Add(string.Join(" ", values));
        }

        return phrases.Count == 0 ? "" : $"<small>{string.Join(", ", phrases)}</small>";
    }

    private JsonElement? ItemSchemaOf(JsonElement schema) =>
        ResolveNonNullSchema(schema).TryGetProperty("items", out var items) ? items : null;

    /// <summary>The schema without null, and without references.</summary>
    private JsonElement ResolveNonNullSchema(JsonElement schema) => ResolveReference(WithoutNull(schema));

    /// <summary>A field that may be null has its own description here, beside the reference to its type.</summary>
    private static JsonElement WithoutNull(JsonElement schema) =>
        schema.TryGetProperty("oneOf", out var alternatives) ? alternatives.EnumerateArray().Last() : schema;
}
