using System.Collections.Frozen;

namespace NetworkBackend.Updates;

/// <summary>A recovery topic. Updates and activities can have several.</summary>
/// <param name="Key">Its key in URLs and JSON.</param>
/// <param name="Labels">Its display name by language: <c>nb</c>, <c>nn</c> and <c>en</c>.</param>
public sealed record RecoveryTopic(string Key, ImmutableSortedDictionary<string, string> Labels)
{
    /// <summary>All topics, in display order.</summary>
    public static ImmutableArray<RecoveryTopic> All { get; } =
    [
        Of("belonging", "tilhørighet", "tilhøyrsle", "belonging"),
        Of("identity", "identitet", "identitet", "identity"),
        Of("hope", "håp", "håp", "hope"),
        Of("empowerment", "egenmakt", "eigenmakt", "empowerment"),
        Of("meaning", "mening i livet", "meining i livet", "meaning in life"),
    ];

    /// <summary>The keys of all topics.</summary>
    public static FrozenSet<string> Keys { get; } = All.Select(it => it.Key).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>
    /// Returns the display name of a topic in a language, else in Bokmål; for an unknown topic, its key.
    /// </summary>
    public static string LabelOf(string key, string language) =>
        All.FirstOrDefault(it => it.Key == key)?.Labels is { } labels
            ? labels.GetValueOrDefault(language, labels["nb"])
            : key;

    private static RecoveryTopic Of(string key, string nb, string nn, string en) =>
        new(
            key,
            ImmutableSortedDictionary.CreateRange(
                StringComparer.Ordinal,
                [new("nb", nb), new("nn", nn), new KeyValuePair<string, string>("en", en)]
            )
        );
}
