using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Requests;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Pictures;

/// <summary>The erasure of a photo's copies meets a restore, a crash and an upgrade.</summary>
[Trait("Size", "rest")]
public class KeepingAPhotoErased
{
    private static readonly PictureId first = new("pic-aaaaaaaaaaaa");
    private static readonly PictureId copy = new("pic-bbbbbbbbbbbb");
    private static readonly PictureId later = new("pic-cccccccccccc");
    private static readonly ImmutableArray<PictureFile> files = [new(480, 360, [1, 2, 3]), new(960, 720, [4, 5, 6])];

    [Theory, OnDatabases]
    public async Task a_restore_erases_the_backups_copy_and_blocks_the_photo(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            await PublishCopy(silo);
        }

        var restore = await ErasedStory.Copy(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await Store(silo, first).Succeeds();
            await silo.Grains.Picture(first).Remove(By("erase"), everywhere: true, default).Succeeds();
            await silo.Get<ErasureLog>().WriteMissingEntries(default);
        }

        await restore();
        await using (var silo = await ErasedStory.StartRestored(database))
        {
            await AssertCopyIsErased(silo);
            Assert.Equal(Sagatun, await silo.Grains.Picture(first).GetOwner(default));
        }
    }

    [Theory, OnDatabases]
    public async Task the_outbox_completes_the_erasure_of_an_earlier_releases_copy_after_a_crash(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await PublishCopy(silo);
        await silo.Get<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute($"UPDATE picture SET owner = NULL, pixels = NULL");
                await PictureDigests.FillAll(session);
                await session.Commit();
                return true;
            });

        // All that is durable if the server dies right after the commit.
        var store = silo.Get<IEventStore>();
        var erasure = ErasedPhotos.EraseStatements(Photo.Of(Sagatun, files), [copy], TestClock.Now);
        await store.Write(erasure, TestClock.Now, default);
        var stream = silo.Grains.Picture(copy).GetGrainId().ToString();
        foreach (var _ in await store.ReadOutbox(stream, default))
        {
            await silo.Grains.Teller(stream).DispatchOutbox(default);
        }

        await AssertCopyIsErased(silo);
        Assert.True(await silo.Get<UpdateLookup>().WasPictureDeletedByStaff(copy, default));
    }

    private static async Task PublishCopy(SiloHost silo)
    {
        await Store(silo, copy).Succeeds();
        UpdateContent content = new([new("nb", "Bål", "Kom.")], Topics: [], Tags: [], Networks: []);
        UpdateDraft draft = new(Sagatun, content.WithPictures([new(copy, "Holberg ler")]), Invite: [], Publish: true);
        await silo.Grains.Update(new("upd-oooooooooooo")).CreateDraft(By("draft"), draft, default).Succeeds();
    }

    private static async Task AssertCopyIsErased(SiloHost silo)
    {
        Assert.Null(await silo.Grains.PictureQueries.GetFile(copy, width: 480, default));
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Holberg"));
        Assert.Equal(PictureRefusals.Erased, (await Store(silo, later)).Refusal);
    }

    private static Task<Outcome<PictureView>> Store(SiloHost silo, PictureId id) =>
        silo.Grains.Picture(id).Store(By($"store-{id}"), Sagatun, new($"Holberg i {id}"), files, default);

    private static Command By(string id) => new(Editor(Sagatun), id, "");
}
