using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Selections;

namespace NetworkBackend.Api.Feeds;

internal static class FeedApiRules
{
    public static ApiRule LanguageAndOrder =>
        new(
            [
                FeedOperations.GetFeed,
                FeedOperations.GetFeedOf,
                FeedOperations.GetFeedOfMembers,
                FeedOperations.GetFeedFile,
                FeedOperations.GetFeedFileOf,
                FeedOperations.GetFeedFileOfMembers,
            ],
            """
            Returns a feed's updates, newest first.

            - **Language.** `lang` takes `nb` (Bokmål), `nn` (Nynorsk), `se` (Northern Sámi), `en` or `lettlest`
              (easy-to-read Norwegian). A missing Norwegian, easy-to-read or Sámi text falls back to Bokmål or Nynorsk.
              If those are missing too, or a requested English text is missing, you get the first of the update's
              `texts`.
            - **Order.** Entries are sorted by when they were added to the feed: if a centre agrees today to co-publish
              an old update, that update is first in the centre's feed. An update enters a selection when it is
              published, or later, when a change to its centres, networks, topics, tags or kind makes it match. Editing
              its text does not move it in the list.
            """
        );

    public static ApiRule PinnedEntriesAndFilteredFeeds =>
        new(
            [FeedOperations.GetFeed, FeedOperations.GetFeedOf, FeedOperations.GetFeedOfMembers],
            """
            The first page of the feed lists up to ten pinned entries in `pinned`.

            In a filtered feed, `version` is null and `pinned` is empty.
            """
        );

    public static ApiRule EntryFields =>
        new(
            [FeedOperations.GetFeedFile, FeedOperations.GetFeedFileOf, FeedOperations.GetFeedFileOfMembers],
            """
            `networks/{id}/members` needs the key of an organisation that belongs to the network.

            - **Identity.** An entry has the same id in all feeds: `tag:recoveryknutepunkt.no,2018:updates/{id}`.
              Editing the update changes the entry's `updated` (`date_modified` in JSON).
            - **Archives** (RFC 5005). Older changes to an Atom feed are kept in archive documents. The feed contains
              every change since the newest archive, and links to that archive with `prev-archive`. Follow these links
              to read every entry.
            - **Files.** Every format links to an update's attached files in the entry's text.
            - **Selections.** Atom and JSON Feed mark an update as deleted when it no longer matches the selection. If
              you filter by `q`, or by a tag other than the [suggested ones](/docs/manual/partners/feeds#tags), these
              formats also mark some updates as deleted that never matched. The extra deletions protect people whose
              names were removed from an update. Without them, a reader could filter by such a name, and see from the
              deletion which update had contained it.
            """
        );

    public static ApiRule EntryDatesLinksAndWithdrawals =>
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
            that was [merged as a duplicate](/docs/sources#listMergeProposals) points to the update that replaces it
            (`merged_into` in JSON).
            """
        );

    public static ApiRule ParsingFilterParameters =>
        new(
            [FeedOperations.GetFeedFile],
            """
            A feed's address also works if it was copied from HTML, with `&amp;` in place of `&`.

            A comma in `place` can separate several places, or belong to the name of one. The server first tries to read
            the whole text as one place:

            - `Os, Innlandet` or `Sandvika, Bærum` means only the first place, because the second name says where the
              first lies. If you name two towns within 30 km of each other, the server likewise uses only the first.
            - `Berg, Trondheim` means Trondheim, because the server reads a village's name that is followed by a town's
              name as a district of that town. To select both, put the town first.
            - `Trondheim,Namsos` means what is near either town. An unknown name in such a list is ignored, and `/del`
              warns about ignored names.
            - `Innlandet` means the same as `county=Innlandet`.

            A URL with filters keeps working when organisations or areas change:

            - Centres, members and networks keep their ids when they are renamed or closed.
            - When a centre has closed down, its feeds under `/feeds` get one extra entry that names its successor. So
              do feeds that are filtered by that `centre`. That entry is not an update, so `/v1` does not list it.
            - If no active centre has the requested `region` any longer, for example because the region was renamed, you
              get the items of the centres that used to have it.
            - A former county, such as Hedmark, or a part of the country, such as Nord-Norge, selects the current
              counties that cover that area.
            - An unknown topic, kind, county or region, or a parameter that the list does not support, gives `400
              query.invalid`, and the error names the valid values. Feeds and calendars also refuse a period that ends
              before it begins. A tag or search word that no item has gives an empty list.
            - An unknown centre, network or place gives `404` in feeds and calendars. For a misspelt place, the server
              uses the most similar one, and names it in the feed's title.
            - A parameter takes up to 50 values. A tag has up to 60 characters, and other values 200.
            - A page of a feed has up to 100 items, and links to the next. A calendar with more than 20,000 entries
              gives `422 agenda.too_large`.
            """
        );

    public static ApiRule ArchivesAfterErasure =>
        new(
            [FeedOperations.GetFeedArchive, FeedOperations.GetFeedArchiveOf, FeedOperations.GetFeedArchiveOfMembers],
            """
            When an entry leaves the feed, the URL of an archive that had it returns `410 feed.archive_cleared`, and the
            feed links to a new archive without it. When an update is revised, the archive loses its earlier text and keeps
            its URL. A newer document then has the entry.
            """
        );

    public static ApiRule PinExpiryAndPermissions =>
        new(
            [FeedOperations.PinEntry, FeedOperations.PinEntryOf, FeedOperations.PinEntryOfMembers],
            """
            `until` takes the same forms as [`publishAt`](/docs/updates#scheduleUpdate). A pin also ends when the entry
            leaves the feed.

            A centre's editors can pin entries in its feed. Editors of the centres that coordinate a network can pin in the
            network's feeds. Only operators can pin in `joint`, `all` and topic feeds.
            """
        );

    public static ApiRule ConsultationFeeds =>
        new(
            [
                SelectionOperations.ListResponses,
                SelectionOperations.GetResponseFeed,
                SelectionOperations.GetConsultationFeed,
            ],
            """
            These lists take the usual [filters](/docs/manual/partners/feeds#selections), with these limits. Submitted
            responses and open consultations cannot be filtered by tag. Open consultations cannot be filtered by centre
            or place either. The kinds of open consultations are `response` and `oral-hearing`. The list of submitted
            responses includes printed op-eds only if you ask for `kind=op-ed`. For both lists, `q` searches the
            consultation's title, its questions, and the name of the authority that issued it. It also searches the
            text of a submitted response.
            """
        );
}
