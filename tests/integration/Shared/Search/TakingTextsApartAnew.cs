using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Search;

/// <summary>
/// A database whose texts a program took apart that knew words otherwise (see <c>SearchTerms</c>).
/// </summary>
[Trait("Size", "long")]
public class TakingTextsApartAnew
{
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task outdated_search_terms_are_rebuilt_once_at_the_next_start(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        string[] newest;
        await using (var silo = await SiloHost.Start(database))
        {
            UpdateContent content = new([new("nb", "Tur", "")], [], [], []) { Byline = "Styret" };
            var update = silo.Get<IGrainFactory>().Update(new("upd-withabyline1"));
            await update
                .CreateDraft(new(Caller.System, "byline", ""), new(new("kbt"), content, Invite: []), none)
                .Succeeds();
            newest = await Terms(silo);
            await PutOlder(silo);
            Assert.NotEqual(newest, await Terms(silo));
        }

        await using (var silo = await SiloHost.Start(database))
        {
            Assert.Equal(newest, await Terms(silo));
            Assert.Equal(0, await silo.Get<SearchTermsRebuild>().RunIfDue(none));
        }
    }

    [Theory, OnDatabases]
    public async Task a_stored_summary_without_its_struck_out_words_is_corrected_at_the_next_start(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            UpdateContent content = new([new("nb", "Overstrøket", "Kafé.\n\n~~Bowling~~ AVLYST")], [], [], []);
            var update = silo.Grains.Update(new("upd-struckoutone"));
            await update
                .CreateDraft(new(Caller.System, "struck", ""), new(new("kbt"), content, Invite: []), none)
                .Succeeds();
            var migration = MigrationScript.LoadEmbedded("sqlite").Single(it => it.Name == "struck-out-summaries");
            await silo.Get<IDatabase>()
                .RunInTransaction(async session =>
                {
                    await session.RunScript("UPDATE content SET summary = 'Kafé. AVLYST' WHERE title = 'Overstrøket'");
                    await session.RunScript(migration.Sql);
                    await session.Commit();
                    return true;
                });
        }

        await using var upgraded = await SiloHost.Start(database);
        var summaries = await upgraded
            .Get<IReadModel>()
            .Query($"SELECT summary FROM content WHERE title = 'Overstrøket'", row => row.Text("summary"), none);
        Assert.Equal("Kafé. …", Assert.Single(summaries));
    }

    /// <summary>As the older program left it, the index included.</summary>
    private static async Task PutOlder(SiloHost silo)
    {
        await silo.Get<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.RunScript(
                    "UPDATE content SET terms = 'bolder' WHERE stream LIKE 'update/%' AND terms <> ''; UPDATE installation SET value = '1' WHERE name = 'search-form'"
                );
                await session.Commit();
                return true;
            });
        await silo.Get<ReadModelRebuild>().Rebuild(none);
    }

    /// <summary>The terms of every text, and of all that can be found.</summary>
    private static async Task<string[]> Terms(SiloHost silo) =>
        [
            .. await silo.Get<IDatabase>()
                .Read(
                    new Statement(
                        "SELECT hash, stream, terms FROM content WHERE stream LIKE 'update/%' ORDER BY hash, stream",
                        []
                    ),
                    row => $"{row.Text("hash")} {row.Text("stream")} {row.Text("terms")}",
                    none
                ),
            .. await silo.Get<IDatabase>()
                .Read(
                    new Statement("SELECT kind, id, terms FROM search_document ORDER BY kind, id", []),
                    row => $"{row.Text("kind")} {row.Text("id")} {row.Text("terms")}",
                    none
                ),
        ];
}
