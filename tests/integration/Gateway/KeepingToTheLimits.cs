using System.Globalization;
using System.Text.Json;
using NetworkBackend.Tests.Gateway.Described;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// The server takes a query parameter at the limits that the description gives, and refuses it beyond them.
/// </summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class KeepingToTheLimits(RunningGateway gateway)
{
    [Fact]
    public async Task parameters_are_accepted_at_their_documented_limits_and_get_400_beyond()
    {
        List<string> wrong = [];

        // What other servers call finds out first whether it is for them.
        var all = gateway
            .Description.Operations.Where(it => !it.Path.StartsWith("/websub", StringComparison.Ordinal))
            .SelectMany(it => Limited(it.Operation).Select(parameter => (it.Method, Path: Filled(it), parameter)))
            .ToArray();
        foreach (var (method, path, parameter) in all)
        {
            var name = parameter.GetProperty("name").GetString()!;
            var companion = name == "radius" ? "&place=Hamar" : "";
            foreach (var (value, isAllowed) in Values(parameter.GetProperty("schema")))
            {
                var reply = await gateway.Operator.Send(method, $"{path}?{name}={value}{companion}", null);
                if (isAllowed ? IsNamed(reply, name) : reply.Status != 400)
                {
                    var sent = value.Length < 20 ? value : $"{value.Length} characters";
                    wrong.Add($"{method} {path}?{name}={sent} is {(isAllowed ? "refused" : "taken")}: {reply.Status}");
                }
            }
        }

        Assert.True(all.Length > 20, "too few parameters have limits");
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    private static IEnumerable<JsonElement> Limited(JsonElement operation) =>
        from parameter in operation.TryGetProperty("parameters", out var all) ? all.EnumerateArray() : default
        where parameter.TryGetProperty("in", out var place) && place.GetString() == "query"
        let schema = parameter.GetProperty("schema")
        where parameter.GetProperty("name").GetString() is not ("centre" or "network" or "member") // lists of ids that have to exist
        where schema.TryGetProperty("maximum", out _) || schema.TryGetProperty("maxLength", out _)
        select parameter;

    private static IEnumerable<(string Value, bool IsAllowed)> Values(JsonElement schema)
    {
        if (schema.TryGetProperty("maxLength", out var longest))
        {
            yield return (new('a', longest.GetInt32()), true);
            yield return (new('a', longest.GetInt32() + 1), false);
            yield break;
        }

        var (minimum, maximum) = (schema.GetProperty("minimum").GetInt64(), schema.GetProperty("maximum").GetInt64());
        foreach (
            var (number, isAllowed) in new[]
            {
                (minimum, true),
                (maximum, true),
                (minimum - 1, false),
                (maximum + 1, false),
            }
        )
        {
            yield return (number.ToString(CultureInfo.InvariantCulture), isAllowed);
        }
    }

    /// <summary>
    /// True if the parameter is wrong. A cursor, region or place of the right length can still be none.
    /// </summary>
    private static bool IsNamed(Reply reply, string name) =>
        reply.Status == 400
        && reply.Json.TryGetProperty("errors", out var errors)
        && errors.TryGetProperty(name, out var error)
        && !error[0].GetString()!.Contains("` is unknown.", StringComparison.Ordinal);

    /// <summary>The path with the ids of the examples, which need not exist.</summary>
    private static string Filled(DescribedOperation operation) =>
        operation
            .Operation.GetProperty("parameters")
            .EnumerateArray()
            .Where(it => it.TryGetProperty("in", out var place) && place.GetString() == "path")
            .Aggregate(operation.Path, (path, json) =>
                path.Replace(
                    $"{{{json.GetProperty("name").GetString()}}}",
                    json.TryGetProperty("example", out var example) ? example.ToString() : "a",
                    StringComparison.Ordinal
                )
            );
}
