using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>
/// One of each resource, from resources.txt. fields.json has their paths, other values for their fields, and the
/// outcomes of the changes that released servers did not simply store.
/// </summary>
internal sealed class SampleResources
{
    private static readonly string folder = Path.Combine(Repository.Root, "tests/integration/Gateway/Conventions");
    private readonly JsonNode _table = JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "fields.json")))!;
    private readonly Dictionary<string, string> _names = [];

    public static IEnumerable<string> Script => File.ReadLines(Path.Combine(folder, "resources.txt")).Skip(1);

    /// <param name="client">The operator.</param>
    /// <param name="receiver">The URL of a server of the test, for the source and the webhook.</param>
    public static async Task<SampleResources> Create(Client client, string receiver)
    {
        SampleResources samples = new();
        var names = samples._names;
        names["receiver"] = receiver.TrimEnd('/');
        foreach (var name in new[] { "centre", "other", "member", "network", "circle", "page" })
        {
            names[name] = $"{name}-{Guid.NewGuid():N}";
        }

        await samples.Run(client, """PUT /v1/centres/$centre {"kind":"local","name":"$centre"}""");
        foreach (var name in new[] { "first", "second", "third" })
        {
            names[name] = await client.UploadPicture(names["centre"]);
        }

        foreach (var line in Script)
        {
            await samples.Run(client, line);
        }

        names["emblem"] = await client.UploadPicture(names["member"]);
        names["file"] = await client.Upload($"/v1/files?owner={names["centre"]}&name=a.pdf", Papers.Pdf("Hei"));
        return samples;
    }

    public static (string Name, string Method, string Path, JsonNode? Body) Parse(string line)
    {
        var parts = Regex.Match(line, @"^(?:(\w+) = )?(\w+) (\S+)( .+)?$").Groups;
        return (
            parts[1].Value,
            parts[2].Value,
            parts[3].Value,
            parts[4].Success ? JsonNode.Parse(parts[4].Value) : null
        );
    }

    public async Task Run(Client client, string line)
    {
        var (name, method, path, body) = Parse(Fill(line));
        var reply = await client.Write(method, path, body);
        Assert.True(reply.Status < 300, $"{line}: {reply.Json}");
        if (name.Length > 0)
        {
            _names[name] = reply.Text(name == "hash" ? name : "id");
        }
    }

    public string Fill(string text) => Regex.Replace(text, @"\$([a-z]+)", it => _names[it.Groups[1].Value]);

    public string PathOf(ApiField field) =>
        Fill((string?)_table["paths"]![field.Operation] ?? throw new KeyNotFoundException($"no path for {field}"));

    public string? OutcomeOf(ApiField field) => (string?)Find("outcomes", field);

    public JsonNode OtherValue(ApiField field, JsonNode? current)
    {
        if (Find("values", field) is { } listed)
        {
            return JsonNode.Parse(Fill(listed.ToJsonString()))!;
        }

        if (field.Schema["enum"] is JsonArray choices)
        {
            return choices.First(it => it is not null && !JsonNode.DeepEquals(it, current))!.DeepClone();
        }

        var isFlag = $"{field.Schema["type"]}".Contains("boolean", StringComparison.Ordinal);
        return isFlag ? JsonValue.Create((bool?)current != true) : JsonValue.Create("Noe annet");
    }

    /// <summary>An entry is for one operation, for all below a collection, or for every field of its name.</summary>
    private JsonNode? Find(string section, ApiField field)
    {
        var entries = _table[section]!;
        var collection = PathOf(field).Split('/')[2];
        return entries[$"{field}"] ?? entries[$"{collection}.{field.Name}"] ?? entries[field.Name];
    }
}
