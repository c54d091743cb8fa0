namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>An item of a feed. Its URLs are absolute, with http or https. Its HTML is not safe.</summary>
internal sealed record FeedItem
{
    /// <summary>The id in the feed; null if it has none.</summary>
    public string? Id { get; init; }

    /// <summary>Plain text in one line.</summary>
    public string? Title { get; init; }

    public string? Url { get; init; }

    public string? ContentHtml { get; init; }

    public string? SummaryHtml { get; init; }

    /// <summary>The base URL of relative links in the HTML.</summary>
    public string? BaseUrl { get; init; }

    /// <summary>Names only.</summary>
    public ImmutableArray<string> AuthorNames { get; init; } = [];

    public FeedDate? Published { get; init; }
    public FeedDate? Updated { get; init; }

    /// <summary>The primary language subtag of the item or the feed, such as nb.</summary>
    public string? Language { get; init; }

    public ImmutableArray<string> Categories { get; init; } = [];
    public ImmutableArray<FeedMedia> Media { get; init; } = [];

    /// <summary>The feed that it was copied from, if it says so.</summary>
    public FeedOrigin? OriginFeed { get; init; }
}

/// <summary>A date of an item.</summary>
/// <param name="Instant">The time in UTC.</param>
/// <param name="IsDateOnly">True if the feed has only the day. The instant is then its beginning.</param>
internal sealed record FeedDate(DateTimeOffset Instant, bool IsDateOnly);

/// <summary>A file that belongs to an item.</summary>
/// <param name="Length">Its size in the feed, in bytes.</param>
/// <param name="IsImage">True if the feed describes it as an image.</param>
/// <param name="Title">Plain text.</param>
/// <param name="DurationInSeconds">The length of sound or film.</param>
internal sealed record FeedMedia(
    string Url,
    string? MediaType,
    long? Length,
    bool IsImage,
    string? Title,
    int? DurationInSeconds = null
);

/// <summary>The feed that an item was copied from.</summary>
internal sealed record FeedOrigin(string? Id, string? Title, string? Url);
