using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Imports;

namespace NetworkBackend.Api.Sources;

internal static class SourceApiRules
{
    public static ApiRule HowItemsBecomeUpdates =>
        new(
            [SourceOperations.RegisterSource],
            """
            Imports the news of a centre's website from its feed. The format is detected from the content: RSS 0.9x to
            2.0, RDF, Atom 0.3 and 1.0, JSON Feed. If you set `held`, every imported item stays a draft until an editor
            publishes it. If the scopes of your API key lack `updates.publish`, the server always sets `held`.

            The feed is read in the character set that it declares. If that would garble its letters, or if its JSON is
            invalid, nothing is read, and the poll fails with `feed.encoding_wrong` or `feed.not_quite_json`.

            Each item of the feed becomes an [update](/docs/manual/api/updates) with `origin: imported`. The update gets
            the item's original publication date. If all items of the feed have the same date, the server uses the time
            of import instead.

            - When an item changes at the source, its update gets a new revision with the new text, link, sound and
              films, unless the centre has [taken it over](/docs/manual/api/mirror#take-a-post-over). An excerpt never
              replaces a whole text, and changes only the title.
            - A picture that the source removes or replaces stops being public, also in an update that is taken over, and
              returns if the source shows it again. Pictures that staff added stay. While the update is taken over, and
              once staff have removed a picture or erased words, the source adds no picture or caption. A changed or
              deleted file is not noticed.
            - An update is withdrawn while its item has a password. It then returns, unless staff have withdrawn or erased it.
            - If only an item's link changes, the server normally keeps the old link, because some feeds have new links
              at every poll. It does store the new link if the update has been revised but still has its first link. The
              reason is that a website may remove a person's name from a title first, and from the post's URL later.
            - A change in the source's feed never erases earlier revisions, but [staff can erase
              them](/docs/manual/privacy/requests#erase-a-name-in-a-text).
            - An item that disappears from its source remains published on this server, unless the source is WordPress.
            - A feed of readers' comments stops the source, with the reason `source.only_comments`.
            - Imported updates cannot be co-published, unless they came from a WordPress export (`409 update.imported_not_joint`).
            """
        );

    public static ApiRule FollowingWordPress =>
        new(
            [SourceOperations.RegisterSource],
            """
            If a feed's `Link` header names WordPress's REST API at the same host, the server uses that API to complete
            and follow the feed's posts. The feed alone decides which posts arrive.

            - A post arrives with its featured image and its other photos, at most 30, each with its caption. If the feed
              has only a summary, so has the update, unless staff have chosen whole posts at the desk. An update that is
              whole stays so.
            - If the API gives raw shortcodes, as with some page builders, the text comes from the feed. For an older
              post, the server reads that post's own feed. Without one, the text ends in "…" before the first code.
            - The server lists the site's posts once a day, when the feed changes, and at `POST /v1/sources/{id}/poll`. It
              reads a changed post again, also one that has left the feed.
            - An update is withdrawn if that list lacks its post and `?p={number}` answers `404`. It returns with the post.
            - Staff decide in a task instead if that address gives any other answer, such as a redirect or `410`. So they
              do if more than five posts vanish at once, or if a post's number was never seen.
            - While the API is closed or fails, nothing is withdrawn, and only the feed's posts follow.
            """
        );

    public static ApiRule CleaningImportedContent =>
        new(
            [SourceOperations.RegisterSource],
            """
            The server prepares each item as follows:

            - **Cleaning**: scripts, trackers and generated footers are removed. So is a first line that repeats the
              title. Images leave the text together with their captions.
            - **Hidden parts**: sections that Elementor or WPBakery hide on desktops are left out with their pictures.
              So are blocks that list other posts. A text ends in "…" before the raw rows of a page builder.
            - **Excerpts** end in "[…]" if the feed says that the text goes on, with that mark or a "Read more" link.
            - **Picture**: the first picture that is at least 300 pixels wide becomes the main picture, with its caption.
              The server stores a copy, because some picture URLs, such as Facebook's, expire. Lazy-loaded pictures
              (`data-src`, `srcset`) and thumbnails count, too. A download that is interrupted is tried again after five
              minutes. If the original has more pictures than arrived, `imported.morePictures` is true, and the update's
              page links to them.
            - **Enclosures** with sound or film become `media`. Other files become links below the text, and an
              embedded player becomes a link in its place.
            - **Titles** that a program generated, such as "Untitled" or a cut-off start of the text, are replaced by
              the first sentence of the text. A title from social media that ends within a sentence is completed.
            """
        );

    public static ApiRule AllowedUrlsAndPolling =>
        new(
            [SourceOperations.RegisterSource],
            """
            Only public http and https URLs are fetched, on port 80, 443, or 1024 and above. The same rule applies to the
            target of each redirect. A permanent redirect (301, 308) changes the source's `address`. If the source responds
            with `410`, polling stops; `PATCH` with `stopped: false` starts it again.

            The server polls a source four times in its usual interval, which is the median time between its items. It polls
            at least once a day, and at most every five minutes. Within these limits, it respects the source's `ttl`,
            `sy:updatePeriod`, `skipHours`, `Cache-Control` and `Retry-After`.

            If a source names a WebSub hub and `--public-address` is set, the server subscribes to that hub. It then polls
            only every six hours, as long as the hub misses no item.
            """
        );

    public static ApiRule SamePostFromSeveralImports =>
        new(
            [SourceOperations.RegisterSource],
            """
            A source, the [WordPress import](/docs/manual/operate/wordpress) and a [mirror](/docs/manual/api/mirror) can each
            deliver the same post, in any order. The server recognises the post by its owner and its URL on the original
            website. When it compares URLs, it ignores the scheme, `www.`, a trailing slash and tracking parameters. When a post
            is erased, the server keeps a hash of its URL, so that the post is not imported again.

            - **The post arrives again, by another of the three routes.** It stays one update with one id. Its text comes from
              the mirror if there is one, otherwise from the WordPress import, and otherwise from the source. Even if the text
              comes from a mirror, the WordPress import adds the post's files, gallery and tags. A source that finds an
              exported post corrects it, and a later import then changes only its tags.
            - **Staff have changed only the post's labels, co-publishers or translations.** The server keeps their changes, and still applies
              corrections from the website.
            - **Staff have edited anything else, or erased a part of the post.** No mirror or import overwrites the post. A
              mirror's request returns the result `ignored`. The post still loses the files, links and tags that
              its original loses, and is hidden if the original loses words that it shows.
            - **Staff have already written the same news on this server.** Their update is never overwritten or deleted, and a
              mirror's request returns `ignored`. The incoming post counts as the same news if it is a
              [duplicate](/docs/sources#listMergeProposals) of their update, or if both have the same `originalUrl` and are
              dated within 14 days of each other.
            - **Staff have withdrawn or erased the post.** A mirror or WordPress import cannot create a new post with the same
              original URL, even under another id. A source imports a post with that URL only if its date differs from that of
              the removed post.
            - **The mirror sends the post under a new id.** If the URL, title, date and wording are unchanged, the server
              assigns the new id to the existing update. Differences in markup do not count. Deleting the old id then does
              nothing. If the mirror deleted the old id first, or staff have edited the update, only the URL, title and date
              need to match.
            - **The mirror keeps sending the post under both the old and the new id.** The request for one of the ids returns
              `ignored`. The post with that id becomes a separate update once the two texts differ, unless staff have edited,
              withdrawn or erased the existing update.
            - **Several different posts have arrived with the same URL.** The server no longer uses that URL to recognise a
              post, or to block a post that staff have removed. If a mirror resends a post that staff have removed, the server
              still recognises it by its title, wording and date. If staff erased the post, only a hash of the text is left to
              compare, so the markup must be identical too.

            One post can be stored as several updates (copies) if it was first imported without its URL, or by an early
            release. Lists then show the copy that staff have edited. If staff have edited none, lists show the copy from
            the mirror, or else the copy from the WordPress import, or else the copy from a source. The other copies get
            the state `merged`, and their URLs lead to the update that is shown. Erasing the post also erases its merged
            copies at once. Copies that have not been merged are erased at the next run of the mirror or the WordPress
            import, unless staff have edited them.
            """
        );

    public static ApiRule FlawsAndNotices =>
        new(
            [SourceOperations.GetSourceHealth],
            """
            Returns the source's `state`, `flaws` (what was wrong with the feed) and `dropped` (items that were not
            imported). The centre gets a [notice](/docs/consultations#listNotices) when a source keeps failing, or has
            had no new posts for a long time.
            """
        );

    public static ApiRule HealthStatesAndCodes =>
        new(
            [SourceOperations.GetSourceHealth],
            """
            A source is `failing` after three failed polls in a row. It is `silent` when it has published nothing for three
            of its usual intervals, and for at least a week. July and the days from 22 December to 2 January do not count
            towards that time. A source whose feed has no items is `silent` at once, with the reason `feed.no_items`.

            | `code` in `dropped` | reason |
            |---|---|
            | `item.empty` `item.placeholder` | the item is empty, is behind a password, or only says that its content is unavailable |
            | `item.repeated` | the item occurs twice in the feed, and only the first is imported |
            | `item.said_here` | the centre has already published the same news here |
            | `item.from_another_source` | the item was already imported from another source of the centre. Its changes come from that source until the source is stopped or removed |
            """
        );

    public static ApiRule ChangingTheAddress =>
        new(
            [SourceOperations.ChangeSource],
            """
            When a website moves, change its source's `address` with `PATCH /v1/sources/{id}`, or with *Change
            address* at the desk. The server then imports no post twice, and does not bring back the posts that staff
            have withdrawn or erased. If the move gives the posts new ids and URLs, the server recognises them by their
            text and date. An unrecognised post from before the move stays away if it has the same time of publication
            as a withdrawn or erased post. A removed post can come back if that time has changed too, or if the feed has
            no dates.
            """
        );

    public static ApiRule DetectingAndMergingDuplicates =>
        new(
            [NewsImportOperations.ListMergeProposals],
            """
            Lists the pairs of updates that may be duplicates, for an editor to decide. To merge an imported update
            permanently, send `POST /v1/updates/{id}/merge` with `If-Match` and `{ into }`, the id of the update to
            keep. To keep both updates, send `DELETE …/merge-proposals/{update}/{into}`.

            Within one source, items are identified by their ids, or else by their URLs or their times. Each item is
            also compared with the items of the centre's other sources, and with the centre's own updates. It is a
            duplicate if it has the same URL. It is one too if its text has the same words, its title repeats the
            beginning of the other's title or text, and both were published within 5 days. An item that only resembles
            one of the centre's own updates is imported, and the pair is listed here.

            If a post has been imported, and the centre later publishes the same news directly on this server, the
            imported update gets the state `merged`. It disappears from all feeds, and its field `mergedInto` has the id
            of the new update. Only the centre can still read the merged update's texts. If the centre erases a text of
            the new update, the server erases the merged update's texts too.
            """
        );

    public static ApiRule RemovingASource =>
        new(
            [SourceOperations.RemoveSource],
            """
            Stops the import. The updates that were imported stay published. If the website has only moved, [change the
            source's `address`](/docs/sources#changeSource) instead: a new source may import posts again that staff have
            erased.
            """
        );
}
