namespace NetworkBackend.Updates;

/// <summary>The date of an update that was first published elsewhere.</summary>
internal sealed partial record Update
{
    /// <summary>A website that sends a post as it publishes it can have a clock that is a little ahead.</summary>
    private static readonly TimeSpan clockSkew = TimeSpan.FromMinutes(5);

    /// <summary>New Year 1990 in Norway. Feeds cannot sort earlier dates.</summary>
    private static readonly DateTimeOffset earliestDate = new(1990, 1, 1, 0, 0, 0, TimeSpan.FromHours(1));

    private static UpdatePublished CreatePublishedEvent(
        ContentHashes hashes,
        DateTimeOffset? firstPublished,
        DateTimeOffset now
    ) => hashes.OriginalDate is { } original && original < now ? new(original, At: now) : new(firstPublished ?? now);

    private Refusal? CheckOriginalDate(ContentHashes hashes, DateTimeOffset now)
    {
        if (hashes.OriginalDate == Hashes.OriginalDate)
        {
            return null;
        }

        if (Published is not null)
        {
            return UpdateRefusals.OriginalDateFixed;
        }

        var isOutOfRange = hashes.OriginalDate < earliestDate || hashes.OriginalDate > now + clockSkew;
        return isOutOfRange ? UpdateRefusals.OriginalDateInvalid : null;
    }
}
