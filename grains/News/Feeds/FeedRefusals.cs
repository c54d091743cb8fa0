namespace NetworkBackend.Feeds;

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
