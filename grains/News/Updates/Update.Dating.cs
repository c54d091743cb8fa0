using NetworkBackend.Outcomes;

namespace NetworkBackend.Updates;

/// <summary>The date of an update that was first published elsewhere.</summary>
internal sealed partial record Update
{
    /// <summary>A website that sends a post as it publishes it can have a clock that is a little ahead.</summary>
    private static readonly TimeSpan clockSkew = TimeSpan.FromMinutes(5);

    /// <summary>New Year 1990 in Norway. Feeds cannot sort earlier dates.</summary>
    private static readonly DateTimeOffset earliestDate = new(1990, 1, 1, 0, 0, 0, TimeSpan.FromHours(1));

    /// <summary>When it was published with an original date, or reinstated.</summary>
    public DateTimeOffset? Entered { get; init; }

    private static UpdatePublished PublicationOf(
        ContentHashes said,
        DateTimeOffset? firstPublished,
        DateTimeOffset now
    ) => said.OriginalDate is { } original && original < now ? new(original, At: now) : new(firstPublished ?? now);

    private Refusal? CheckOriginalDate(ContentHashes said, DateTimeOffset now) =>
        said.OriginalDate == Said.OriginalDate ? null
        : Published is not null ? UpdateRefusals.OriginalDateFixed
        : said.OriginalDate < earliestDate || said.OriginalDate > now + clockSkew ? UpdateRefusals.OriginalDateInvalid
        : null;
}
