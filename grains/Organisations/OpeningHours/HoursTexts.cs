using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// Keeps what people wrote about visits out of the event log: it may name somebody ("Kari er syk"), and must be
/// erasable. Events have the hash of each text.
/// </summary>
internal static class HoursTexts
{
    private static readonly ImmutableArray<TextField<CentreHours>> erasable = CentreHoursFields.All.Erasable();

    /// <summary>The texts of opening hours.</summary>
    public static ImmutableArray<StoredText> ToStoredTexts(CentreHours hours) =>
        [.. ErasableTextsOf(hours).Select(it => StoredTextFactory.FromBody(it)).DistinctBy(it => it.Hash)];

    /// <summary>The same hours with the hash of each text.</summary>
    public static CentreHours WithTextsReplacedByHashes(CentreHours hours) =>
        MapTexts(hours, it => StoredTextFactory.Hash("", it));

    /// <summary>The hours from an event with their texts. A text that was erased is missing.</summary>
    public static async Task<CentreHours> ReadWithTexts(
        IEventStore store,
        string stream,
        CentreHours hashed,
        CancellationToken cancellation
    )
    {
        string[] hashes = [.. HashesIn(hashed)];
        if (hashes.Length == 0)
        {
            return hashed;
        }

        var texts = await store.ReadTexts(stream, hashes, cancellation);
        return MapTexts(hashed, it => texts.GetValueOrDefault(it)?.Body);
    }

    /// <summary>The same with texts that have been read already.</summary>
    public static CentreHours WithTexts(CentreHours hashed, Func<string, StoredText?> text) =>
        MapTexts(hashed, it => text(it)?.Body);

    /// <summary>The hashes in hours from an event.</summary>
    public static IEnumerable<string> HashesIn(CentreHours hashed) => ErasableTextsOf(hashed).Distinct();

    private static IEnumerable<string> ErasableTextsOf(CentreHours hours) => erasable.Values(hours);

    private static CentreHours MapTexts(CentreHours hours, Func<string, string?> text) => erasable.Map(hours, text);
}
