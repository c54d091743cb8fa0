using System.Text.Json.Nodes;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Journals;

/// <summary>
/// The texts that people wrote, in the events of an aggregate. They are stored beside the event log, so that they can
/// be erased while the hash chain stays valid (docs/design/privacy.md#texts-beside-events). Whoever reads events gets
/// them with their texts, or with empty ones if they were erased.
/// </summary>
/// <remarks>
/// <para>Rejected alternative: Declaring an explicit hash field for each text in every type of event, even for items
/// with many texts. All code that uses those events would have to fetch the texts by their hashes. For activities and
/// profiles, the event log instead moves the texts out of an event when it is written, and puts them back when it is
/// read.</para>
/// <para>Rejected alternative: Encrypting texts with a key for each event. Nobody could query them with SQL.</para>
/// <para>Rejected alternative: Editing the stored events. The hash chain would no longer match its anchors, the hashes
/// that are kept outside the database to detect tampering.</para>
/// </remarks>
internal sealed class EventTexts
{
    /// <summary>How the payload of an event with texts begins. The hash of the texts follows.</summary>
    private const string Start = "{\"textsHash\":\"";

    private const int HashLength = 64;

    private readonly Dictionary<string, EventTexts> _parts = new(StringComparer.Ordinal);

    private EventTexts() { }

    /// <summary>No texts.</summary>
    public static EventTexts None { get; } = new();

    /// <summary>The texts at these places in the payloads, e.g. <c>facts.programme.title</c>. A place that has a list
    /// or an object means every string in it.</summary>
    public static EventTexts FromJsonPaths(params ReadOnlySpan<string> places)
    {
        EventTexts all = new();
        foreach (var place in places)
        {
            var part = all;
            foreach (var name in place.Split('.'))
            {
                if (!part._parts.TryGetValue(name, out var next))
                {
                    part._parts.Add(name, next = new());
                }

                part = next;
            }
        }

        return all;
    }

    /// <summary>
    /// An expression for queries on events: the stored texts, for WithTexts; null for an event without texts, and if
    /// they were erased. One query then reads a whole page of events, and looks only for texts that exist.
    /// </summary>
    /// <param name="events">The table <c>journal</c>, or its alias.</param>
    public static string StoredTextsSql(string events) =>
        $"CASE WHEN {events}.payload LIKE '{Start}%' THEN (SELECT t.body FROM content t WHERE t.hash = {TextsHashSql(events)} AND t.stream = {events}.stream AND NOT t.redacted) END";

    /// <summary>
    /// A condition for queries on events: true for those whose texts are gone without a trace, also without the row
    /// that an erasure leaves.
    /// </summary>
    /// <param name="events">The table <c>journal</c>, or its alias.</param>
    public static string TextsMissingConditionSql(string events) =>
        $"({events}.payload LIKE '{Start}%' AND NOT EXISTS (SELECT 1 FROM content t WHERE t.hash = {TextsHashSql(events)} AND t.stream = {events}.stream))";

    /// <summary>The payload with its texts. Without them it no longer names their hash either.</summary>
    /// <param name="payload">The payload as recorded.</param>
    /// <param name="texts">The stored texts; null if there are none.</param>
    public static string PayloadWithTextsInserted(string payload, string? texts)
    {
        if (TextsHashOf(payload) is null)
        {
            return payload;
        }

        if (texts is null)
        {
            return $"{{{payload[(Start.Length + HashLength + "\",".Length)..]}";
        }

        var whole = JsonNode.Parse(payload)!;
        InsertTexts(whole, JsonNode.Parse(texts));
        return whole.ToJsonString(JournalJson.Options);
    }

    /// <summary>The hash of the event's texts; null if it has none, or if they were erased.</summary>
    public static string? TextsHashOf(string payload) =>
        payload.StartsWith(Start, StringComparison.Ordinal) ? payload.Substring(Start.Length, HashLength) : null;

    /// <summary>Takes the texts out of a payload, and returns them to be stored; null if it has none.</summary>
    public (string Payload, StoredText? Texts) ExtractTexts(string payload)
    {
        if (!_parts.Keys.Any(it => payload.Contains($"\"{it}\":", StringComparison.Ordinal)))
        {
            return (payload, null); // without parsing it: most events have no texts
        }

        var rest = JsonNode.Parse(payload)!;
        if (ExtractTexts(rest) is not { } taken)
        {
            return (payload, null);
        }

        var texts = StoredTextFactory.ToSalted(taken.ToJsonString(JournalJson.Options));
        return ($"{Start}{texts.Hash}\",{rest.ToJsonString(JournalJson.Options)[1..]}", texts);
    }

    /// <summary>
    /// An expression for queries on events: the hash of the event's texts. Means nothing for an event without texts.
    /// </summary>
    /// <param name="events">The table <c>journal</c>, or its alias.</param>
    public static string TextsHashSql(string events) => $"substr({events}.payload, {Start.Length + 1}, {HashLength})";

    /// <summary>Leaves empty texts, and returns the others in the same structure.</summary>
    private JsonNode? ExtractTexts(JsonNode? from)
    {
        switch (from)
        {
            case JsonObject json:
                KeyValuePair<string, JsonNode?>[] taken =
                [
                    .. from part in json.ToArray()
                    let texts = _parts.Count == 0 ? this : _parts.GetValueOrDefault(part.Key)
                    where texts is not null
                    select KeyValuePair.Create(part.Key, texts.ExtractTexts(part.Value)) into found
                    where found.Value is not null
                    select found,
                ];
                return taken.Length == 0 ? null : new JsonObject(taken);
            case JsonArray items:
                JsonNode?[] each = [.. items.ToArray().Select(ExtractTexts)];
                return each.All(it => it is null) ? null : new JsonArray(each);
            case JsonValue value when _parts.Count == 0 && value.TryGetValue<string>(out var text) && text.Length > 0:
                value.ReplaceWith("");
                return JsonValue.Create(text);
            default:
                return null;
        }
    }

    private static void InsertTexts(JsonNode? into, JsonNode? texts)
    {
        switch (texts)
        {
            case JsonObject json:
                foreach (var (name, text) in json)
                {
                    InsertTexts(into![name], text);
                }

                break;
            case JsonArray items:
                for (var i = 0; i < items.Count; i++)
                {
                    InsertTexts(into![i], items[i]);
                }

                break;
            case JsonValue text:
                into!.ReplaceWith(text.GetValue<string>());
                break;
        }
    }
}
