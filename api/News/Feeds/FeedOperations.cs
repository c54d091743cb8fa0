using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Feeds;

internal static class FeedOperations
{
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "a member of the network");
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the centre, or a coordinator of the network, whose feed it is");

    public static Operation GetActivityFeed { get; } = Operation.CreateRead(
        "getActivityFeed", "Returns what is on next as RSS, soonest first, for other websites: activities, and the next date of each group and drop-in.")
        with { IsSubscribable = true, MayBeMissing = true, Cost = RequestCosts.Page };
    public static Operation GetFeedFile { get; } = Operation.CreateRead(
        "getFeedFile", "Returns a shared feed as RSS, Atom, JSON Feed or HTML.")
        with { IsSubscribable = true, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedFileOf { get; } = Operation.CreateRead(
        "getFeedFileOf", "Returns the feed of a centre, a network or a topic as RSS, Atom, JSON Feed or HTML.")
        with { IsSubscribable = true, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedFileOfMembers { get; } = Operation.CreateRead(
        "getFeedFileOfMembers", "Returns the feed for a network's members as RSS, Atom, JSON Feed or HTML.").WithAccess(staff)
        with { PermissionForMore = UpdatePermissions.Read, IsSubscribable = true, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedArchive { get; } = Operation.CreateRead(
        "getFeedArchive", "Returns an archive page of a shared feed (RFC 5005).") with { MayBeGone = true, MayBeElsewhere = true, Cost = RequestCosts.Page };
    public static Operation GetFeedArchiveOf { get; } = Operation.CreateRead(
        "getFeedArchiveOf", "Returns an archive page of the feed of a centre, a network or a topic (RFC 5005).")
        with { MayBeGone = true, MayBeElsewhere = true, Cost = RequestCosts.Page };
    public static Operation GetFeedArchiveOfMembers { get; } = Operation.CreateRead(
        "getFeedArchiveOfMembers", "Returns an archive page of the feed for a network's members (RFC 5005).").WithAccess(staff)
        with { PermissionForMore = UpdatePermissions.Read, MayBeGone = true, MayBeElsewhere = true, Cost = RequestCosts.Page };
    public static Operation GetFeedDirectory { get; } = Operation.CreateRead("getFeedDirectory", "Returns all public feeds as OPML, for import into a feed reader.");
    public static Operation GetFeedsPage { get; } = Operation.CreateRead("getFeedsPage", "Returns an HTML page with all public feeds.");
    public static Operation GetUpdatePage { get; } = Operation.CreateRead(
        "getUpdatePage", "Returns a public update as HTML. Links in feeds lead here.") with { MayBeGone = true, MayBeElsewhere = true };
    public static Operation ListFeeds { get; } = Operation.CreateRead("listFeeds", "Lists the feeds.") with { PermissionForMore = UpdatePermissions.Read };
    public static Operation GetFeed { get; } = Operation.CreateRead(
        "getFeed", "Returns a feed of the whole network, newest first.") with { Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedOf { get; } = Operation.CreateRead(
        "getFeedOf", "Returns the feed of a centre, a network or a topic, newest first.") with { Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetFeedOfMembers { get; } = Operation.CreateRead(
        "getFeedOfMembers", "Returns the feed for a network's members, newest first. Only for its members.").WithAccess(staff)
        with { PermissionForMore = UpdatePermissions.Read, Cost = RequestCosts.Page, HasNewestInMemory = true };
    public static Operation GetWall { get; } = Operation.CreateRead(
        "getWall", "Returns data for the front page: the newest joint entries, and each centre's newest entry with its age.");
    public static Operation PinEntry { get; } = Operation.CreateWrite(
        "pinEntry", "Pins an entry in a feed of the whole network until a given time.", "feeds.pin").WithAccess(Access.Operators);
    public static Operation UnpinEntry { get; } = Operation.CreateWrite(
        "unpinEntry", "Unpins an entry in a feed of the whole network.", "feeds.pin", 204).WithAccess(Access.Operators);
    public static Operation PinEntryOf { get; } = Operation.CreateWrite(
        "pinEntryOf", "Pins an entry in the feed of a centre, a network or a topic until a given time.", "feeds.pin").WithAccess(editors);
    public static Operation UnpinEntryOf { get; } = Operation.CreateWrite(
        "unpinEntryOf", "Unpins an entry in the feed of a centre, a network or a topic.", "feeds.pin", 204).WithAccess(editors);
    public static Operation PinEntryOfMembers { get; } = Operation.CreateWrite(
        "pinEntryOfMembers", "Pins an entry in the feed for a network's members until a given time.", "feeds.pin").WithAccess(editors);
    public static Operation UnpinEntryOfMembers { get; } = Operation.CreateWrite(
        "unpinEntryOfMembers", "Unpins an entry in the feed for a network's members.", "feeds.pin", 204).WithAccess(editors);
}
