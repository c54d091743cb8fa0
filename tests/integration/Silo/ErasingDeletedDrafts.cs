using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Silo;

[Trait("Size", "rest")]
public sealed class ErasingDeletedDrafts
{
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly Caller editor = TestCaller.Editor(kbt);
    private static readonly CancellationToken none = CancellationToken.None;

    /// <summary>The sweep over all deadlines, which calls the grain, has tests of its own.</summary>
    [Theory, OnDatabases]
    public async Task a_deleted_draft_is_erased_after_thirty_days_unless_restored(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var (deleted, restored) = (
            silo.Grains.Update(new("upd-erased0001")),
            silo.Grains.Update(new("upd-erased0002"))
        );
        await Delete(silo, "upd-erased0001", "Forglemmegei");
        await Delete(silo, "upd-erased0002", "Hestehov");
        Assert.Equal(Noon.AddDays(30), (await deleted.GetDeleted(editor, none)).Value!.ErasedAt);
        await restored.RestoreDraft(new(editor, "back", ""), none).Succeeds();
        Assert.Equal([(Noon.AddDays(30), "update/u:upd-erased0001")], await Due(silo));

        clock.Now = Noon.AddDays(29);
        await deleted.RunDueWork(none);
        Assert.NotEmpty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Forglemmegei"));

        clock.Now = Noon.AddDays(31);
        await deleted.RunDueWork(none);
        await restored.RunDueWork(none);
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Forglemmegei"));
        Assert.NotEmpty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Hestehov"));
        Assert.Equal("update.not_found", (await deleted.GetDeleted(editor, none)).Refusal!.Code);
        Assert.Empty(await Due(silo));
    }

    private static async Task<IEnumerable<(DateTimeOffset At, string Stream)>> Due(SiloHost silo) =>
        await silo.Get<IDatabase>()
            .Read(
                new("SELECT at, stream FROM due WHERE stream LIKE 'update/u:upd-erased%'", []),
                row => (row.Time("at"), row.Text("stream")),
                none
            );

    private static async Task Delete(SiloHost silo, string id, string title)
    {
        var update = silo.Grains.Update(new(id));
        await update
            .CreateDraft(new(editor, id, id), new(kbt, new([new("nb", title, "Tekst.")], [], [], []), []), none)
            .Succeeds();
        Assert.Equal(
            UpdateState.Deleted,
            (await update.DeleteDraft(new(editor, $"delete-{id}", ""), none)).Value?.State
        );
    }
}
