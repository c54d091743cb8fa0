using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Streams;

internal static class StreamApiRules
{
    public static ApiRule Limits =>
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
