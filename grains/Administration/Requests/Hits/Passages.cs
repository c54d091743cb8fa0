using System.Text.Json;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Updates;

namespace NetworkBackend.Requests.Hits;

/// <summary>What an item says, in pieces within which all words of a name have to stand.</summary>
/// <param name="CurrentTexts">What it says now.</param>
internal sealed record Passages(IEnumerable<string> CurrentTexts)
{
    /// <summary>What it has said. Those that are also current do not count.</summary>
    public IEnumerable<string> EarlierTexts { get; init; } = [];

    /// <summary>Those of both lists that the public can read.</summary>
    public IEnumerable<string> PublicTexts { get; init; } = [];

    public static string JoinTitleAndBody(string title, string body) => title.Length == 0 ? body : $"{title}\n\n{body}";

    public static IEnumerable<string> ExtractFromUpdateTexts(IEnumerable<UpdateText> texts) =>
        texts.Select(it => JoinTitleAndBody(it.Title, it.Body));

    /// <summary>The texts that are stored beside an event, without reasons, which are no version of the item.</summary>
    public static IEnumerable<string> ExtractFromEventTexts(IEnumerable<StoredText> rows) =>
        rows.Where(it => IsSalted(it) && it.Body.StartsWith("{\"", StringComparison.Ordinal))
            .Where(it => !it.Body.StartsWith("{\"reason\":", StringComparison.Ordinal))
            .SelectMany(it => ExtractJsonStrings(it.Body));

    /// <summary>True if a random salt takes the place of the title.</summary>
    public static bool IsSalted(StoredText row) => row.Title.Length == 32 && row.Title.All(char.IsAsciiHexDigitLower);

    /// <summary>Everything in a stored text, to see whether its item needs a closer look.</summary>
    public static string ConcatenateValues(StoredText row) => string.Join('\n', StreamTexts.InputValuesIn(row));

    private static IEnumerable<string> ExtractJsonStrings(string json)
    {
        try
        {
            return [.. ExtractJsonStrings(JsonElement.Parse(json))];
        }
        catch (JsonException)
        {
            return []; // a coordinator's reason that begins like JSON
        }
    }

    private static IEnumerable<string> ExtractJsonStrings(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(it => ExtractJsonStrings(it.Value)),
            JsonValueKind.Array => json.EnumerateArray().SelectMany(ExtractJsonStrings),
            JsonValueKind.String => [json.GetString()!],
            _ => [],
        };
}
