using System.Text.Json;

namespace NetworkBackend.UnsavedTexts;

/// <summary>The texts of a stream as the inputs of forms have them, and the forms that edit them.</summary>
internal static class StreamTexts
{
    /// <summary>
    /// The segment of a path that names the stream, and patterns for <c>LIKE</c>. A form is known by the address that
    /// it is sent to, perhaps with <c>#</c> and a name.
    /// </summary>
    public static (string Item, string[] Patterns) ItemAndFormPathPatterns(string stream)
    {
        var id = GrainAccess.IdOfStream(stream);
        return stream.Split('/')[0] switch
        {
            "centre" or "hours" => (id, [$"/desk/{id}/senteret%", $"/desk/{id}/apningstider%"]),
            "member" => (id, [$"/desk/{id}/organisasjonen%"]),
            "network" => (id, [$"%/nettverk/{id}/rett%"]),
            "page" => (id, [$"%/sider/{id}", $"%/sider/{id}#%", $"%/sider/{id}?%"]),
            "help-words" => ("hjelpeord", ["%/hjelpeord%"]),
            _ => (id, [$"%/{id}%"]),
        };
    }

    public static Task<ImmutableArray<StoredText>> ReadUnerasedTexts(
        IReadModel readModel,
        string stream,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT hash, title, body FROM content WHERE stream = {stream} AND NOT redacted",
            row => new StoredText(row.Text("hash"), row.Text("title"), "", row.Text("body")),
            cancellation
        );

    public static IEnumerable<string> InputValuesIn(StoredText text) => [text.Title, .. InputValuesIn(text.Body)];

    /// <summary>The texts of events, and some lists, are stored as JSON.</summary>
    public static IEnumerable<string> InputValuesIn(string body)
    {
        try
        {
            return body is ['{' or '[', ..] ? [.. InputValuesIn(JsonElement.Parse(body))] : [body];
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return [body]; // Markdown that begins with a link
        }
    }

    private static IEnumerable<string> InputValuesIn(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(it => InputValuesIn(it.Value)),

            // Forms show a list of texts in one input.
            JsonValueKind.Array when json.EnumerateArray().All(it => it.ValueKind == JsonValueKind.String) =>
            [
                .. json.EnumerateArray().SelectMany(InputValuesIn),
                string.Join('\n', json.EnumerateArray()),
                string.Join(", ", json.EnumerateArray()),
            ],
            JsonValueKind.Array => json.EnumerateArray().SelectMany(InputValuesIn),
            JsonValueKind.String => [json.GetString()!],
            _ => [],
        };
}
