using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace NetworkBackend.Sources.Recognising;

/// <summary>The text of an item or an update.</summary>
/// <param name="Text">Its text as plain text; the title if it has none.</param>
internal sealed record NewsText(string Title, string Text)
{
    public string Whole => $"{Title}\n{Text}";
}

/// <summary>
/// Decides what is a duplicate. An equal text or URL alone is no proof: different news often has one text ("Les mer på nettsiden vår"), one page for all
/// items, or the same invitation every week, and an item that is merged by mistake is lost unnoticed. The first rule that applies decides:
/// <list type="number">
/// <item>The number of a Facebook post decides, wherever the post is shown.</item>
/// <item>Within one source, ids decide if both items have one, and URLs otherwise. Two ids or two URLs are two items, whatever their texts.</item>
/// <item>Between sources, the URL decides, unless several items have it.</item>
/// <item>Otherwise the texts and titles decide: they must be alike, contain the same numbers, days and months, and be published at about the same time.</item>
/// </list>
/// Pure.
/// </summary>
internal static partial class DuplicateRules
{
    /// <summary>The maximum time between duplicates. Less than a week, so that weekly invitations stay apart.</summary>
    public static readonly TimeSpan Near = TimeSpan.FromDays(5);

    /// <summary>The limit for a post that appears again with another URL: it keeps its own time.</summary>
    private static readonly TimeSpan sameDay = TimeSpan.FromHours(12);

    /// <summary>The number of letters and digits from which a text can be compared without its title.</summary>
    private const int LongEnough = 60;

    // csharpier-ignore
    private static readonly FrozenSet<string> small = FrozenSet.Create(
        StringComparer.Ordinal,
        "og", "i", "på", "til", "en", "et", "ei", "ein", "eit", "å", "er", "for", "av", "fra", "frå", "med", "om", "vi", "du", "de", "dere", "dykk", "det",
        "den", "som", "les", "mer", "meir", "her", "nå", "no",
        "velkommen", "velkomen", "the", "an", "and", "of", "to", "in", "on", "at", "with", "welcome");

    /// <summary>True if the keys prove that an item and an update are different, whatever their texts.</summary>
    /// <param name="source">The source of the item.</param>
    /// <param name="item">The keys of the item. None of its stronger keys belongs to the update.</param>
    /// <param name="from">The source of the update; null if it was written here.</param>
    /// <param name="update">The keys of the update.</param>
    public static bool AreTwo(
        SourceId source,
        ImmutableArray<string> item,
        SourceId? from,
        ImmutableArray<string> update
    )
    {
        var ids = KeyNames.IdsOf(source);
        var areTwoPosts = Has(item, KeyNames.Post) && Has(update, KeyNames.Post);

        // Imported before ids were stored by source.
        var hasLegacyId = from == source && Has(update, KeyNames.Guid) && !Has(update, KeyNames.Id);
        var haveTwoIds = Has(item, ids) && (Has(update, ids) || hasLegacyId);

        var shareAddress = item.Any(it =>
            it.StartsWith(KeyNames.Address, StringComparison.Ordinal) && update.Contains(it)
        );
        var haveTwoAddresses = Has(item, KeyNames.Address) && Has(update, KeyNames.Address) && !shareAddress;
        return areTwoPosts || haveTwoIds || (from == source && haveTwoAddresses);
    }

    /// <summary>True if two texts with their titles are the same news.</summary>
    public static bool SayTheSame(NewsText one, NewsText other) =>
        TextSimilarity.When(one.Whole).SetEquals(TextSimilarity.When(other.Whole))
        && TextSimilarity.Of(one.Text, other.Text) >= TextSimilarity.Same
        && TitlesAgree(one, other);

    /// <summary>True if two equal texts are close enough in time to be the same news.</summary>
    /// <param name="published">When one was published; null if it is unknown.</param>
    /// <param name="known">When the other was published.</param>
    /// <param name="isOfOneSource">True if both are from one source, which only repeats an item when its URL changes each time.</param>
    public static bool AreNear(NewsText text, DateTimeOffset? published, DateTimeOffset known, bool isOfOneSource) =>
        published is not { } at
        || (at - known).Duration() <= (isOfOneSource || SaysToday().IsMatch(text.Whole) ? sameDay : Near);

    /// <summary>True unless two dates tell posts apart. One may lack its time of day, or its time zone.</summary>
    public static bool HaveOneDate(DateTimeOffset? published, DateTimeOffset known) =>
        published is not { } at || (at - known).Duration() < TimeSpan.FromDays(1);

    /// <summary>True if a page without ids has a new item, such as next week's programme: another title, published days later.</summary>
    public static bool IsNextOnPage(string title, DateTimeOffset? published, string knownTitle, DateTimeOffset known) =>
        published is { } at
        && (at - known).Duration() > Near
        && Fingerprint.Normal(title) != Fingerprint.Normal(knownTitle);

    /// <summary>
    /// True if neither title adds anything that the other item does not contain. A title that is only the beginning of its own text was generated. It cannot be
    /// compared, and a long text does not need it.
    /// </summary>
    private static bool TitlesAgree(NewsText one, NewsText other) =>
        ((IsBeginning(one) || IsBeginning(other)) && Fingerprint.Normal(one.Text).Length >= LongEnough)
        || (IsSaidBy(one.Title, other) && IsSaidBy(other.Title, one));

    private static bool IsBeginning(NewsText text) =>
        Fingerprint.Normal(text.Text).StartsWith(Fingerprint.Normal(text.Title), StringComparison.Ordinal);

    private static bool IsSaidBy(string title, NewsText other)
    {
        string[] words = [.. Fingerprint.Words(title)];
        string[] saying = [.. words.Where(it => !small.Contains(it))];
        var otherWords = Fingerprint.Words(other.Whole).ToHashSet(StringComparer.Ordinal);
        return (saying.Length > 0 ? saying : words).All(otherWords.Contains);
    }

    private static bool Has(ImmutableArray<string> keys, string beginning) =>
        keys.Any(it => it.StartsWith(beginning, StringComparison.Ordinal));

    [GeneratedRegex(
        @"\b(?:i\s+(?:dag|kveld|morgen|morgon|natt|ettermiddag)|today|tonight|tomorrow|odne|ihttin)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex SaysToday();
}
