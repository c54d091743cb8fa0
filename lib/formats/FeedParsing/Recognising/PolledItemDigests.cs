using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Formats.FeedParsing.Recognising;

/// <summary>
/// Stores two digests for each item of the last poll, by its first key: one of the original item, one of its text. An
/// item that has not changed at its source changes nothing here, also after an upgrade with a better parser.
/// </summary>
internal static partial class PolledItemDigests
{
    private const int DigestLength = 16;

    /// <summary>
    /// The digest of the original item. Picture URLs are left out, because many change with each request.
    /// </summary>
    /// <remarks>Earlier releases published hidden parts, so an item that has any must count as changed once.</remarks>
    public static string OriginalDigestOf(FeedItem item)
    {
        var original = string.Join(
            '\u0001',
            item.Title,
            item.Url,
            item.Language,
            WithoutPictureUrls(item.ContentHtml),
            WithoutPictureUrls(item.SummaryHtml)
        );

        // The query of a file's URL can be a signature too.
        var files = item.Media.Where(it => !Enclosures.IsPicture(it)).Select(it => it.Url.Split('?')[0]);
        original = string.Join('\u0001', files.Prepend(original));
        return Digest.Of(VisiblePost.HasHiddenParts(item) ? $"{original}\u0001visible" : original, DigestLength);
    }

    /// <summary>The stored digests of an item.</summary>
    /// <param name="language">The language of items that do not name theirs.</param>
    public static string CombinedDigestsOf(CleanItem item, string language) =>
        Digest.Of($"{item.OriginalItemDigest}\n{language}", DigestLength) + TextDigestOf(item);

    /// <summary>True if the item is the same as at the last poll.</summary>
    public static bool IsUnchanged(string? before, string current) =>
        before is not null && before.AsSpan(0, DigestLength).SequenceEqual(current.AsSpan(0, DigestLength));

    /// <summary>
    /// Finds items that have new keys and are otherwise unchanged: some programs generate new ids each time, and sites
    /// move. An item without a date is only matched if all ids have changed at once; otherwise it may be the same text
    /// on another day.
    /// </summary>
    /// <param name="before">The digests of the last poll.</param>
    /// <param name="items">The current items, by first key.</param>
    public static ImmutableDictionary<string, string> OldKeysByNewKey(
        ImmutableDictionary<string, string> before,
        IReadOnlyDictionary<string, CleanItem> items
    )
    {
        var areAllOthers = items.Count > 1 && !items.Keys.Any(before.ContainsKey);
        var gone = before
            .Where(it => !items.ContainsKey(it.Key))
            .GroupBy(it => it.Value[DigestLength..])
            .Where(it => it.Count() == 1)
            .ToDictionary(it => it.Key, it => it.Single().Key);
        return items
            .Where(it => !before.ContainsKey(it.Key) && (it.Value.Published is not null || areAllOthers))
            .GroupBy(it => TextDigestOf(it.Value))
            .Where(it => it.Count() == 1 && gone.ContainsKey(it.Key))
            .ToImmutableDictionary(it => it.Single().Key, it => gone[it.Key]);
    }

    private static string TextDigestOf(CleanItem item) =>
        Digest.Of(
            $"{Fingerprint.Normalise(item.KeyTitle)}\n{Fingerprint.Normalise(item.PlainBody)}\n{item.Published:O}",
            DigestLength
        );

    private static string? WithoutPictureUrls(string? html) =>
        html is null ? null : PictureUrlPattern().Replace(html, "");

    [GeneratedRegex("""\ssrc(?:set)?\s*=\s*(?:"[^"]*"|'[^']*')""", RegexOptions.IgnoreCase)]
    private static partial Regex PictureUrlPattern();
}
