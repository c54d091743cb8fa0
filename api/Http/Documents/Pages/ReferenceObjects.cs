using System.Text.Json;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>The objects in responses and within request bodies. Each is printed once, in the chapter that uses it most.</summary>
internal sealed class ReferenceObjects
{
    private readonly JsonElement schemas;
    private readonly Dictionary<string, Chapter> homes;

    public ReferenceObjects(JsonElement document, IReadOnlyList<Chapter> chapters)
    {
        schemas = document.GetProperty("components").GetProperty("schemas");
        var uses =
            from chapter in chapters
            from entry in chapter.Entries
            from name in UsedBy(entry)
            group chapter by name;
        homes = uses.ToDictionary(it => it.Key, MostFrequent);
    }

    public static string AnchorOf(string name) => $"object-{name}";

    /// <summary>The objects that a chapter prints, by name.</summary>
    public IEnumerable<(string Name, JsonElement Schema)> In(Chapter chapter) =>
        homes
            .Keys.Where(name => homes[name] == chapter)
            .Order(StringComparer.Ordinal)
            .Select(name => (name, schemas.GetProperty(name)));

    /// <summary>A link to the object that a schema refers to; null for any other schema.</summary>
    public string? LinkTo(JsonElement schema) =>
        NameOf(schema) is { } name && homes.TryGetValue(name, out var home)
            ? $"<a href=\"{home.Address}#{AnchorOf(name)}\">{name}</a>"
            : null;

    private static Chapter MostFrequent(IEnumerable<Chapter> chapters) =>
        chapters.CountBy(it => it).MaxBy(it => it.Value).Key;

    private static string? NameOf(JsonElement schema)
    {
        if (schema.TryGetProperty("$ref", out var reference))
        {
            return reference.GetString()!.Split('/')[^1];
        }

        return schema.TryGetProperty("oneOf", out var choices) ? NameOf(choices.EnumerateArray().Last()) : null;
    }

    /// <summary>The request body itself does not count, because its operation prints its fields.</summary>
    private HashSet<string> UsedBy(Entry entry)
    {
        HashSet<string> names = [];
        if (Entry.SchemaOf(entry.Bodies) is { } body)
        {
            CollectWithin(Resolve(body), names);
        }

        if (Entry.SchemaOf(entry.SuccessContent) is { } response)
        {
            Collect(response, names);
        }

        return names;
    }

    private void Collect(JsonElement schema, HashSet<string> names)
    {
        var resolved = Resolve(schema);
        var name = resolved.TryGetProperty("properties", out _) ? NameOf(schema) : null;
        if (name is null || names.Add(name))
        {
            CollectWithin(resolved, names);
        }
    }

    private void CollectWithin(JsonElement schema, HashSet<string> names)
    {
        if (schema.TryGetProperty("items", out var items))
        {
            Collect(items, names);
        }

        if (schema.TryGetProperty("properties", out var properties))
        {
            foreach (var property in properties.EnumerateObject())
            {
                Collect(property.Value, names);
            }
        }
    }

    private JsonElement Resolve(JsonElement schema) => NameOf(schema) is { } name ? schemas.GetProperty(name) : schema;
}
