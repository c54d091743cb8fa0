using NetworkBackend.DeclaredTexts;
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

    /// <summary>All erasable texts but titles and descriptions, which are stored in pairs.</summary>
    private static readonly ImmutableArray<TextField<OfferingFacts>> lines = OfferingFactsFields
        .All.Erasable()
        .RemoveRange([OfferingFactsFields.TextsTitle, OfferingFactsFields.TextsBody]);

    /// <summary>The texts, to be stored beside the event.</summary>
    public static ImmutableArray<StoredText> ToStoredTexts(OfferingFacts facts) =>
        [
            .. facts
                .Texts.Select(it => StoredTextFactory.ToSearchable(it.Title, it.Body))
                .Concat(lines.Values(facts).Select(it => StoredTextFactory.FromBody(it)))
                .DistinctBy(it => it.Hash),
        ];

    /// <summary>
    /// The same facts with the hash of each text. That of a title and its description takes the place of the title.
    /// </summary>
    public static OfferingFacts ReplaceWithHashes(OfferingFacts facts)
    {
        var texts = facts.Texts.Select(it => it with { Title = StoredTextFactory.Hash(it.Title, it.Body), Body = "" });
        return lines.Map(facts with { Texts = [.. texts] }, it => StoredTextFactory.Hash("", it));
    }

    public static WeeklyException ReplaceWithHashes(WeeklyException exception) =>
        exception.Reason is { } reason ? exception with { Reason = StoredTextFactory.Hash("", reason) } : exception;

    /// <summary>The hashes in facts from an event.</summary>
    public static IEnumerable<string> HashesIn(OfferingFacts hashed) =>
        hashed.Texts.Select(it => it.Title).Concat(lines.Values(hashed)).Distinct();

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
        return lines.Map(hashed with { Texts = [.. texts] }, it => text(it)?.Body);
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
}
