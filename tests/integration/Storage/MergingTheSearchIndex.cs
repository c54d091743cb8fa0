using System.Text;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

public class MergingTheSearchIndex
{
    /// <summary>Its first letter is unique, because the index leaves out a prefix that two words share.</summary>
    private const string Secret = "zhemmeligord";

    private const int Batches = 12;
    private const int DocumentsInABatch = 3000;

    [Fact]
    public async Task a_fragmented_index_becomes_one_segment_that_finds_and_erases_as_before()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);
        await InsertInSegments(storage, Batches);

        await storage.Get<SqliteSearchIndexMerger>().MergeIfFragmented(default);

        Assert.Equal(1, await CountSegments(storage));
        Assert.Equal([Batches * DocumentsInABatch], await CountMatches(storage, "kaffe"));
        Assert.Equal([1], await CountMatches(storage, Secret));
        await storage.Run("DELETE FROM search_document WHERE number = 1");
        await Waiting.Until(storage.Database.TryPurgeErased);
        var file = await File.ReadAllBytesAsync(Path.Combine(database.Folder, DataFiles.Sqlite));
        Assert.Equal(-1, file.AsSpan().IndexOf(Encoding.ASCII.GetBytes(Secret)));
    }

    [Fact]
    public async Task an_index_with_few_segments_is_not_rewritten()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);
        await InsertInSegments(storage, batches: 3);

        await storage.Get<SqliteSearchIndexMerger>().MergeIfFragmented(default);

        Assert.Equal(3, await CountSegments(storage));
    }

    /// <summary>Without SQLite's own merging, each transaction leaves a segment.</summary>
    private static async Task InsertInSegments(OpenStorage storage, int batches)
    {
        await storage.Run("INSERT INTO search_index (search_index, rank) VALUES ('automerge', 0)");
        for (var first = 1; first <= batches * DocumentsInABatch; first += DocumentsInABatch)
        {
            await storage.Run(
                $"""
                WITH RECURSIVE numbers (n) AS (SELECT {first} UNION ALL SELECT n + 1 FROM numbers LIMIT {DocumentsInABatch})
                INSERT INTO search_document (number, kind, id, texts, labels, terms)
                SELECT n, 'update', n, '', '', 'kaffe ' || IIF(n = 1, '{Secret}', 'ord' || hex(randomblob(12))) FROM numbers
                """
            );
        }
    }

    private static async Task<long> CountSegments(OpenStorage storage) =>
        (await storage.ReadNumbers("SELECT COUNT(DISTINCT segid) AS number FROM search_index_idx")).Single();

    private static Task<IEnumerable<long>> CountMatches(OpenStorage storage, string word) =>
        storage.ReadNumbers($"SELECT COUNT(*) AS number FROM search_index WHERE search_index MATCH '{word}'");
}
