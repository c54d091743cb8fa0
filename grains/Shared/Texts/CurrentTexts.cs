using System.Text.RegularExpressions;

namespace NetworkBackend.Shared.Texts;

/// <summary>A grain that can say which texts its item has now.</summary>
internal interface IHasCurrentTexts
{
    Task<CurrentTexts> LoadCurrentTexts();
}

/// <summary>The texts in an item's state, and the stored texts whose hashes the state has.</summary>
/// <param name="StateJson">The state, as in a snapshot.</param>
internal sealed partial record CurrentTexts(string StateJson, ImmutableArray<StoredText> Stored)
{
    public static CurrentTexts None { get; } = new(StateJson: "", Stored: []);

    public static async Task<CurrentTexts> Load<TState>(TState state, string stream, IEventStore store)
    {
        var json = JournalJson.Write(state);
        var hashes = HashPattern().Matches(json).Select(it => it.Value).Distinct();
        var stored = await store.ReadTexts(stream, [.. hashes], CancellationToken.None);
        return new(json, [.. stored.Values]);
    }

    /// <summary>True if the item has this whole text, apart from line endings and the space around it.</summary>
    public bool Contains(string text)
    {
        // Some stored texts are JSON too, such as an update's attachments.
        var quoted = JournalJson.Write(text);
        var documents = Stored.Select(it => it.Body).Append(StateJson);
        var writtenTexts = Stored.SelectMany(it => new[] { Tidy(it.Title), Tidy(it.Body) });
        return documents.Any(it => it.Contains(quoted, StringComparison.Ordinal)) || writtenTexts.Contains(Tidy(text));
    }

    private static string Tidy(string text) => text.ReplaceLineEndings("\n").Trim();

    [GeneratedRegex(@"\b[0-9a-f]{64}\b")]
    private static partial Regex HashPattern();
}
