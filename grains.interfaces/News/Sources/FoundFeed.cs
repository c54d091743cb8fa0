namespace NetworkBackend.Sources;

/// <summary>The request to find the feed of a website.</summary>
/// <param name="Centre">The centre that would import its news.</param>
/// <param name="Address">The absolute http or https URL of a feed, or of any page of the website.</param>
[GenerateSerializer, Immutable, Alias("feed-search")]
public sealed partial record FeedSearch(OrganisationId Centre, string Address);

/// <summary>The feed of news that belongs to an address.</summary>
/// <param name="Address">The URL of the feed.</param>
/// <param name="Title">Its title; null if it has none.</param>
/// <param name="NewestTitles">The titles of its first few items.</param>
/// <param name="NeedsConfirmation">
/// False for a feed, a front page or a category that has news. The feed of any other page can have other news than the
/// page shows.
/// </param>
[GenerateSerializer, Immutable, Alias("found-feed")]
public sealed partial record FoundFeed(
    string Address,
    string? Title,
    ImmutableArray<string> NewestTitles,
    bool NeedsConfirmation
);
