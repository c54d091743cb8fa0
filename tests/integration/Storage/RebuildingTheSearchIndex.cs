using System.Text;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

/// <summary>On SQLite, a rebuild works without the triggers that keep the index up to date.</summary>
public class RebuildingTheSearchIndex
{
    /// <summary>Its first letter is unique, because the index leaves out a prefix that two words share.</summary>
    private const string Secret = "zhemmeligord";

    [Theory, InlineData(1), InlineData(2000)]
    public async Task a_rebuild_removes_search_terms_without_an_event_from_the_sqlite_file(int documents)
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);
        await storage.Append(OpenStorage.Request("word/w:1", 0, "kaffe"));
        await Insert(storage, documents);
        Assert.True(await IsInTheFile(storage, database));

        await Rebuild(storage).Rebuild(default);

        Assert.False(await IsInTheFile(storage, database));
        Assert.Empty(await Find(storage, Secret));
        Assert.Single(await Find(storage, "kaffe"));
    }

    [Fact]
    public async Task after_a_rebuild_new_documents_are_indexed_and_erased_terms_are_removed_from_the_file()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);
        await storage.Append(OpenStorage.Request("word/w:1", 0, Secret, "kaffe"));
        await Rebuild(storage).Rebuild(default);

        await Insert(storage, documents: 1);
        Assert.Equal(2, (await Find(storage, Secret)).Count());
        await storage.Run("DELETE FROM journal; DELETE FROM search_document WHERE terms <> 'kaffe'");

        Assert.False(await IsInTheFile(storage, database));
    }

    [Fact]
    public async Task a_cancelled_rebuild_keeps_the_index_and_its_triggers()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);
        await storage.Append(OpenStorage.Request("word/w:1", 0, "kaffe"));
        await Insert(storage, documents: 1);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Rebuild(storage).Rebuild(new(canceled: true)));

        Assert.Single(await Find(storage, Secret));
        await storage.Run("DELETE FROM search_document");
        Assert.Empty(await Find(storage, Secret));
    }

    private static ReadModelRebuild Rebuild(OpenStorage storage) => new(storage.Database, [new WordPerEvent()]);

    private static Task<IEnumerable<long>> Find(OpenStorage storage, string word) =>
        storage.ReadNumbers($"SELECT rowid AS number FROM search_index WHERE search_index MATCH '{word}'");

    private static Task Insert(OpenStorage storage, int documents) =>
        storage.Run(
            $"""
            WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < {documents})
            INSERT INTO search_document (number, kind, id, texts, labels, terms)
            SELECT -n, 'update', n, '', '', '{Secret} ord' || n FROM numbers
            """
        );

    private static async Task<bool> IsInTheFile(OpenStorage storage, FreshDatabase database)
    {
        await Waiting.Until(storage.Database.TryPurgeErased);
        var bytes = await File.ReadAllBytesAsync(Path.Combine(database.Folder, DataFiles.Sqlite));
        return bytes.AsSpan().IndexOf(Encoding.ASCII.GetBytes(Secret)) >= 0;
    }

    private sealed class WordPerEvent : IReplay, IStreamReplay
    {
        public string GrainTypeName => "word";

        public ImmutableArray<string> Tables => [SearchDocument.Table];

        public IStreamReplay StartStream(string stream) => this;

        public ImmutableArray<Statement> ApplyEventAndGetRows(RecordedEvent recorded) =>
            [
                Statement.Of(
                    $"""
                    INSERT INTO search_document (number, kind, id, texts, labels, terms)
                    VALUES ({recorded.Position}, 'word', {recorded.Position}, '', '', {recorded.Type})
                    """
                ),
            ];
    }
}
