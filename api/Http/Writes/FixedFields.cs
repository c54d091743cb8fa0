using System.Reflection;
using System.Text.Json;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Api.Http.Writes;

/// <summary>
/// The fields whose change a <c>PATCH</c> refuses: <c>id</c>, <c>state</c>, <c>owner</c>, and those that its record
/// declares with <see cref="FixedFieldAttribute"/>.
/// </summary>
/// <remarks>
/// Other read-only fields, such as <c>changed</c>, are computed. They differ in a repeated request, which must succeed.
/// </remarks>
internal sealed class FixedFields(Type patch)
{
    private static readonly Dictionary<string, string> usualAdvice = new(StringComparer.Ordinal)
    {
        ["id"] = "leave it out",
        ["state"] = "leave it out, and see /docs for the operation that does",
        ["owner"] = "create a new one for the other owner",
    };

    private readonly Dictionary<string, string> _declaredAdvice = patch
        .GetCustomAttributes<FixedFieldAttribute>()
        .ToDictionary(it => it.Name, it => it.Advice, StringComparer.Ordinal);

    public bool IsDeclared(JsonProperty field) => _declaredAdvice.ContainsKey(field.Name);

    public bool Contains(JsonProperty field) => FindAdvice(field.Name) is not null;

    /// <summary>The problem with the fields that differ from the resource; null if none does.</summary>
    public Problem? CheckUnchanged(IEnumerable<JsonProperty> sent, JsonElement current)
    {
        var changed = sent.Where(it => !AreEquivalent(it.Value, GetField(current, it.Name))).ToArray();
        return changed.Length == 0 ? null : Refuse(changed);
    }

    /// <summary>The problem that says, for each of these read-only fields, what to do instead.</summary>
    public Problem Refuse(IEnumerable<JsonProperty> fields)
    {
        var names = fields.Select(it => it.Name).Distinct();
        return GatewayProblems.Shape.WithErrors(
            names.Select(name => KeyValuePair.Create($"$.{name}", ImmutableArray.Create(DescribeError(name))))
        );
    }

    private string? FindAdvice(string name) =>
        _declaredAdvice.GetValueOrDefault(name) ?? usualAdvice.GetValueOrDefault(name);

    private string DescribeError(string name) =>
        FindAdvice(name) is { } advice
            ? $"cannot be changed here: {advice}"
            : "is read-only, and the patch has no other field";

    /// <summary>Clients omit nulls, and write a time with another offset than they have read.</summary>
    private static bool AreEquivalent(JsonElement sent, JsonElement stored) =>
        (sent.ValueKind, stored.ValueKind) switch
        {
            (JsonValueKind.Null or JsonValueKind.Undefined, JsonValueKind.Null or JsonValueKind.Undefined) => true,
            (JsonValueKind.Undefined, _) or (_, JsonValueKind.Undefined) => false,
            (JsonValueKind.Object, JsonValueKind.Object) => sent.EnumerateObject()
                .Concat(stored.EnumerateObject())
                .All(it => AreEquivalent(GetField(sent, it.Name), GetField(stored, it.Name))),
            (JsonValueKind.String, JsonValueKind.String) when ParseTime(stored) is { } time => ParseTime(sent) == time,
            _ => JsonElement.DeepEquals(sent, stored),
        };

    private static JsonElement GetField(JsonElement json, string name) =>
        json.TryGetProperty(name, out var field) ? field : default;

    private static DateTimeOffset? ParseTime(JsonElement text) =>
        Moment.TryParse(text.GetString(), out var moment) ? Oslo.InstantOrRefusalOf(moment).Instant : null;
}
