namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>A flaw of a feed, and how it was handled.</summary>
/// <param name="Code">One of <see cref="FlawCodes"/>.</param>
/// <param name="Detail">A sentence for the feed's owner, about the first occurrence.</param>
/// <param name="Count">The number of occurrences.</param>
internal sealed record Flaw(string Code, string Detail, int Count);

/// <summary>Collects the flaws of a feed, each kind once.</summary>
internal sealed class FlawList
{
    private readonly Dictionary<string, Flaw> _flaws = new(StringComparer.Ordinal);

    public void Add(string code, string detail)
    {
        if (_flaws.TryGetValue(code, out var knownFlaw))
        {
            _flaws[code] = knownFlaw with { Count = knownFlaw.Count + 1 };
        }
        else
        {
            _flaws[code] = new(code, detail, 1);
        }
    }

    public bool Has(string code) => _flaws.ContainsKey(code);

    public IReadOnlyList<Flaw> All => [.. _flaws.Values];
}
