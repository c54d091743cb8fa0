using System.Text.Json;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Updates;

namespace NetworkBackend.Requests.Hits;

/// <summary>What an item says, in pieces within which all words of a name have to stand.</summary>
/// <param name="Current">What it says now.</param>
internal sealed record Passages(IEnumerable<string> Current)
{
    /// <summary>What it has said. Those that are also current do not count.</summary>
    public IEnumerable<string> Earlier { get; init; } = [];

    /// <summary>Those of both lists that the public can read.</summary>
    public IEnumerable<string> Public { get; init; } = [];

    public static string Join(string title, string body) => title.Length == 0 ? body : $"{title}\n\n{body}";

    public static IEnumerable<string> In(IEnumerable<UpdateText> texts) => texts.Select(it => Join(it.Title, it.Body));

    /// <summary>The texts that are stored beside an event, without reasons, which are no version of the item.</summary>
    public static IEnumerable<string> InEventTexts(IEnumerable<StoredText> rows) =>
        rows.Where(it => IsSalted(it) && it.Body.StartsWith("{\"", StringComparison.Ordinal))
            .Where(it => !it.Body.StartsWith("{\"reason\":", StringComparison.Ordinal))
            .SelectMany(it => InJson(it.Body));

    /// <summary>True if a random salt takes the place of the title.</summary>
    public static bool IsSalted(StoredText row) => row.Title.Length == 32 && row.Title.All(char.IsAsciiHexDigitLower);

    /// <summary>Everything in a stored text, to see whether its item needs a closer look.</summary>
    public static string AllIn(StoredText row) => string.Join('\n', StreamTexts.InputValuesIn(row));

    private static IEnumerable<string> InJson(string json)
    {
        try
        {
            return [.. InJson(JsonElement.Parse(json))];
        }
        catch (JsonException)
        {
            return []; // a coordinator's reason that begins like JSON
        }
    }

    private static IEnumerable<string> InJson(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(it => InJson(it.Value)),
            JsonValueKind.Array => json.EnumerateArray().SelectMany(InJson),
            JsonValueKind.String => [json.GetString()!],
            _ => [],
        };
}
