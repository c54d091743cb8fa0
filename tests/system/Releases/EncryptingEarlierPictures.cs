using System.Collections.Immutable;
using System.Net;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Backups;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases;

/// <summary>Release 0.6.0 was the last one that stored pictures without a key.</summary>
[Collection("releases"), Trait("Size", "long")]
public class EncryptingEarlierPictures
{
    private static readonly Release release = new("0.6.0");

    [PostgresTheory, InlineData(""), InlineData("postgres")]
    public async Task encrypting_old_pictures_keeps_urls_and_bytes_through_a_kill_and_erasures_through_a_restore(
        string variant
    )
    {
        await using var data = await GoldenData.Load(release, variant);
        var files = await PlainFiles(data.Home);

        // The release's story uploads one small photo several times, with different descriptions.
        var erased = files.GroupBy(it => it.Picture).First(it => it.Count() == 1).Single();
        var copies = files.Where(it => it.Content.SequenceEqual(erased.Content)).ToArray();
        Assert.True(copies.Length > 1);
        var backup = Path.Combine(Databases.CreateFolder(), "backup");
        Assert.Equal(0, (await data.Home.RunCommand("--backup-to", backup, "--with-secrets")).Code);

        Assert.Equal(137, (await data.Home.RunUntilKilled("picture-encrypted", visit: 3, "--prepare")).Code);

        Assert.Equal(files.Length, (await PlainFiles(data.Home)).Length);
        await using (var upgraded = await data.Home.StartAt(GoldenAnswers.TimeOf(release, variant)))
        {
            await Serves(upgraded, data.OperatorKey, files);
            using var client = upgraded.CreateClient(data.OperatorKey);
            using var deleted = await client.DeleteAsync($"/v1/pictures/{erased.Picture}?everywhere=true");
            Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
            Assert.Equal(0, await upgraded.Stop());
        }

        await using var other = await Installation.Nonexistent(data.Home.Kind);
        Assert.Equal(0, (await other.RunCommand("--real-server", "--restore-from", backup)).Code);
        File.Copy(
            Path.Combine(data.Home.Folder, DataFiles.Erased),
            Path.Combine(other.Folder, DataFiles.Erased),
            overwrite: true
        );
        await using var restored = await other.StartAt(GoldenAnswers.TimeOf(release, variant).AddMinutes(5));
        await Serves(restored, data.OperatorKey, files.RemoveRange(copies));
        using var staff = restored.CreateClient(data.OperatorKey);
        foreach (var copy in copies)
        {
            Assert.Equal(HttpStatusCode.NotFound, (await staff.GetAsync(copy.Address)).StatusCode);
        }
    }

    [PostgresFact]
    public async Task old_pictures_are_still_served_after_a_migration_to_postgres()
    {
        await using var data = GoldenData.Load(release);
        await using var target = await Installation.Nonexistent(DatabaseKind.Postgres);
        var files = await PlainFiles(data.Home);

        Assert.Equal(0, (await data.Home.RunCommand([.. target.Places[2..], "--move-to", target.Folder])).Code);

        await using var moved = await target.StartAt(GoldenAnswers.TimeOf(release));
        await Serves(moved, data.OperatorKey, files);
    }

    private static async Task Serves(Server server, string key, ImmutableArray<PlainFile> files)
    {
        Assert.NotEmpty(files);
        using var client = server.CreateClient(key);
        foreach (var file in files)
        {
            Assert.Equal(file.Content, await client.GetByteArrayAsync(file.Address));
        }
    }

    private static async Task<ImmutableArray<PlainFile>> PlainFiles(Installation home)
    {
        await using var database = OpenStorage.Connect(
            new() { DataFolder = home.Folder, PostgresConnectionString = home.Connection }
        );
        return await database.Read(
            Statement.Of($"SELECT picture, width, content FROM picture_file ORDER BY picture, width"),
            row => new PlainFile(row.Text("picture"), row.Long("width"), row.Bytes("content")),
            default
        );
    }

    private sealed record PlainFile(string Picture, long Width, byte[] Content)
    {
        public string Address => $"/pictures/{Picture}-{Width}.jpg";
    }
}
