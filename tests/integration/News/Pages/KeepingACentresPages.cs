using NetworkBackend.Pages;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Pages;

public class KeepingACentresPages
{
    private static readonly OrganisationId sagatun = new("sagatun");

    [Theory, OnDatabases]
    public async Task an_imported_page_is_found_by_centre_by_search_and_by_its_old_url_until_erased(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        PageId slug = new("sagatun-vikesland");
        var page = await silo.Grains.PageQueries.GetId(slug, default);
        PageChange content = new([new("nb", "Kontakt", "Spør etter kvedarøkt laks.")], Slug: slug);
        await silo.Grains.Page(page).Import(new(Caller.System, "bring", ""), sagatun, content, default).Succeeds();
        await silo.Get<IEventStore>()
            .Write(
                [
                    LegacyUrlRedirects.SaveRedirectStatement("www.gammel.example", "/kontakt", slug.Path),
                    LegacyUrlRedirects.SaveRedirectStatement("", "/feed", "/feeds/all.rss"),
                ],
                TestClock.Now,
                default
            );

        Assert.Equal(slug, Assert.Single(await silo.Grains.PageQueries.ListByCentre(sagatun, 9, default)).Slug);
        Assert.Equal(slug, Assert.Single(await silo.Grains.PageQueries.List(after: null, 9, default)).Slug);
        Assert.Empty(await silo.Grains.PageQueries.ListByCentre(null, 9, default));
        var things = await silo.Grains.SearchQueries.ListMatches(
            Caller.Public,
            new() { Words = "kvedarøkt" },
            null,
            9,
            default
        );
        Assert.Equal(page.Value, Assert.Single(things).Id);
        Assert.Equal(
            slug.Path,
            await silo.Grains.PageQueries.GetRedirectTarget("/Kontakt/", "gammel.example", isOnlyOfHost: true, default)
        );
        Assert.Null(
            await silo.Grains.PageQueries.GetRedirectTarget("/kontakt", "nettverk.example", isOnlyOfHost: true, default)
        );
        Assert.Equal(
            "/feeds/all.rss",
            await silo.Grains.PageQueries.GetRedirectTarget(
                "/feed/atom/",
                "nettverk.example",
                isOnlyOfHost: false,
                default
            )
        );

        await silo.Grains.Page(page).Remove(new(Caller.System, "remove", ""), default).Succeeds();
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "vikesland"));
    }
}
