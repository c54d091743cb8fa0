using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Tour;

/// <summary>Compares a response in the manual with a real one, which may have gained fields.</summary>
internal static partial class ShownResponse
{
    public static bool Matches(string shown, string printed) =>
        printed.StartsWith('{') && Matches(JsonNode.Parse(shown), JsonNode.Parse(printed));

    private static bool Matches(JsonNode? shown, JsonNode? real) =>
        (shown, real) switch
        {
            (JsonObject fields, JsonObject others) => fields.All(it =>
                others.ContainsKey(it.Key) && Matches(it.Value, others[it.Key])
            ),
            (JsonArray items, JsonArray others) => items.Count == others.Count
                && items.Zip(others, Matches).All(it => it),
            (JsonValue, JsonValue) when Generated().IsMatch(shown.ToString()) => shown.GetValueKind()
                == real.GetValueKind(),
            _ => JsonNode.DeepEquals(shown, real),
        };

    /// <summary>Counters, dates, ids, secrets and cursors differ from run to run.</summary>
    [GeneratedRegex(@"^(\w+:)?[0-9]+$|[0-9]{4}-[0-9]{2}|\w{20}|whsec_|(cursor|after)=")]
    private static partial Regex Generated();
}
