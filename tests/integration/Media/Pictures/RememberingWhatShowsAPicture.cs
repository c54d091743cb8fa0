using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Pictures;

/// <summary>Two items show the same picture, on either database.</summary>
[Trait("Size", "long")]
public class RememberingWhatShowsAPicture
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly PictureId picture = new("pic-aaaaaaaaaaaa");

    [Theory, OnDatabases]
    public async Task a_pictures_audience_follows_the_items_using_it_and_survives_a_rebuild(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var there = silo.Grains.Picture(picture);
        async Task<PictureAudience> Audience() => (await silo.Grains.PictureQueries.ListAudiences([picture], none))[0];
        await there.Store(By("store"), Sagatun, new("Kari"), [new(480, 360, [1, 2, 3])], none).Succeeds();
        Assert.Equal(PictureAudience.Nobody, await Audience());

        IUpdateGrain[] items =
        [
            silo.Grains.Update(new("upd-oooooooooooo")),
            silo.Grains.Update(new("upd-tttttttttttt")),
        ];
        await Task.WhenAll(
            items.Select(
                async (grain, i) =>
                {
                    UpdateDraft draft = new(Sagatun, new([new("nb", "Bål", "Kom.")], [], [], [], Picture: picture), []);
                    await grain.CreateDraft(By($"draft-{i}"), draft, none).Succeeds();
                }
            )
        );
        Assert.Equal(PictureAudience.Staff, await Audience());
        await Task.WhenAll(items.Select(async (it, i) => await it.Publish(By($"publish-{i}"), none).Succeeds()));
        Assert.Equal(PictureAudience.Everybody, await Audience());
        await there.SetCaption(By("describe"), new("En deltaker"), none).Succeeds();
        Assert.Equal("picture.described", await LastChange(silo));

        await items[0].Revise(By("take"), new(null, null, null, null, null, HasNoPicture: true), none).Succeeds();
        await there.RemoveUnused(By("unused-1"), none).Succeeds();
        Assert.Equal(PictureAudience.Everybody, await Audience());
        await items[1].Withdraw(By("withdraw"), "Feil", none).Succeeds();
        Assert.Equal(PictureAudience.Staff, await Audience());

        await silo.Get<ReadModelRebuild>().Rebuild(none);

        Assert.Equal(PictureAudience.Staff, await Audience());
        await there.Remove(By("remove"), everywhere: null, none).Succeeds();
        Assert.Equal(PictureAudience.Nobody, await Audience());
        Assert.Equal("picture.removed", await LastChange(silo)); // those who saw it may have a copy
    }

    [Theory, OnDatabases]
    public async Task a_described_picture_that_is_erased_with_its_update_is_removed_in_the_change_log(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var photo = silo.Grains.Picture(picture);
        var update = silo.Grains.Update(new("upd-oooooooooooo"));
        UpdateDraft draft = new(Sagatun, new([new("nb", "Bål", "Kom.")], [], [], [], Picture: picture), []);
        await photo.Store(By("store"), Sagatun, new("Bålet"), [new(480, 360, [1, 2, 3])], none).Succeeds();
        await update.CreateDraft(By("draft"), draft, none).Succeeds();
        await update.Publish(By("publish"), none).Succeeds();
        await photo.SetCaption(By("describe"), new("Kari ved bålet"), none).Succeeds();
        await update.Revise(By("take"), new(null, null, null, null, null, HasNoPicture: true), none).Succeeds();

        await update.EraseEarlierRevisions(By("erase"), revision: null, none).Succeeds();

        var stream = photo.GetGrainId().ToString();
        foreach (var _ in await silo.Get<IEventStore>().ReadOutbox(stream, none))
        {
            Assert.True(await silo.Grains.Teller(stream).DispatchOutbox(none));
        }

        Assert.Equal("picture.removed", await LastChange(silo));
    }

    private static async Task<string> LastChange(SiloHost silo) =>
        (
            await silo.Grains.ChangeQueries.ListPublicAfter(
                await silo.Grains.ChangeQueries.GetLastPosition(none) - 1,
                [],
                10,
                none
            )
        )[^1].Type;

    private static Command By(string id) => new(Editor(Sagatun), id, "");
}
