using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Feeds;

/// <summary>The caller who wants to pin or unpin an entry, with the facts that decide about it. Each organisation decides about its own feed.</summary>
/// <param name="By">The caller.</param>
/// <param name="Feed">The feed.</param>
/// <param name="MayRead">True if the feed exists and the caller may read it.</param>
/// <param name="Coordinates">True if the caller acts for a coordinator of the feed's network.</param>
/// <param name="IsClosed">True if the last day of that network has passed.</param>
internal sealed record PinContext(Caller By, FeedId Feed, bool MayRead, bool Coordinates, bool IsClosed)
{
    /// <summary>Why the caller may not do it; null if they may.</summary>
    public Refusal? Refusal => this switch
    {
        { MayRead: false } => FeedRefusals.NotFound,
        { By.IsOperator: true } => null,
        { Feed: { Centre: null, Network: null } } => FeedRefusals.NotTheOperator,
        { IsOwn: false } => FeedRefusals.NotYours,
        { By.Role: < Role.Editor } => CommonRefusals.NotAnEditor,
        _ => null,
    };

    private bool IsOwn =>
        By.Organisation is { } organisation && ((Feed.Centre ?? Feed.Member) == organisation || (Feed.Network is not null && Coordinates));
}

/// <summary>The refusals of a feed. Their codes are public and never change.</summary>
internal static class FeedRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "feed.not_found",
        "The feed does not exist. Feeds are `joint`, `all`, and those of existing centres, networks and topics. `/v1/feeds` lists those with entries.");
    public static Refusal NoEntry { get; } = new(
        RefusalKind.NotFound, "feed.no_entry", "The update is not in this feed, so it cannot be pinned there. Read the feed to see its entries.");
    public static Refusal NotYours { get; } = new(
        RefusalKind.Forbidden, "feed.not_yours",
        "Only editors of the centre can pin entries in its feed. For a network's feeds, these are editors of its coordinators. Use such a key.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "feed.not_operator",
        "Only operators can pin entries in the feeds `joint` and `all` and in feeds of topics. Pin it in your own feed, or ask an operator.");
    public static Refusal PinPast { get; } = new(
        RefusalKind.Invalid, "feed.pin_past", "The time has passed. Send a future time in `until`. To unpin an entry, delete the pin.");
    public static Refusal TooManyPins { get; } = new(
        RefusalKind.Conflict, "feed.too_many_pins", "A feed has at most ten pinned entries. Unpin one first. `pinned` on the feed's first page lists them.");
}
