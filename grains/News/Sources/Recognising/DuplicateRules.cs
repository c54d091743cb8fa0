using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Recognising;

namespace NetworkBackend.Sources.Recognising;

/// <summary>The text of an item or an update.</summary>
/// <param name="Text">Its text as plain text; the title if it has none.</param>
internal sealed record NewsText(string Title, string Text)
{
    public string TitleAndText => $"{Title}\n{Text}";
}

/// <summary>
/// Decides what is a duplicate. An equal text or URL alone is no proof: different news often has one text ("Les mer på
/// nettsiden vår"), one page for all items, or the same invitation every week, and an item that is merged by mistake is
/// lost unnoticed. The first rule that applies decides:
/// <list type="number">
/// <item>The number of a Facebook post decides, wherever the post is shown.</item>
/// <item>Within one source, ids decide if both items have one, and URLs otherwise. Two ids or two URLs are two items,
/// whatever their texts.</item>
/// <item>Between sources, the URL decides, unless several items have it.</item>
/// <item>Within one source, the time of publication decides next, unless several items have it.</item>
/// <item>Otherwise equal words decide, if both were published at about the same time. A likeness only asks staff,
/// because one word can turn an invitation into a cancellation.</item>
/// </list>
/// Pure.
/// </summary>
internal static partial class DuplicateRules
{
    /// <summary>The maximum time between duplicates. Less than a week, so that weekly invitations stay apart.</summary>
    public static readonly TimeSpan Near = TimeSpan.FromDays(5);

    /// <summary>The limit for a post that appears again with another URL: it keeps its own time.</summary>
    private static readonly TimeSpan sameDay = TimeSpan.FromHours(12);

    /// <summary>True if the keys prove that an item and an update are different, whatever their texts.</summary>
    /// <param name="item">The keys of the item. None of its stronger keys belongs to the update.</param>
    /// <param name="from">The source of the update; null if it was written here.</param>
    public static bool AreDistinctByKeys(
        SourceId source,
        ImmutableArray<string> item,
        SourceId? from,
        ImmutableArray<string> update
    )
    {
        var ids = StoredKeyPrefixes.IdPrefixOf(source);
        var areTwoPosts =
            HasKeyWithPrefix(item, StoredKeyPrefixes.Post) && HasKeyWithPrefix(update, StoredKeyPrefixes.Post);

        // Imported before ids were stored by source.
        var hasLegacyId =
            from == source
            && HasKeyWithPrefix(update, StoredKeyPrefixes.Guid)
            && !HasKeyWithPrefix(update, StoredKeyPrefixes.Id);
        var haveTwoIds = HasKeyWithPrefix(item, ids) && (HasKeyWithPrefix(update, ids) || hasLegacyId);

        var shareAddress = item.Any(it =>
            it.StartsWith(StoredKeyPrefixes.Address, StringComparison.Ordinal) && update.Contains(it)
        );
        var haveTwoAddresses =
            HasKeyWithPrefix(item, StoredKeyPrefixes.Address)
            && HasKeyWithPrefix(update, StoredKeyPrefixes.Address)
            && !shareAddress;
        return areTwoPosts || haveTwoIds || (from == source && haveTwoAddresses);
    }

    /// <summary>
    /// True if an item adds nothing to known news: its text has the same words, and its title repeats the beginning of
    /// the known title or text.
    /// </summary>
    public static bool Repeats(NewsText item, NewsText known)
    {
        string[] words = [.. Fingerprint.SplitIntoWords(item.Text)];
        if (words.Length == 0 || !words.SequenceEqual(Fingerprint.SplitIntoWords(known.Text)))
        {
            return false;
        }

        string[] title = [.. Fingerprint.SplitIntoWords(item.Title)];
        return BeginsWithTitle(known.Title) || BeginsWithTitle(known.Text);

        bool BeginsWithTitle(string text) => Fingerprint.SplitIntoWords(text).Take(title.Length).SequenceEqual(title);
    }

    /// <summary>True if two equal texts are close enough in time to be the same news.</summary>
    /// <param name="published">When one was published; null if it is unknown.</param>
    /// <param name="known">When the other was published.</param>
    /// <param name="isOfOneSource">
    /// True if both are from one source, which only repeats an item when its URL changes each time.
    /// </param>
    public static bool AreCloseInTime(
        NewsText text,
        DateTimeOffset? published,
        DateTimeOffset known,
        bool isOfOneSource
    ) =>
        published is not { } at
        || (at - known).Duration()
            <= (isOfOneSource || RelativeDayWordsPattern().IsMatch(text.TitleAndText) ? sameDay : Near);

    /// <summary>True unless two dates tell posts apart. One may lack its time of day, or its time zone.</summary>
    public static bool MayHaveSameDate(DateTimeOffset? published, DateTimeOffset known) =>
        published is not { } at || (at - known).Duration() < TimeSpan.FromDays(1);

    /// <summary>
    /// True if a page without ids has a new item, such as next week's programme: another title, published days later.
    /// </summary>
    public static bool IsNewItemOnSamePage(
        string title,
        DateTimeOffset? published,
        string knownTitle,
        DateTimeOffset known
    ) =>
        published is { } at
        && (at - known).Duration() > Near
        && Fingerprint.Normalise(title) != Fingerprint.Normalise(knownTitle);

    private static bool HasKeyWithPrefix(ImmutableArray<string> keys, string beginning) =>
        keys.Any(it => it.StartsWith(beginning, StringComparison.Ordinal));

    [GeneratedRegex(
        @"\b(?:i\s+(?:dag|kveld|morgen|morgon|natt|ettermiddag)|today|tonight|tomorrow|odne|ihttin)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex RelativeDayWordsPattern();
}
