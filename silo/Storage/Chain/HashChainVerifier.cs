using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>Verifies the hash chain of each stream, page by page.</summary>
internal sealed class HashChainVerifier(IDatabase database, JournalKey key)
{
    private const int Page = 1000;

    private static readonly string columns =
        $"SELECT position, stream, version, type, payload, person, organisation, role, command, at, hash, {EventTexts.TextsMissingConditionSql("journal")} AS lacks FROM journal";

    private static readonly string all =
        $"{columns} WHERE (stream, version) > (@p0, @p1) ORDER BY stream, version LIMIT @p2";

    private static readonly string ofOne = $"{columns} WHERE stream = @p0 AND version > @p1 ORDER BY version LIMIT @p2";

    /// <summary>Verifies the next page of events, by stream and version.</summary>
    /// <param name="last">The last verified event.</param>
    /// <param name="only">Verifies only this stream; null for all.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<VerifiedChainPage> VerifyNextPage(ChainLink last, string? only, CancellationToken cancellation)
    {
        var page = await database.Read(
            new Statement(only is null ? all : ofOne, [only ?? last.Stream, last.Version, Page]),
            row =>
                (
                    Position: row.Long("position"),
                    Hash: row.Bytes("hash"),
                    Event: ToHashedEvent(row),
                    Lacks: row.Bool("lacks")
                ),
            cancellation
        );
        long events = 0,
            streams = 0;
        foreach (var (position, hash, hashed, lacks) in page)
        {
            if (hashed.Stream != last.Stream || last.Version == 0)
            {
                streams++;
                last = new(hashed.Stream, 0, 0, HashedEvent.Beginning);
            }

            var defect = DescribeBreak(last, position, hash, hashed)
                ?? (lacks ? "The event's texts are missing." : null);
            if (defect is not null)
            {
                return new(
                    last,
                    events,
                    streams,
                    Payloads: [],
                    new JournalBreak(position, hashed.Stream, hashed.Version, defect),
                    IsLastPage: true
                );
            }

            events++;
            last = new(hashed.Stream, hashed.Version, position, hash);
        }

        return new(last, events, streams, [.. page.Select(it => it.Event.Payload)], null, page.Length < Page);
    }

    /// <summary>The event after which an earlier verification stopped; null if it no longer exists.</summary>
    public async Task<ChainLink?> ReadLinkAt(string stream, long version, CancellationToken cancellation)
    {
        if (version == 0)
        {
            return new(stream, 0, 0, HashedEvent.Beginning);
        }

        var links = await database.Read(
            Statement.Of($"SELECT position, hash FROM journal WHERE stream = {stream} AND version = {version}"),
            row => new ChainLink(stream, version, row.Long("position"), row.Bytes("hash")),
            cancellation
        );
        return links.FirstOrDefault();
    }

    private string? DescribeBreak(ChainLink last, long position, byte[] hash, HashedEvent hashed)
    {
        if (hashed.Version != last.Version + 1)
        {
            return $"Version {last.Version + 1} is missing before version {hashed.Version}.";
        }

        if (position <= last.Position)
        {
            return "The event has a lower position than its predecessor.";
        }

        return hash.AsSpan().SequenceEqual(hashed.ComputeHash(key.Bytes, last.Hash))
            ? null
            : "The event was changed after it was written.";
    }

    /// <summary>The fields of an event that its hash covers.</summary>
    public static HashedEvent ToHashedEvent(DatabaseRow row) =>
        new(
            Stream: row.Text("stream"),
            Version: row.Long("version"),
            Type: row.Text("type"),
            Payload: row.Text("payload"),
            PersonId: row.TextOrNull("person"),
            OrganisationId: row.TextOrNull("organisation"),
            Role: row.Text("role"),
            CommandId: row.TextOrNull("command"),
            At: row.Time("at")
        );

    /// <summary>The last verified event of a stream.</summary>
    internal sealed record ChainLink(string Stream, long Version, long Position, byte[] Hash);

    /// <summary>The result of a page.</summary>
    /// <param name="LastIntactLink">The last intact event.</param>
    /// <param name="NewStreamCount">The number of streams that began.</param>
    /// <param name="FirstBreak">The first event that is not intact.</param>
    /// <param name="IsLastPage">True if there are no more events.</param>
    internal sealed record VerifiedChainPage(
        ChainLink LastIntactLink,
        long IntactEventCount,
        long NewStreamCount,
        ImmutableArray<string> Payloads,
        JournalBreak? FirstBreak,
        bool IsLastPage
    );
}
