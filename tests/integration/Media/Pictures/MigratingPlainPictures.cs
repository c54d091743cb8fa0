using System.Text;
using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Requests;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Pictures;

[Trait("Size", "long")]
public class MigratingPlainPictures
{
    private static readonly PictureId picture = new("pic-plain");
    private static readonly PictureFile small = new(Width: 480, Height: 320, [.. "Forglemmegei"u8]);
    private static readonly PictureFile large = new(Width: 1600, Height: 1067, [.. "Forglemmegei i stort"u8]);

    [Theory, OnDatabases]
    public async Task the_encryption_migration_keeps_every_size_after_a_failure_and_leaves_no_plain_bytes(
        DatabaseKind kind
    )
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using (var database = OpenStorage.Connect(fresh.Options))
        {
            var scripts = MigrationScript.LoadEmbedded(database.Dialect);
            var earlier = scripts.RemoveAll(it => it.Number >= PictureEncryption.Migration);
            await new Migrations(database, earlier, TestClock.Provider).ApplyMissing();
            await StorePlain(database);
            Migrations migrations = new(database, scripts, TestClock.Provider);

            await Assert.ThrowsAnyAsync<Exception>(() =>
                migrations.ApplyMissing(_ => throw new InvalidOperationException())
            );
            await migrations.ApplyMissing();
        }

        foreach (var file in await DatabaseFiles(fresh))
        {
            var bytes = await File.ReadAllTextAsync(file, Encoding.Latin1);
            Assert.DoesNotContain("Forglemmegei", bytes, StringComparison.Ordinal);
        }

        await using var silo = await SiloHost.Start(fresh);
        foreach (var (width, expected) in new[] { (1, small), (480, small), (481, large), (4000, large) })
        {
            var found = await silo.Grains.PictureQueries.GetFile(picture, width, default);
            Assert.Equal((expected.Width, expected.Height), (found!.Width, found.Height));
            Assert.Equal(expected.Content.ToArray(), found.Content.ToArray());
        }
    }

    private static Task<bool> StorePlain(IDatabase database) =>
        database.RunInTransaction(async session =>
        {
            await session.Execute($"INSERT INTO picture VALUES ({picture.Value}, 'Et bål', 50, 50, '480 1600', 1067)");
            foreach (var file in new[] { large, small })
            {
                await session.Execute(
                    $"""
                    INSERT INTO picture_file VALUES ({picture.Value}, {file.Width}, {file.Height}, {file.Content.ToArray()})
                    """
                );
            }

            await session.Commit();
            return true;
        });

    private static async Task<string[]> DatabaseFiles(FreshDatabase database)
    {
        if (database.Options.PostgresConnectionString is not { } connection)
        {
            return Directory.GetFiles(database.Folder, $"{DataFiles.Sqlite}*");
        }

        var superuser = await Databases.AsSuperuser(connection);
        await Databases.Administer(superuser, "CHECKPOINT");
        var folder = await ErasingFromPostgresFiles.Folder(superuser);
        return ErasingFromPostgresFiles.CanRead(folder) ? Directory.GetFiles(folder) : [];
    }
}
