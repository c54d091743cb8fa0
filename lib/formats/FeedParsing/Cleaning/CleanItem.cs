using NetworkBackend.Updates;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>An item that is safe to display: without scripts, trackers and additions of programs.</summary>
/// <param name="Id">The id in the feed.</param>
/// <param name="Title">
/// Plain text in one line. A generated title has at most <see cref="FeedItemTitles.MaxGeneratedLength"/> characters.
/// </param>
/// <param name="MarkdownBody">Markdown; empty for an item with only a title.</param>
/// <param name="PlainBody">All its words as plain text, also captions. Stored keys are derived from it.</param>
/// <param name="Url">Its URL without tracking parameters.</param>
/// <param name="Published">The publication time; null if it is missing or implausible.</param>
/// <param name="Language">The primary language subtag; null if it is unknown.</param>
/// <param name="PictureUrls">The URLs of its pictures. The text contains none.</param>
/// <param name="OriginalItemDigest">A digest of the original item, which changes with any part of it.</param>
internal sealed record CleanItem(
    string? Id,
    string Title,
    string MarkdownBody,
    string PlainBody,
    string? Url,
    DateTimeOffset? Published,
    string? Language,
    ImmutableArray<string> AuthorNames,
    ImmutableArray<string> PictureUrls,
    string OriginalItemDigest = ""
)
{
    /// <summary>
    /// Its title before a sentence was completed or a notice removed. Stored keys are derived from it.
    /// </summary>
    public string KeyTitle { get; init; } = Title;

    /// <summary>Those of <see cref="PictureUrls"/> that are neither small icons nor previews of another.</summary>
    public ImmutableArray<string> PhotoUrls { get; init; } = [];

    /// <summary>Its sound and films, as in podcasts.</summary>
    public ImmutableArray<MediaLink> MediaLinks { get; init; } = [];

    /// <summary>True if its website asks for a password, and the text is only the notice of that.</summary>
    public bool IsProtected { get; init; }

    /// <summary>The pictures in its text, with their captions. <see cref="MarkdownBody"/> has none of these.</summary>
    public ImmutableArray<HtmlFigure> Figures { get; init; } = [];

    /// <summary>True if the feed gives only its beginning, or a summary.</summary>
    public bool IsSummary { get; init; }
}

/// <summary>An item that is not imported.</summary>
/// <param name="Link">Its URL, if it has one.</param>
/// <param name="DropCode">One of <see cref="DropCodes"/>.</param>
internal sealed record DroppedFeedItem(string? Link, string DropCode);

/// <summary>Why an item is not imported. The codes are public and never change.</summary>
internal static class DropCodes
{
    /// <summary>It has no text and no pictures.</summary>
    public const string Empty = "item.empty";

    /// <summary>It only says that the content is not available.</summary>
    public const string Placeholder = "item.placeholder";

    /// <summary>
    /// The feed contains it twice: with the same id or URL or, if it has neither, with the same text on the same day.
    /// The first one is imported.
    /// </summary>
    public const string Repeated = "item.repeated";

    /// <summary>The centre has published the same itself.</summary>
    public const string SaidHere = "item.said_here";

    /// <summary>It was imported from another source of the centre, which is still followed.</summary>
    public const string FromAnotherSource = "item.from_another_source";
}

/// <summary>The result of cleaning a feed.</summary>
/// <param name="Items">In the order of the feed.</param>
/// <param name="DroppedItems">The items that are not imported.</param>
/// <param name="AreAllItemDatesEqual">True if all items have the same date, which is then ignored.</param>
internal sealed record CleanFeed(
    ImmutableArray<CleanItem> Items,
    ImmutableArray<DroppedFeedItem> DroppedItems,
    bool AreAllItemDatesEqual
);
