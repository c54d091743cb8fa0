using System.Collections.Immutable;

namespace NetworkBackend.Sources.Reading;

/// <summary>An item of a feed. Its URLs are absolute, with http or https. Its HTML is not safe.</summary>
internal sealed record FeedItem
{
    /// <summary>The id in the feed; null if it has none.</summary>
    public string? Id { get; init; }

    /// <summary>Plain text in one line.</summary>
    public string? Title { get; init; }

    public string? Address { get; init; }

    /// <summary>HTML.</summary>
    public string? Content { get; init; }

    /// <summary>HTML.</summary>
    public string? Summary { get; init; }

    /// <summary>The base URL of relative links in the HTML.</summary>
    public string? Base { get; init; }

    /// <summary>Names only.</summary>
    public ImmutableArray<string> Authors { get; init; } = [];

    public FeedDate? Published { get; init; }
    public FeedDate? Updated { get; init; }

    /// <summary>The primary language subtag of the item or the feed, such as nb.</summary>
    public string? Language { get; init; }

    public ImmutableArray<string> Categories { get; init; } = [];
    public ImmutableArray<FeedMedia> Media { get; init; } = [];

    /// <summary>The feed that it was copied from, if it says so.</summary>
    public FeedOrigin? Origin { get; init; }
}

/// <summary>A date of an item.</summary>
/// <param name="Instant">The time in UTC.</param>
/// <param name="IsDay">True if the feed has only the day. The instant is then its beginning.</param>
internal sealed record FeedDate(DateTimeOffset Instant, bool IsDay);

/// <summary>A file that belongs to an item.</summary>
/// <param name="Address">Its URL.</param>
/// <param name="Type">Its media type in the feed.</param>
/// <param name="Length">Its size in the feed, in bytes.</param>
/// <param name="IsImage">True if the feed describes it as an image.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Seconds">The length of sound or film.</param>
internal sealed record FeedMedia(
    string Address,
    string? Type,
    long? Length,
    bool IsImage,
    string? Title,
    int? Seconds = null
);

/// <summary>The feed that an item was copied from.</summary>
internal sealed record FeedOrigin(string? Id, string? Title, string? Address);
