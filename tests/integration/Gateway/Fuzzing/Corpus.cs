using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Gateway.Described;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Gateway.Fuzzing;

/// <summary>
/// Requests that are right, for every operation that the API's description has: with the addresses of things that are
/// there, and with bodies as they were sent before, as the examples have them, or as their schemas let them be.
/// </summary>
internal sealed class Corpus
{
    private const int Remembered = 8;

    /// <summary>Has the fullest body of each operation. OpenAPI shows shorter ones for the main jobs.</summary>
    private static readonly Api.Http.Documents.Examples recorded = new([]);

    // What is described elsewhere, because other standards rule it, or people read it.
    private static readonly (string Name, string Method, string Target, string Type, string Body)[] beside =
    [
        ("streamChanges", "GET", "/v1/changes/stream", "", ""),
        ("streamFeed", "GET", "/v1/feeds/all/stream", "", ""),
        (
            "askHub",
            "POST",
            "/websub",
            "application/x-www-form-urlencoded",
            "hub.mode=subscribe&hub.topic=http%3A%2F%2F127.0.0.1%2Ffeeds%2Fall.atom&hub.callback=http%3A%2F%2F127.0.0.1%3A9%2Fa&hub.secret=s"
        ),
        (
            "hearHub",
            "POST",
            "/websub/callbacks/src-aaaaaaaaaaaa/aaaa",
            "application/atom+xml",
            "<feed xmlns=\"http://www.w3.org/2005/Atom\"/>"
        ),
        (
            "answerHub",
            "GET",
            "/websub/callbacks/src-aaaaaaaaaaaa/aaaa?hub.mode=subscribe&hub.topic=http%3A%2F%2F127.0.0.1%3A9%2F&hub.challenge=c&hub.lease_seconds=86400",
            "",
            ""
        ),
        ("problems", "GET", "/problems/query.invalid", "", ""),
        ("document", "GET", "/openapi/v1.json", "", ""),
    ];

    private readonly Description _description;
    private readonly DescribedOperation[] _operations;
    private readonly Dictionary<string, string[]> _targets;
    private readonly ConcurrentDictionary<string, string[]> _fitting = new(StringComparer.Ordinal);
    private readonly string[] _words;
    private int _learnt;

    public Corpus(Description description)
    {
        _description = description;
        _operations = [.. description.Operations];
        _targets = _operations.ToDictionary(
            it => it.Name,
            operation =>
                Enumerable
                    .Repeat(
                        description.Done.TryGetValue(operation.Name, out var done) ? done.Address : Example(operation),
                        Remembered
                    )
                    .ToArray()
        );
        _words =
        [
            .. description
                .Done.Values.SelectMany(it => it.Address.Split('/', '?', '='))
                .Concat(
                    description
                        .Done.Values.Where(it => it.Body is { Length: > 0 })
                        .SelectMany(it => Leaves(JsonNode.Parse(it.Body)))
                )
                .Concat(_operations.SelectMany(it => Leaves(ExampleOf(it))))
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>How many operations there are, of whichever description.</summary>
    public int Count => _operations.Length + beside.Length;

    /// <summary>A request that is right, but for whatever has happened to what it is about.</summary>
    public Attempt Any(Random random)
    {
        var place = random.Next(Count);
        if (place >= _operations.Length)
        {
            var (name, method, target, type, body) = beside[place - _operations.Length];
            Attempt other = new(name, method, target) { Body = System.Text.Encoding.UTF8.GetBytes(body) };
            if (type.Length > 0)
            {
                other.Set("Content-Type", type);
            }

            return other;
        }

        var operation = _operations[place];
        Attempt attempt = new(operation.Name, operation.Method, _targets[operation.Name][random.Next(Remembered)]);
        Parameters(attempt, operation, random);
        if (operation.Operation.TryGetProperty("requestBody", out var described))
        {
            var media = described.GetProperty("content").EnumerateObject().First();
            attempt.Set("Content-Type", media.Name);
            attempt.Body = Body(operation, media.Value, random);
        }

        return attempt;
    }

    /// <summary>Has what an answer leads to asked for from now on: what was made, or the next page of a list.</summary>
    public void Learn(string address)
    {
        var path = address.Split('?')[0].Split('/');
        var place = Interlocked.Increment(ref _learnt) % Remembered;
        foreach (var operation in _operations)
        {
            var template = operation.Path.Split('/');
            var isList = address.Contains('?', StringComparison.Ordinal);
            if (
                path.Length <= template.Length
                && (!isList || (path.Length == template.Length && operation.Method == "GET"))
                && (isList || template[path.Length - 1].StartsWith('{'))
                && template.Zip(path).All(it => it.First == it.Second || it.First.StartsWith('{'))
            )
            {
                var known = _targets[operation.Name][0].Split('?')[0].Split('/');
                _targets[operation.Name][place] = isList
                    ? address
                    : string.Join('/', [.. path, .. known[path.Length..]]);
            }
        }
    }

    private void Parameters(Attempt attempt, DescribedOperation operation, Random random)
    {
        List<string> query = [];
        foreach (
            var parameter in operation.Operation.TryGetProperty("parameters", out var all)
                ? all.EnumerateArray().ToArray()
                : []
        )
        {
            var (name, schema) = (parameter.GetProperty("name").GetString()!, parameter.GetProperty("schema"));
            var isNeeded = parameter.TryGetProperty("required", out var required) && required.GetBoolean();
            switch (parameter.GetProperty("in").GetString())
            {
                case "query" when isNeeded || random.Next(6) == 0:
                    var value =
                        parameter.TryGetProperty("example", out var example) && random.Next(2) == 0
                            ? example.ToString()
                            : Text(Sample(schema, random, 0));
                    query.Add($"{name}={Uri.EscapeDataString(value)}");
                    break;
                case "header" when isNeeded || random.Next(15) == 0:
                    attempt.Set(
                        name,
                        name switch
                        {
                            "If-Match" or "If-None-Match" => random.Next(4) == 0 ? $"\"{random.Next(5)}\"" : "*",
                            "Idempotency-Key" => $"key-{random.Next(50)}",
                            _ => $"{random.Next(100)}",
                        }
                    );
                    break;
                default:
                    break;
            }
        }

        if (query.Count > 0)
        {
            attempt.Target = $"{attempt.Target.Split('?')[0]}?{string.Join('&', query)}";
        }
    }

    private byte[] Body(DescribedOperation operation, JsonElement media, Random random) =>
        random.Next(8) switch
        {
            < 5 when !media.TryGetProperty("example", out _) => Drawings.Png(1 + random.Next(40), 1 + random.Next(40)),
            _ when !media.TryGetProperty("example", out _) =>
            [
                .. Enumerable.Range(0, random.Next(200)).Select(_ => (byte)random.Next(256)),
            ],
            < 5 when _description.Done.TryGetValue(operation.Name, out var done) && done.Body is { Length: > 0 } body =>
                body,
            5 => JsonSerializer.SerializeToUtf8Bytes(ExampleOf(operation)),
            _ => JsonSerializer.SerializeToUtf8Bytes(Sample(media.GetProperty("schema"), random, 0)),
        };

    /// <summary>A value that a schema lets be.</summary>
    private JsonNode? Sample(JsonElement schema, Random random, int depth)
    {
        schema = _description.Resolve(schema);
        if (schema.TryGetProperty("oneOf", out var several))
        {
            return Sample(several[random.Next(several.GetArrayLength())], random, depth);
        }

        if (schema.TryGetProperty("enum", out var allowed))
        {
            return JsonNode.Parse(allowed[random.Next(allowed.GetArrayLength())].GetRawText());
        }

        string[] types =
            !schema.TryGetProperty("type", out var type) ? ["null"]
            : type.ValueKind == JsonValueKind.Array ? [.. type.EnumerateArray().Select(it => it.GetString()!)]
            : [type.GetString()!];
        return types[random.Next(types.Length)] switch
        {
            "object" => Object(schema, random, depth),
            "array" => new JsonArray([
                .. Enumerable
                    .Range(0, depth > 6 ? 0 : random.Next(4))
                    .Select(_ => Sample(schema.GetProperty("items"), random, depth + 1)),
            ]),
            "integer" or "number" => Number(schema, random),
            "boolean" => random.Next(2) == 0,
            "string" => Word(schema, random),
            _ => null,
        };
    }

    private JsonObject Object(JsonElement schema, Random random, int depth)
    {
        var needed = schema.TryGetProperty("required", out var required)
            ? required.EnumerateArray().Select(it => it.GetString()).ToArray()
            : [];
        JsonObject made = [];
        foreach (
            var member in schema.TryGetProperty("properties", out var properties) && depth < 8
                ? properties.EnumerateObject().ToArray()
                : []
        )
        {
            if (needed.Contains(member.Name) || random.Next(3) == 0)
            {
                made[member.Name] = Sample(member.Value, random, depth + 1);
            }
        }

        return made;
    }

    private static JsonValue Number(JsonElement schema, Random random)
    {
        var min = schema.TryGetProperty("minimum", out var minimum) ? (long)minimum.GetDouble() : 0;
        var max = schema.TryGetProperty("maximum", out var maximum) ? (long)maximum.GetDouble() : min + 10;
        return JsonValue.Create(
            random.Next(5) switch
            {
                0 => min,
                1 => max,
                _ => random.NextInt64(min, Math.Min(max, min + 10) + 1),
            }
        );
    }

    private string Word(JsonElement schema, Random random)
    {
        if (schema.TryGetProperty("format", out var format))
        {
            return format.GetString() == "date"
                ? $"20{random.Next(10, 99)}-0{random.Next(1, 10)}-1{random.Next(10)}"
                : $"20{random.Next(10, 99)}-0{random.Next(1, 10)}-1{random.Next(10)}T09:00:00+01:00";
        }

        var known = schema.TryGetProperty("pattern", out var pattern)
            ? _fitting.GetOrAdd(pattern.GetString()!, it =>
                [.. _words.Where(word => Regex.IsMatch(word, it)).DefaultIfEmpty("x")]
            )
            : _words;
        return known[random.Next(known.Length)];
    }

    private static string Text(JsonNode? value) =>
        value is JsonArray list ? string.Join(',', list.Select(it => $"{it}")) : $"{value}";

    private static string Example(DescribedOperation operation) =>
        Regex.Replace(operation.Path, @"\{([^}]*)\}", match =>
            operation
                .Operation.GetProperty("parameters")
                .EnumerateArray()
                .First(parameter => parameter.GetProperty("name").GetString() == match.Groups[1].Value)
                is var parameter
            && parameter.TryGetProperty("example", out var example)
                ? example.ToString()
                : "topics"
        );

    private static JsonNode? ExampleOf(DescribedOperation operation) => recorded.RequestExampleFor(operation.Name);

    private static IEnumerable<string> Leaves(JsonNode? node) =>
        node switch
        {
            JsonObject members => members.SelectMany(it => Leaves(it.Value)),
            JsonArray list => list.SelectMany(Leaves),
            JsonValue value when value.GetValueKind() == JsonValueKind.String => [value.GetValue<string>()],
            _ => [],
        };
}
