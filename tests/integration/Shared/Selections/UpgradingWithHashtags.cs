using NetworkBackend.Offerings;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Selections;

/// <summary>Release 0.8.0 stored labels with their leading <c>#</c>, which no selection asks for now.</summary>
[Trait("Size", "long")]
public sealed class UpgradingWithHashtags
{
    [Theory, OnDatabases]
    public async Task only_a_stored_hashtag_causes_a_rebuild_and_both_spellings_then_find_its_update(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        UpdateId id = new("upd-withhashtag1");
        UpdateContent content = new([new("nb", "Tur", "")], Topics: [], Tags: ["#fjelltur"], Networks: []);
        await silo
            .Grains.Update(id)
            .CreateDraft(new(Caller.System, "draft", ""), new(new("kbt"), content, Invite: []), default);

        Assert.False(await RebuildsAfter(silo, "SELECT 1"));
        Assert.True(await RebuildsAfter(silo, "UPDATE update_label SET value = '#fjelltur' WHERE value = 'fjelltur'"));
        foreach (var tag in new[] { "#fjelltur", "fjelltur" })
        {
            UpdateFilter filter = new(
                Owner: null,
                Centre: null,
                Network: null,
                Topic: null,
                tag,
                UpdateState.Draft,
                From: null,
                To: null
            );
            var summaries = await silo.Grains.UpdateQueries.List(Caller.System, filter, null, 5, default);
            Assert.Equal(id, Assert.Single(summaries).Update.Id);
        }

        Assert.True(
            await RebuildsAfter(
                silo,
                "INSERT INTO activity_label SELECT 'any.tag', '#tur', dated, activity FROM activity_label LIMIT 1"
            )
        );

        var offering = (await silo.Grains.OfferingQueries.List(Caller.System, new("eksempel-mjosa"), null, 1, default))[
            0
        ];
        await silo
            .Grains.Offering(offering.Id)
            .Edit(
                new(Caller.System, "tag", ""),
                offering.Facts with
                {
                    Tags = ["#rus"],
                },
                OfferingEditOptions.None,
                default
            );
        Assert.True(await RebuildsAfter(silo, "SELECT 1"));
    }

    /// <summary>Runs a statement and then the migration.</summary>
    private static async Task<bool> RebuildsAfter(SiloHost silo, string statement)
    {
        var database = silo.Get<IDatabase>();
        var migration = MigrationScript.LoadEmbedded(database.Dialect).Single(it => it.Name == "hashtags");
        await database.RunInTransaction(async session =>
        {
            await session.RunScript(statement);
            await session.RunScript(database.TranslateScript(migration.Sql));
            await session.Commit();
            return true;
        });
        return await silo.Get<ReadModelRebuild>().RebuildIfDue(default) > 0;
    }
}
