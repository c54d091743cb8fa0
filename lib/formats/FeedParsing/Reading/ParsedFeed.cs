namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>The format of a source's document.</summary>
internal enum SourceFormat
{
    /// <summary>An unknown format.</summary>
    None,

    /// <summary>An HTML page.</summary>
    Page,
    Rss,

    /// <summary>RSS based on RDF: 0.90, 1.0 and 1.1.</summary>
    Rdf,
    Atom,
    JsonFeed,
}

/// <summary>A parsed feed. Its content must be cleaned before it is displayed.</summary>
internal sealed record ParsedFeed
{
    public SourceFormat Format { get; init; }

    /// <summary>The version in the feed, such as 2.0; null if it is missing.</summary>
    public string? Version { get; init; }

    /// <summary>Plain text.</summary>
    public string? Title { get; init; }

    /// <summary>The primary language subtag, such as nb. Never no.</summary>
    public string? Language { get; init; }

    /// <summary>The page that the feed belongs to.</summary>
    public string? HomePageUrl { get; init; }

    /// <summary>The program that generated it.</summary>
    public string? Generator { get; init; }

    /// <summary>Its own URL, which is the topic of a WebSub subscription.</summary>
    public string? SelfUrl { get; init; }

    public ImmutableArray<string> WebSubHubUrls { get; init; } = [];

    /// <summary>How often it may be polled.</summary>
    public FeedPollingLimits PollingLimits { get; init; } = FeedPollingLimits.None;

    /// <summary>When it was generated, if it says so.</summary>
    public DateTimeOffset? GeneratedAt { get; init; }

    /// <summary>Its items, in the order of the feed.</summary>
    public ImmutableArray<FeedItem> Items { get; init; } = [];

    /// <summary>The feeds that an HTML page links to.</summary>
    public ImmutableArray<LinkedFeed> DiscoveredFeeds { get; init; } = [];

    public ImmutableArray<Flaw> Flaws { get; init; } = [];
}

/// <summary>How often a feed may be polled.</summary>
/// <param name="AtMostEvery">The shortest interval, from <c>ttl</c> or the syndication module.</param>
/// <param name="SkipHours">Hours in UTC, 0 to 23, in which it does not change.</param>
/// <param name="SkipDays">Days on which it does not change.</param>
internal sealed record FeedPollingLimits(
    TimeSpan? AtMostEvery,
    ImmutableArray<int> SkipHours,
    ImmutableArray<DayOfWeek> SkipDays
)
{
    public static FeedPollingLimits None { get; } = new(AtMostEvery: null, SkipHours: [], SkipDays: []);
}

/// <summary>A feed that an HTML page links to.</summary>
internal sealed record LinkedFeed(string Address, string? Title, string Type);
