using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Feeds;

internal static class FeedOperations
{
    private static readonly Access staff = Access.Of(Role.Reader, "a member of the network");
    private static readonly Access editors = Access.Of(Role.Editor, "the centre, or a coordinator of the network, whose feed it is");

    public static Operation GetActivityFeed { get; } = Operation.Read(
        "getActivityFeed", "Returns what is on next as RSS, soonest first, for other websites: activities, and the next date of each group and drop-in.")
        with { IsSubscribable = true, MayBeMissing = true, Cost = RequestCosts.Page };
    public static Operation GetFeedFile { get; } = Operation.Read(
        "getFeedFile", "Returns a shared feed as RSS, Atom, JSON Feed or HTML.")
        with { IsSubscribable = true, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedFileOf { get; } = Operation.Read(
        "getFeedFileOf", "Returns the feed of a centre, a network or a topic as RSS, Atom, JSON Feed or HTML.")
        with { IsSubscribable = true, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedFileOfMembers { get; } = Operation.Read(
        "getFeedFileOfMembers", "Returns the feed for a network's members as RSS, Atom, JSON Feed or HTML.").For(staff)
        with { PermissionForMore = UpdatePermissions.Read, IsSubscribable = true, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedArchive { get; } = Operation.Read(
        "getFeedArchive", "Returns an archive page of a shared feed (RFC 5005).") with { MayBeGone = true, MayBeElsewhere = true, Cost = RequestCosts.Page };
    public static Operation GetFeedArchiveOf { get; } = Operation.Read(
        "getFeedArchiveOf", "Returns an archive page of the feed of a centre, a network or a topic (RFC 5005).")
        with { MayBeGone = true, MayBeElsewhere = true, Cost = RequestCosts.Page };
    public static Operation GetFeedArchiveOfMembers { get; } = Operation.Read(
        "getFeedArchiveOfMembers", "Returns an archive page of the feed for a network's members (RFC 5005).").For(staff)
        with { PermissionForMore = UpdatePermissions.Read, MayBeGone = true, MayBeElsewhere = true, Cost = RequestCosts.Page };
    public static Operation GetFeedDirectory { get; } = Operation.Read("getFeedDirectory", "Returns all public feeds as OPML, for import into a feed reader.");
    public static Operation GetFeedsPage { get; } = Operation.Read("getFeedsPage", "Returns an HTML page with all public feeds.");
    public static Operation GetUpdatePage { get; } = Operation.Read(
        "getUpdatePage", "Returns a public update as HTML. Links in feeds lead here.") with { MayBeGone = true, MayBeElsewhere = true };
    public static Operation ListFeeds { get; } = Operation.Read("listFeeds", "Lists the feeds.") with { PermissionForMore = UpdatePermissions.Read };
    public static Operation GetFeed { get; } = Operation.Read(
        "getFeed", "Returns a feed of the whole network, newest first.") with { Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedOf { get; } = Operation.Read(
        "getFeedOf", "Returns the feed of a centre, a network or a topic, newest first.") with { Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedOfMembers { get; } = Operation.Read(
        "getFeedOfMembers", "Returns the feed for a network's members, newest first. Only for its members.").For(staff)
        with { PermissionForMore = UpdatePermissions.Read, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetWall { get; } = Operation.Read(
        "getWall", "Returns data for the front page: the newest joint entries, and each centre's newest entry with its age.");
    public static Operation PinEntry { get; } = Operation.Write(
        "pinEntry", "Pins an entry in a feed of the whole network until a given time.", "feeds.pin").For(Access.Operators);
    public static Operation UnpinEntry { get; } = Operation.Write(
        "unpinEntry", "Unpins an entry in a feed of the whole network.", "feeds.pin", 204).For(Access.Operators);
    public static Operation PinEntryOf { get; } = Operation.Write(
        "pinEntryOf", "Pins an entry in the feed of a centre, a network or a topic until a given time.", "feeds.pin").For(editors);
    public static Operation UnpinEntryOf { get; } = Operation.Write(
        "unpinEntryOf", "Unpins an entry in the feed of a centre, a network or a topic.", "feeds.pin", 204).For(editors);
    public static Operation PinEntryOfMembers { get; } = Operation.Write(
        "pinEntryOfMembers", "Pins an entry in the feed for a network's members until a given time.", "feeds.pin").For(editors);
    public static Operation UnpinEntryOfMembers { get; } = Operation.Write(
        "unpinEntryOfMembers", "Unpins an entry in the feed for a network's members.", "feeds.pin", 204).For(editors);
}
