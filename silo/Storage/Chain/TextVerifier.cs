using System.Globalization;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// Compares every text with its hash in the event log. A redacted text is empty, and needs an event that lists it, of a
/// type that ends in <c>.redacted</c>. Every text of every revision of an update must exist, redacted or not.
/// </summary>
internal sealed class TextVerifier(IDatabase database)
{
    private const int Page = 500;
    private const int HashesAtOnce = 100;

    /// <summary>The redacted texts are elements of a list. The reason is a field of its own, and stays.</summary>
    private const string Select = """
        SELECT hash, stream, title, body, redacted, EXISTS (
          SELECT 1 FROM journal j WHERE j.stream = content.stream AND j.type LIKE '%.redacted'
            AND (j.payload LIKE '%["' || content.hash || '"%' OR j.payload LIKE '%,"' || content.hash || '"%')) AS listed
        FROM content
        """;

    /// <summary>Verifies the next page of texts, by hash and stream, up to the first mismatch.</summary>
    /// <param name="after">The last text of the previous page; empty to begin.</param>
    /// <param name="cancellation">Stops the query.</param>
    /// <returns>The number of compared texts, the last one if there are more, and the first mismatch.</returns>
    public async Task<(long Texts, string? Last, JournalBreak? Break)> VerifyNextPage(
        string after,
        CancellationToken cancellation
    )
    {
        var (hash, stream) = after.Split(' ') is [var one, var other] ? (one, other) : ("", "");
        var page = await ReadAndCompare(
            new Statement(
                $"{Select} WHERE (hash, stream) > (@p0, @p1) ORDER BY hash, stream LIMIT @p2",
                [hash, stream, Page]
            ),
            cancellation
        );
        return FirstBreakIn(page) is { } journalBreak
            ? (0, null, journalBreak)
            : (page.Length, page.Length == Page ? $"{page[^1].Hash} {page[^1].Stream}" : null, null);
    }

    /// <summary>Verifies texts of one stream by their hashes.</summary>
    public async Task<(long Texts, JournalBreak? Break)> Verify(
        string stream,
        IEnumerable<string> hashes,
        CancellationToken cancellation
    )
    {
        long texts = 0;
        foreach (var some in hashes.Distinct().Chunk(HashesAtOnce))
        {
            var places = string.Join(", ", Enumerable.Range(1, some.Length).Select(place => $"@p{place}"));
            var page = await ReadAndCompare(
                new Statement($"{Select} WHERE stream = @p0 AND hash IN ({places})", [stream, .. some]),
                cancellation
            );
            if (FirstBreakIn(page) is { } journalBreak)
            {
                return (texts, journalBreak);
            }

            texts += page.Length;
        }

        return (texts, null);
    }

    /// <summary>
    /// Checks that the texts of the next updates exist, by update, revision and place, up to the first missing one.
    /// </summary>
    /// <param name="after">The last entry of the previous page; empty to begin.</param>
    /// <param name="cancellation">Stops the query.</param>
    /// <returns>The last entry if there are more, and the first missing text.</returns>
    public async Task<(string? Last, JournalBreak? Break)> VerifyNextRevisionTexts(
        string after,
        CancellationToken cancellation
    )
    {
        var place = after.Split(' ') is [var id, var number, var index]
            ? (Id: id, Revision: Number(number), At: Number(index))
            : ("", 0, 0);
        var page = await database.Read(
            Statement.Of(
                $"""
                SELECT v.update_id, v.revision, v.place, v.hash, NOT EXISTS (
                  SELECT 1 FROM content c WHERE c.hash = v.hash AND c.stream = 'update/u:' || v.update_id) AS missing
                FROM update_variant v WHERE (v.update_id, v.revision, v.place) > ({place.Id}, {place.Revision}, {place.At})
                ORDER BY v.update_id, v.revision, v.place LIMIT {Page}
                """
            ),
            row =>
                (
                    Update: row.Text("update_id"),
                    Revision: row.Long("revision"),
                    At: row.Long("place"),
                    Hash: row.Text("hash"),
                    IsMissing: row.Bool("missing")
                ),
            cancellation
        );
        if (page.FirstOrDefault(it => it.IsMissing) is { IsMissing: true } missing)
        {
            var detail = $"The text {missing.Hash} of revision {missing.Revision} is missing.";
            return (null, new(Position: null, $"update/u:{missing.Update}", Version: null, detail));
        }

        if (page.Length != Page)
        {
            return (null, null);
        }

        var last = page[^1];
        return (string.Create(CultureInfo.InvariantCulture, $"{last.Update} {last.Revision} {last.At}"), null);

        static long Number(string text) =>
            long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
    }

    private async Task<ImmutableArray<(string Hash, string Stream, string? Wrong)>> ReadAndCompare(
        Statement query,
        CancellationToken cancellation
    ) =>
        await database.Read(
            query,
            row => (Hash: row.Text("hash"), Stream: row.Text("stream"), Wrong: DescribeMismatch(row)),
            cancellation
        );

    private static JournalBreak? FirstBreakIn(ImmutableArray<(string Hash, string Stream, string? Wrong)> page) =>
        page.FirstOrDefault(it => it.Wrong is not null) is { Wrong: { } wrong } text
            ? new(Position: null, text.Stream, Version: null, $"The text {text.Hash} {wrong}.")
            : null;

    private static string? DescribeMismatch(DatabaseRow row)
    {
        if (row.Bool("redacted"))
        {
            return row.Bool("listed") ? null : "was removed without a redaction";
        }

        if (row.Bool("listed"))
        {
            return "was redacted, but exists again";
        }

        var hash = StoredTextFactory.Hash(row.Text("title"), row.Text("body"));
        return hash == row.Text("hash") ? null : "was changed after it was written";
    }
}
