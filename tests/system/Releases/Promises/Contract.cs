using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Releases.Promises;

/// <summary>
/// What a description of the API promised, held against a later one. Requests may be taken more widely and answers say
/// more; what was taken is to be taken, and what was answered to be answered. Words may join an enumeration in answers:
/// that is said in the description.
/// </summary>
internal sealed partial class Contract(JsonElement before, JsonElement after)
{
    private static readonly string[] methods = ["get", "put", "post", "patch", "delete"];
    private readonly HashSet<(string, string, bool)> _compared = [];

    /// <summary>Everything that would break for somebody, one line each.</summary>
    public IReadOnlyList<string> Breaks()
    {
        _compared.Clear();
        var now = Operations(after).ToDictionary(it => it.Address, it => it.Operation, StringComparer.Ordinal);
        return
        [
            .. from old in Operations(before)
            from wrong in now.TryGetValue(old.Address, out var left) ? OfOperation(old.Operation, left) : ["is gone"]
            select $"{old.Address}: {wrong}",
        ];
    }

    private static IEnumerable<(string Address, JsonElement Operation)> Operations(JsonElement document) =>
        from path in document.GetProperty("paths").EnumerateObject()
        from operation in path.Value.EnumerateObject()
        where methods.Contains(operation.Name)
        select ($"{operation.Name.ToUpperInvariant()} {Names().Replace(path.Name, "{}")}", operation.Value);

    private IEnumerable<string> OfOperation(JsonElement old, JsonElement now) =>
        [.. OfParameters(old, now), .. OfBody(old, now), .. OfAnswers(old, now)];

    private IEnumerable<string> OfParameters(JsonElement old, JsonElement now)
    {
        var (had, has) = (Parameters(old, before), Parameters(now, after));
        foreach (var (name, parameter) in had)
        {
            if (!has.TryGetValue(name, out var left))
            {
                yield return $"{name} is not taken any more";
                continue;
            }

            foreach (var wrong in OfRequest(parameter.GetProperty("schema"), left.GetProperty("schema"), name))
            {
                yield return wrong;
            }
        }

        foreach (
            var (name, _) in has.Where(it =>
                IsTrue(it.Value, "required") && !(had.TryGetValue(it.Key, out var known) && IsTrue(known, "required"))
            )
        )
        {
            yield return $"{name} is needed now";
        }
    }

    /// <summary>
    /// By where they are and their names; those of the address by their place, for nobody writes their names.
    /// </summary>
    private static Dictionary<string, JsonElement> Parameters(JsonElement operation, JsonElement document)
    {
        var all = (operation.TryGetProperty("parameters", out var listed) ? listed.EnumerateArray() : [])
            .Select(it => Resolved(it, document))
            .ToLookup(it => it.GetProperty("in").GetString()!);
        return all.SelectMany(group =>
                group.Select(
                    (json, i) =>
                        KeyValuePair.Create(
                            group.Key == "path"
                                ? $"path {i + 1}"
                                : $"{group.Key} {json.GetProperty("name").GetString()}",
                            json
                        )
                )
            )
            .ToDictionary();
    }

    private IEnumerable<string> OfBody(JsonElement old, JsonElement now)
    {
        if (!old.TryGetProperty("requestBody", out var had))
        {
            if (!now.TryGetProperty("requestBody", out var added))
            {
                return [];
            }

            // Kiota makes a required argument even of an optional body, so existing calls no longer compile.
            return [IsTrue(Resolved(added, after), "required") ? "a body is needed now" : "a body is taken now"];
        }

        if (!now.TryGetProperty("requestBody", out var has))
        {
            return ["no body is taken any more"];
        }

        var (was, isNow) = (Resolved(had, before), Resolved(has, after));
        return
        [
            .. IsTrue(isNow, "required") && !IsTrue(was, "required") ? new[] { "a body is needed now" } : [],
            .. OfContent(was, isNow, "body", OfRequest),
        ];
    }

    private IEnumerable<string> OfAnswers(JsonElement old, JsonElement now)
    {
        var has = Successes(now, after).ToDictionary(it => it.Status, it => it.Response);
        foreach (var (status, had) in Successes(old, before))
        {
            if (!has.TryGetValue(status, out var left))
            {
                yield return $"{status} is not answered any more";
                continue;
            }

            foreach (
                var field in Members(had, "headers")
                    .Keys.Except(Members(left, "headers").Keys, StringComparer.OrdinalIgnoreCase)
            )
            {
                yield return $"{status} has no field {field} any more";
            }

            foreach (var wrong in OfContent(had, left, $"{status}", OfAnswer))
            {
                yield return wrong;
            }
        }
    }

    private static IEnumerable<(string Status, JsonElement Response)> Successes(
        JsonElement operation,
        JsonElement document
    ) =>
        from response in operation.GetProperty("responses").EnumerateObject()
        where response.Name[0] is '2'
        select (response.Name, Resolved(response.Value, document));

    private static IEnumerable<string> OfContent(
        JsonElement old,
        JsonElement now,
        string at,
        Func<JsonElement, JsonElement, string, IEnumerable<string>> compare
    )
    {
        var (had, has) = (Members(old, "content"), Members(now, "content"));
        return had.SelectMany(mediaType =>
            !has.TryGetValue(mediaType.Key, out var left) ? [$"{at} is not {mediaType.Key} any more"]
            : mediaType.Value.TryGetProperty("schema", out var schema) && left.TryGetProperty("schema", out var other)
                ? compare(schema, other, at)
            : []
        );
    }

    /// <summary>What somebody sends: everything that was taken has to be taken.</summary>
    private IEnumerable<string> OfRequest(JsonElement old, JsonElement now, string at)
    {
        if (IsKnown(old, now, isRequest: true))
        {
            return [];
        }

        var (had, has) = (Shape.Of(old, before), Shape.Of(now, after));
        return
        [
            .. had.Types.Except(has.Types).Select(it => $"{at} may not be {it} any more"),
            .. OfWords(had, has, at),
            .. OfLimits(had, has, at),
            .. has.Required.Except(had.Required).Select(it => $"{at}.{it} is needed now"),
            .. had
                .Properties.Where(it => !has.Properties.ContainsKey(it.Key) && has.IsClosed)
                .Select(it => $"{at}.{it.Key} is not taken any more"),
            .. Within(had, has, at, OfRequest),
        ];
    }

    /// <summary>What somebody reads: everything that was there has to be there.</summary>
    private IEnumerable<string> OfAnswer(JsonElement old, JsonElement now, string at)
    {
        if (IsKnown(old, now, isRequest: false))
        {
            return [];
        }

        var (had, has) = (Shape.Of(old, before), Shape.Of(now, after));
        return
        [
            .. has.Types.Except(had.Types).Select(it => $"{at} may be {it} now"),
            .. had.Format != has.Format ? new[] { $"{at} is {has.Format ?? "no " + had.Format} now" } : [],
            .. had.Properties.Keys.Except(has.Properties.Keys).Select(it => $"{at}.{it} is not there any more"),
            .. had
                .Required.Intersect(has.Properties.Keys)
                .Except(has.Required)
                .Select(it => $"{at}.{it} may be left out now"),
            .. Within(had, has, at, OfAnswer),
        ];
    }

    /// <summary>What has names on both sides is compared once, also where it is within itself.</summary>
    private bool IsKnown(JsonElement old, JsonElement now, bool isRequest) =>
        NameOf(old).Length > 0 && NameOf(now).Length > 0 && !_compared.Add((NameOf(old), NameOf(now), isRequest));

    private static IEnumerable<string> Within(
        Shape had,
        Shape has,
        string at,
        Func<JsonElement, JsonElement, string, IEnumerable<string>> compare
    ) =>
        [
            .. had.Properties.SelectMany(it =>
                has.Properties.TryGetValue(it.Key, out var left) ? compare(it.Value, left, $"{at}.{it.Key}") : []
            ),
            .. had.Items is { } items && has.Items is { } others ? compare(items, others, $"{at}[]") : [],
        ];

    private static IEnumerable<string> OfWords(Shape had, Shape has, string at) =>
        has.Words is null ? []
        : had.Words is null ? [$"{at} takes only some words now"]
        : had.Words.Except(has.Words).Select(it => $"{at} may not be {it} any more");

    /// <summary>True for the same pattern, also with further alternatives after it.</summary>
    private static bool Includes(string pattern, string? earlier) =>
        earlier is not null && $"{pattern}|".StartsWith($"{earlier}|", StringComparison.Ordinal);

    private static IEnumerable<string> OfLimits(Shape had, Shape has, string at) =>
        [
            .. had.Format != has.Format && has.Format is not null ? new[] { $"{at} is {has.Format} now" } : [],
            .. has.Pattern is not null && !Includes(has.Pattern, had.Pattern)
                ? new[] { $"{at} has to match {has.Pattern} now" }
                : [],
            .. from limit in has.Greatest
            where !(had.Greatest.TryGetValue(limit.Key, out var was) && was <= limit.Value)
            select $"{at} has a {limit.Key} of {limit.Value} now",
            .. from limit in has.Least
            where
                limit.Value > had.Least.GetValueOrDefault(limit.Key, decimal.MinValue)
                && (limit.Value > 0 || limit.Key == "minimum")
            select $"{at} has a {limit.Key} of {limit.Value} now",
        ];

    private static Dictionary<string, JsonElement> Members(JsonElement of, string name) =>
        of.TryGetProperty(name, out var found)
            ? found.EnumerateObject().ToDictionary(it => it.Name, it => it.Value, StringComparer.OrdinalIgnoreCase)
            : [];

    private static bool IsTrue(JsonElement of, string name) =>
        of.TryGetProperty(name, out var found) && found.ValueKind == JsonValueKind.True;

    private static string NameOf(JsonElement schema) =>
        schema.TryGetProperty("$ref", out var reference) ? reference.GetString()! : "";

    private static JsonElement Resolved(JsonElement json, JsonElement document) =>
        json.TryGetProperty("$ref", out var reference)
            ? reference.GetString()![2..].Split('/').Aggregate(document, (at, part) => at.GetProperty(part))
            : json;

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Names();

    /// <summary>
    /// What a schema comes to, whether it says so itself, refers to another, or lets null be beside that.
    /// </summary>
    private sealed record Shape(
        IReadOnlySet<string> Types,
        string? Format,
        string? Pattern,
        IReadOnlyList<string>? Words,
        IReadOnlySet<string> Required,
        Dictionary<string, JsonElement> Properties,
        JsonElement? Items,
        bool IsClosed
    )
    {
        private static readonly string[] most = ["maxLength", "maximum", "maxItems"];
        private static readonly string[] fewest = ["minLength", "minimum", "minItems"];

        public required Dictionary<string, decimal> Greatest { get; init; }

        public required Dictionary<string, decimal> Least { get; init; }

        public static Shape Of(JsonElement schema, JsonElement document)
        {
            var json = Resolved(schema, document);
            if (
                json.TryGetProperty("oneOf", out var one)
                && one.EnumerateArray().Where(part => !IsNull(part)).ToArray() is [var only]
            )
            {
                var shape = Of(only, document);
                return shape with { Types = shape.Types.Append("null").ToHashSet() };
            }

            return new(
                TypesOf(json),
                Text(json, "format"),
                Text(json, "pattern"),
                json.TryGetProperty("enum", out var words)
                    ?
                    [
                        .. words
                            .EnumerateArray()
                            .Where(word => word.ValueKind != JsonValueKind.Null)
                            .Select(word => word.ToString()),
                    ]
                    : null,
                json.TryGetProperty("required", out var required)
                    ? required.EnumerateArray().Select(name => name.GetString()!).ToHashSet()
                    : [],
                Members(json, "properties"),
                json.TryGetProperty("items", out var items) ? items : null,
                json.TryGetProperty("additionalProperties", out var more) && more.ValueKind == JsonValueKind.False
            )
            {
                Greatest = Numbers(json, most),
                Least = Numbers(json, fewest),
            };
        }

        private static bool IsNull(JsonElement schema) =>
            schema.TryGetProperty("type", out var type)
            && type.ValueKind == JsonValueKind.String
            && type.GetString() == "null";

        private static HashSet<string> TypesOf(JsonElement schema) =>
            !schema.TryGetProperty("type", out var type) ? []
            : type.ValueKind == JsonValueKind.Array ? [.. type.EnumerateArray().Select(it => it.GetString()!)]
            : [type.GetString()!];

        private static string? Text(JsonElement schema, string name) =>
            schema.TryGetProperty(name, out var text) ? text.GetString() : null;

        private static Dictionary<string, decimal> Numbers(JsonElement schema, string[] names) =>
            names
                .Where(it => schema.TryGetProperty(it, out var _))
                .ToDictionary(it => it, it => schema.GetProperty(it).GetDecimal());
    }
}
