using System.Text.Json;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>Marks a field that is the id of a list's first element. If the two disagree, obeying one would lose the other.</summary>
/// <param name="list">The JSON name of the list, in the same object.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class FirstOfAttribute(string list) : Attribute
{
    public string List => list;

    /// <summary>Null if they agree, or if the body has only one of them. The body must have the right shape.</summary>
    public string? Error(JsonElement id, JsonElement body)
    {
        var hasList = body.TryGetProperty(List, out var items) && items.ValueKind == JsonValueKind.Array;
        if (id.ValueKind == JsonValueKind.Null || !hasList || items.GetArrayLength() == 0)
        {
            return null;
        }

        return items[0].GetProperty("id").ValueEquals(id.GetString()) ? null : $"must be left out, or be the first of {List}";
    }
}
