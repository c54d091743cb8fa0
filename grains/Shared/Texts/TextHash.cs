using NetworkBackend.Updates;

namespace NetworkBackend.Shared.Texts;

/// <summary>
/// The hash of the text in one language. Events have it instead of the text, so that the text can be erased.
/// </summary>
internal sealed record TextHash(string Language, string Hash);

internal static class TextsByLanguage
{
    /// <summary>The hashes of texts, in their order.</summary>
    public static ImmutableArray<TextHash> ToTextHashes(this IEnumerable<UpdateText> texts) =>
        [.. texts.Select(it => new TextHash(it.Language, StoredTextFactory.Hash(it.Title, it.Body)))];

    /// <summary>The texts with these hashes, without erased ones.</summary>
    public static ImmutableArray<UpdateText> ResolveTexts(
        this IEnumerable<TextHash> hashes,
        ImmutableDictionary<string, StoredText> texts
    ) =>
        [
            .. from entry in hashes
            let text = texts.GetValueOrDefault(entry.Hash)
            where text is not null
            select new UpdateText(entry.Language, text.Title, text.Body),
        ];
}
