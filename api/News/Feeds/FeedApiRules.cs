using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Feeds;

internal static class FeedApiRules
{
    public static ApiRule Archives =>
        new(
            [FeedOperations.GetFeedArchive, FeedOperations.GetFeedArchiveOf, FeedOperations.GetFeedArchiveOfMembers],
            """
            When an entry leaves the feed, the URL of an archive that had it returns `410 feed.archive_cleared`, and the
            feed links to a new archive without it. If only an earlier revision is erased, the archive loses that text and
            keeps its URL. The same happens when an imported or mirrored update is revised; a newer document then has the entry.
            """
        );

    public static ApiRule Documents =>
        new(
            [FeedOperations.GetFeedFile, FeedOperations.GetFeedFileOf, FeedOperations.GetFeedFileOfMembers],
            """
            **Dates.** If an update joins a feed or selection after its publication, `pubDate` is the time at which it
            joined, and `updated` and `date_modified` are no earlier. Feed readers that recognise new entries by their dates
            would otherwise skip it. `published` does not change, and old imported news keeps its dates.

            **The original URL** of imported news is `rel="via"` in Atom and RSS, `external_url` and `_network.origin` in
            JSON, a link in HTML.

            **Announcements** link to their activity or joint text with `rel="related"` in Atom and RSS. JSON has its id in
            `_network.activity` or `_network.consultation`. Archives and withdrawn entries have neither.

            **Withdrawn entries** are listed as `at:deleted-entry` in Atom and in `_network.deleted` in JSON, until the feed
            is next archived, which happens after every 100 changes. A filtered feed looks at the last 1,000 updates that
            changed, and lists as deleted up to 100 of them that no longer match the filter. RSS omits withdrawn entries,
            because feed readers and websites would show a notice of the withdrawal as the newest story. An imported update
            that was [merged as a duplicate](/docs/manual/api/sources#duplicates) points to the update that replaces it
            (`merged_into` in JSON).
            """
        );

    public static ApiRule Pins =>
        new(
            [FeedOperations.PinEntry, FeedOperations.PinEntryOf, FeedOperations.PinEntryOfMembers],
            """
            `until` takes the same forms as [`publishAt`](/docs/manual/api/updates#schedule). A pin also ends when the entry
            leaves the feed.

            A centre's editors can pin entries in its feed. Editors of the centres that coordinate a network can pin in the
            network's feeds. Only operators can pin in `joint`, `all` and topic feeds.
            """
        );
}
