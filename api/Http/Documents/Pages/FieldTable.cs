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
    public JsonElement Resolve(JsonElement json) =>
        json.TryGetProperty("$ref", out var reference)
            ? reference.GetString()![2..].Split('/').Aggregate(document, (at, part) => at.GetProperty(part))
            : json;

    public static bool IsRequired(JsonElement parameter) =>
        parameter.TryGetProperty("required", out var required) && required.GetBoolean();

    public string OfParameters(IEnumerable<JsonElement> parameters)
    {
        StringBuilder rows = new();
        foreach (var json in parameters)
        {
            Row(
                rows,
                json.GetProperty("name").GetString()!,
                json.GetProperty("in").GetString()!,
                IsRequired(json),
                json.GetProperty("schema"),
                json
            );
        }

        return Table(rows);
    }

    /// <summary>The fields of an object, with links to the objects within it; empty if the schema is not an object.</summary>
    public string OfSchema(JsonElement schema)
    {
        var plain = Plain(schema);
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
            Row(rows, member.Name, place: null, needed.Contains(member.Name), member.Value, member.Value);
        }

        return Table(rows);
    }

    private static string Table(StringBuilder rows) => $"<table class=\"fields\">\n{rows}</table>\n";

    private void Row(
        StringBuilder rows,
        string name,
        string? place,
        bool isNeeded,
        JsonElement schema,
        JsonElement described
    )
    {
        var text = DescriptionOf(described) ?? DescriptionOf(Plain(schema)) ?? "";
        rows.Append(
            CultureInfo.InvariantCulture,
            $"<tr><th scope=\"row\"><code>{WebUtility.HtmlEncode(name)}</code>{(isNeeded ? " <em>required</em>" : "")}</th><td>{(place is null ? "" : $"{place}, ")}{TypeOf(schema)}</td><td>{Layout.Marked(text)}{Limits(schema)}</td></tr>\n"
        );
    }

    public static string? DescriptionOf(JsonElement element) =>
        element.TryGetProperty("description", out var description) ? description.GetString() : null;

    private string TypeOf(JsonElement schema)
    {
        if (ItemsOf(schema) is { } items)
        {
            return $"list of {TypeOf(items)}";
        }

        var plain = Plain(schema);
        var basicType = plain.TryGetProperty("type", out var types) ? TypeNames(types) : "anything";
        var type = objects.LinkTo(schema) ?? basicType;
        var format =
            plain.TryGetProperty("format", out var form) && form.GetString() is "date" or "date-time"
                ? $", {form}"
                : "";
        return $"{type}{(schema.TryGetProperty("oneOf", out _) ? " or null" : "")}{format}";
    }

    private static string TypeNames(JsonElement types) =>
        types.ValueKind == JsonValueKind.Array
            ? string.Join(" or ", types.EnumerateArray().Select(it => it.GetString()).OrderBy(it => it == "null"))
            : types.GetString()!;

    private string Limits(JsonElement schema)
    {
        var plain = Plain(ItemsOf(schema) ?? schema);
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
        if (Plain(schema).TryGetProperty("maxItems", out var mostItems))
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

    private JsonElement? ItemsOf(JsonElement schema) =>
        Plain(schema).TryGetProperty("items", out var items) ? items : null;

    /// <summary>The schema without null, and without references.</summary>
    private JsonElement Plain(JsonElement schema) =>
        schema.TryGetProperty("oneOf", out var one) ? Resolve(one.EnumerateArray().Last()) : Resolve(schema);
}
