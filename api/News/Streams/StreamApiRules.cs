using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Streams;

internal static class StreamApiRules
{
    public static ApiRule ResumingAndReconnecting =>
        new(
            [
                StreamOperations.StreamChanges,
                StreamOperations.StreamJointFeed,
                StreamOperations.StreamAllFeed,
                StreamOperations.StreamFeedOf,
            ],
            """
            Keeps the connection open, and sends each change as a [server-sent
            event](/docs/manual/api/changes#event-streams).

            - **Resume.** By default, a stream sends only events that happen after you connect. To continue without gaps
              or duplicates, send the id of the last event that you received in `Last-Event-ID` or `?lastEventId=`. A
              feed's stream then sends only the current version of each entry that you missed. The event `reset` means
              that the event id you sent is unknown or dates from before the server was restored from a backup. In that
              case, read the change log or the feed again from its start.
            - **Reconnect.** `EventSource` stops permanently at any status other than `200`. The server therefore does
              not return `429` or `503` to a request that accepts only `text/event-stream`. It returns an empty stream
              instead, whose `retry` field tells the browser when to reconnect. A reverse proxy can still return `502`
              or `503`. So if you get an `error` event and `readyState` is `CLOSED`, wait a few seconds and create a new
              `EventSource`.
            """
        );

    public static ApiRule ConnectionLimits =>
        new(
            [
                StreamOperations.StreamChanges,
                StreamOperations.StreamJointFeed,
                StreamOperations.StreamAllFeed,
                StreamOperations.StreamFeedOf,
                StreamOperations.StreamFeedOfMembers,
            ],
            """
            Clients that read nothing for 30 seconds are disconnected. Streams of members-only content end after a minute
            and can be opened again. Each key can have 500 open streams. Without a key, that limit applies to each IP
            address.
            """
        );
}
