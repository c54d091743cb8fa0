namespace NetworkBackend.Feeds;

/// <summary>
/// The caller who wants to pin or unpin an entry, with the facts that decide about it. Each organisation decides about
/// its own feed.
/// </summary>
/// <param name="By">The caller.</param>
/// <param name="MayReadFeed">True if the feed exists and the caller may read it.</param>
/// <param name="IsCoordinator">True if the caller acts for a coordinator of the feed's network.</param>
/// <param name="IsNetworkClosed">True if the last day of that network has passed.</param>
internal sealed record PinContext(Caller By, FeedId Feed, bool MayReadFeed, bool IsCoordinator, bool IsNetworkClosed)
{
    /// <summary>Why the caller may not do it; null if they may.</summary>
    public Refusal? PermissionRefusal =>
        this switch
        {
            { MayReadFeed: false } => FeedRefusals.NotFound,
            { By.IsOperator: true } => null,
            { Feed: { Centre: null, Network: null } } => FeedRefusals.NotTheOperator,
            { IsOwnFeed: false } => FeedRefusals.NotYours,
            { By.Role: < Role.Editor } => CommonRefusals.NotAnEditor,
            _ => null,
        };

    private bool IsOwnFeed =>
        By.Organisation is { } organisation
        && ((Feed.Centre ?? Feed.Member) == organisation || (Feed.Network is not null && IsCoordinator));
}
