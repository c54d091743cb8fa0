using NetworkBackend.DeclaredTexts;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Search;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>
/// Keeps what people wrote about offerings out of the event log: it may name somebody, and must be erasable. Events
/// have the hash of each text.
/// </summary>
internal static class OfferingTexts
{
    /// <summary>Without a price, pages would say that it is free.</summary>
    public const string UnknownPrice = "Spør oss om prisen";

    /// <summary>Keeps a tag apart from another text with the same words, which has no search term.</summary>
    private const string TagTitle = "#";

    /// <summary>All erasable texts but tags, and titles and descriptions, which are stored in pairs.</summary>
    private static readonly ImmutableArray<TextField<OfferingFacts>> lines = OfferingFactsFields
        .All.Erasable()
        .RemoveRange([OfferingFactsFields.TextsTitle, OfferingFactsFields.TextsBody, OfferingFactsFields.Tags]);

    /// <summary>The texts, to be stored beside the event.</summary>
    public static ImmutableArray<StoredText> ToStoredTexts(OfferingFacts facts) =>
        [
            .. facts
                .Texts.Select(it => StoredTextFactory.ToSearchable(it.Title, it.Body))
                .Concat(lines.Values(facts).Select(it => StoredTextFactory.FromBody(it)))
                .Concat(OfferingFactsFields.Tags.Values(facts).Where(IsFreeTag).Select(ToStoredTag))
                .DistinctBy(it => it.Hash),
        ];

    /// <summary>
    /// The same facts with the hash of each text. That of a title and its description takes the place of the title.
    /// </summary>
    public static OfferingFacts ReplaceWithHashes(OfferingFacts facts)
    {
        var texts = facts.Texts.Select(it => it with { Title = StoredTextFactory.Hash(it.Title, it.Body), Body = "" });
        var tagged = OfferingFactsFields.Tags.Map(facts, it => IsFreeTag(it) ? ToStoredTag(it).Hash : it);
        return lines.Map(tagged with { Texts = [.. texts] }, it => StoredTextFactory.Hash("", it));
    }

    public static WeeklyException ReplaceWithHashes(WeeklyException exception) =>
        exception.Reason is { } reason ? exception with { Reason = StoredTextFactory.Hash("", reason) } : exception;

    /// <summary>The hashes in facts from an event.</summary>
    public static IEnumerable<string> HashesIn(OfferingFacts hashed) =>
        hashed.Texts.Select(it => it.Title).Concat(lines.Values(hashed)).Concat(TagHashesIn(hashed)).Distinct();

    /// <summary>Suggested tags name nobody, and are in the event itself. So are all tags from before 0.16.0.</summary>
    public static IEnumerable<string> TagHashesIn(OfferingFacts hashed) =>
        OfferingFactsFields.Tags.Values(hashed).Where(IsHash);

    /// <summary>The facts from an event with their texts. Those that were erased are missing.</summary>
    public static OfferingFacts WithTexts(OfferingFacts hashed, Func<string, StoredText?> text)
    {
        var texts =
            from hashedText in hashed.Texts
            let storedText = text(hashedText.Title)
            where storedText is not null
            select hashedText with
            {
                Title = storedText.Title,
                Body = storedText.Body,
            };
        var tagged = OfferingFactsFields.Tags.Map(hashed, it => IsHash(it) ? text(it)?.Body : it);
        return lines.Map(tagged with { Texts = [.. texts] }, it => text(it)?.Body);
    }

    /// <summary>
    /// The facts after a restore has deleted texts. They are known to be outdated, so they count as unchecked: the site
    /// asks people to ring first, and the centre gets a task. Reasons and notes of dates do not count, because they are also
    /// deleted when they are old.
    /// </summary>
    /// <param name="hashed">The facts in the backup.</param>
    /// <param name="left">The same with the texts that are left.</param>
    public static OfferingFacts MarkUncheckedIfTextsLost(OfferingFacts hashed, OfferingFacts left)
    {
        var hasLostText = HashesIn(hashed with { Times = WeeklyTimes.None, Notes = [] })
            .Except(HashesIn(ReplaceWithHashes(left)))
            .Any();
        if (!hasLostText)
        {
            return left;
        }

        return left with
        {
            Texts = left.Texts.IsEmpty ? [new("nb", ErasedTexts.Untitled, "")] : left.Texts,
            Price = hashed.Price is null ? null : left.Price ?? UnknownPrice,
            Checked = null,
        };
    }

    private static bool IsFreeTag(string tag) => SuggestedTag.IsFree(SuggestedTag.KeyOf(tag));

    /// <summary>A tag has at most 60 characters.</summary>
    private static bool IsHash(string tag) => tag.Length == 64 && tag.All(char.IsAsciiHexDigitLower);

    private static StoredText ToStoredTag(string tag) =>
        new(StoredTextFactory.Hash(TagTitle, tag), TagTitle, Summary: "", tag)
        {
            SearchIndexTerms = SearchLabelTerms.TagTerm(tag),
        };
}
