using System.Globalization;
using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// What of something golden is not there any more, or is another. What is there besides does not matter.
/// </summary>
internal static class Differences
{
    /// <param name="where">The way to it, for people.</param>
    /// <param name="golden">What there was.</param>
    /// <param name="now">What there is.</param>
    /// <param name="changing">Members that may differ.</param>
    public static IEnumerable<string> Of(string where, JsonNode? golden, JsonNode? now, params string[] changing) =>
        (golden, now) switch
        {
            (JsonObject was, JsonObject json) => was.Where(member => !changing.Contains(member.Key))
                .SelectMany(member =>
                    json.ContainsKey(member.Key)
                        ? Of($"{where}.{member.Key}", member.Value, json[member.Key], changing)
                        : [$"{where}.{member.Key} is gone"]
                ),
            (JsonArray was, JsonArray current) when where.EndsWith(".allowedOperations", StringComparison.Ordinal) =>
                was.Select(Text).Except(current.Select(Text)).Select(operation => $"{where} lacks {operation}"),
            (JsonArray was, JsonArray current) when was.Count == current.Count => was.Zip(current)
                .SelectMany((pair, i) => Of($"{where}[{i}]", pair.First, pair.Second, changing)),
            (JsonArray was, JsonArray current) => [$"{where} had {was.Count} elements and has {current.Count}"],
            _ => JsonNode.DeepEquals(golden, now) || IsSameTime(golden, now)
                ? []
                : [$"{where} was {Text(golden)} and is {Text(now)}"],
        };

    /// <summary>The same instant and offset, with however many digits after the second.</summary>
    private static bool IsSameTime(JsonNode? golden, JsonNode? now) =>
        Time(golden) is { } was && Time(now) is { } current && was.EqualsExact(current);

    private static DateTimeOffset? Time(JsonNode? node) =>
        node is JsonValue value
        && value.TryGetValue<string>(out var text)
        && text is { Length: > 19 }
        && text[10] == 'T'
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;

    private static string Text(JsonNode? node) => node?.ToJsonString() ?? "null";
}
