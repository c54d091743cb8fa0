using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Schema;

/// <summary>
/// Encrypts the pictures of releases before 0.7.0, which SQL cannot do. It runs in the transaction of the migrations,
/// so a crash leaves the database as the earlier release had it. One picture is in memory at a time.
/// </summary>
internal static class PictureEncryption
{
    /// <summary>The number of the migration that it completes.</summary>
    public const int Migration = 220;

    public static async ValueTask EncryptAll(IDatabase database, ISession session)
    {
        foreach (var id in await session.Query($"SELECT id FROM picture ORDER BY id", row => row.Text("id")))
        {
            var files = await session.Query(
                $"SELECT width, height, content FROM picture_file WHERE picture = {id} ORDER BY width",
                ReadPictureFile
            );
            if (files.IsEmpty)
            {
                continue;
            }

            // SQLite reuses the pages, so its file does not double. PostgreSQL would copy them to its write-ahead log.
            if (database is SqliteDatabase)
            {
                await session.Execute($"DELETE FROM picture_file WHERE picture = {id}");
            }

            await session.Execute(StoredPictures.StoreFilesStatements(new PictureId(id), files));
            FailurePoint.TriggerIfSelected("picture-encrypted");
        }
    }

    private static PictureFile ReadPictureFile(DatabaseRow row) =>
        new((int)row.Long("width"), (int)row.Long("height"), ImmutableArray.Create(row.Bytes("content")));
}
