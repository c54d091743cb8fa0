namespace NetworkBackend.Shared.Texts;

/// <summary>
/// Reads the texts of one stream by hash, and keeps the latest. Erased texts are missing. One instance for each
/// activation.
/// </summary>
internal sealed class TextCache(IEventStore store)
{
    private const int MaxCachedTexts = 10;

    /// <summary>More texts at once are a page of a list, which is seldom read twice.</summary>
    private const int MaxTextsAtOnce = 5;

    /// <summary>The maximum length to keep. Submitted files are longer, and seldom read twice.</summary>
    private const int MaxCachedLength = 200_000;

    private readonly OrderedDictionary<string, StoredText> _kept = new(StringComparer.Ordinal);
    private ImmutableHashSet<string> _erased = [];

    /// <summary>The texts with these hashes, without erased ones.</summary>
    public async Task<ImmutableDictionary<string, StoredText>> ReadUnerasedByHash(
        string stream,
        IReadOnlyCollection<string> hashes,
        CancellationToken cancellation
    )
    {
        var texts = _kept.Where(it => hashes.Contains(it.Key)).ToImmutableDictionary();
        string[] missing = [.. hashes.Distinct().Where(it => !texts.ContainsKey(it) && !_erased.Contains(it))];
        if (missing.Length > 0)
        {
            var read = await store.ReadTexts(stream, missing, cancellation);
            AddToCache(missing.Length > MaxTextsAtOnce ? [] : read.Values);
            texts = texts.SetItems(read);
        }

        return texts.RemoveRange(_erased);
    }

    /// <summary>Keeps texts that will probably be needed next.</summary>
    public void AddToCache(IEnumerable<StoredText> texts)
    {
        foreach (var text in texts.Where(it => it.Body.Length <= MaxCachedLength && !_erased.Contains(it.Hash)))
        {
            _kept[text.Hash] = text;
        }

        while (_kept.Count > MaxCachedTexts)
        {
            _kept.RemoveAt(0);
        }
    }

    /// <summary>Leaves out erased texts from now on, also in the result of a query in progress.</summary>
    public void MarkErased(IEnumerable<string> hashes)
    {
        _erased = _erased.Union(hashes);
        foreach (var hash in _erased)
        {
            _kept.Remove(hash);
        }
    }
}
