using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Sources;

internal static class SourceApiRules
{
    public static ApiRule Fetching =>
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

    public static ApiRule Health =>
        new(
            [SourceOperations.GetSourceHealth],
            """
            A source is `failing` after three failed polls in a row. It is `silent` when it has published nothing for three
            of its usual intervals, and for at least a week. July and the days from 22 December to 2 January do not count
            towards that time.

            | `code` in `dropped` | reason |
            |---|---|
            | `item.empty` `item.placeholder` | the item is empty, or only says that its content is unavailable |
            | `item.repeated` | the item occurs twice in the feed, and only the first is imported |
            | `item.said_here` | the centre has already published the same news here |
            | `item.from_another_source` | the item was already imported from another source of the centre. Its changes come from that source until the source is stopped or removed |
            """
        );

    public static ApiRule Importing =>
        new(
            [SourceOperations.RegisterSource],
            """
            - **Cleaning**: scripts, trackers and generated footers are removed. Images in the text are removed, and their
              alternative texts are listed below it.
            - **Picture**: the first picture that is at least 300 pixels wide becomes the main picture of a new item. The
              server stores a copy, because some picture URLs, such as Facebook's, expire. Lazy-loaded pictures (`data-src`,
              `srcset`) and thumbnails count, too.
            - **Enclosures** with sound or film become `media`. Other files, and embedded media players, become links below
              the text.
            - **Titles** that a program generated, such as "Untitled" or a cut-off start of the text, are replaced by the
              first sentence of the text.
            """
        );
}
