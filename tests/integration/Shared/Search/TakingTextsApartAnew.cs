using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Search;

/// <summary>
/// A database whose texts a program took apart that knew words otherwise (see <c>SearchTerms</c>).
/// </summary>
[Trait("Size", "rest")]
public class TakingTextsApartAnew
{
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task outdated_search_terms_are_rebuilt_once_at_the_next_start(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Fresh(kind);
        string[] newest;
        await using (var silo = await SiloHost.Start(database))
        {
            UpdateContent content = new([new("nb", "Tur", "")], [], [], []) { Byline = "Styret" };
            var update = silo.Get<IGrainFactory>().Update(new("upd-withabyline1"));
            await update.Draft(new(Caller.System, "byline", ""), new(new("kbt"), content, Invite: []), none).Succeeds();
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
