using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Agendas.Reconciling;

internal static class SentItems
{
    /// <summary>An item with other values of some fields. Null omits a field.</summary>
    public static JsonObject Merge(string item, string changes)
    {
        var body = JsonNode.Parse(item)!.AsObject();
        foreach (var (name, value) in JsonNode.Parse(changes)!.AsObject())
        {
            body.Remove(name);
            if (value is not null)
            {
                body[name] = value.DeepClone();
            }
        }

        return body;
    }
}
