using NetworkBackend.Pages;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Pages;

public class KeepingACentresPages
{
    private static readonly OrganisationId sagatun = new("sagatun");

    [Theory, OnDatabases]
    public async Task an_imported_page_is_found_by_centre_by_search_and_by_its_old_url(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        PageId page = new("sagatun-kontakt");
        Command command = new(Caller.System, "bring", "");
        await silo
            .Grains.Page(page)
            .Import(command, sagatun, [new("nb", "Kontakt", "Spør etter kvedarøkt laks.")], default)
            .Succeeds();
        await silo.Get<IEventStore>()
            .Write(
                [
                    LegacyUrlRedirects.SaveRedirectStatement("www.gammel.example", "/kontakt", page.Path),
                    LegacyUrlRedirects.SaveRedirectStatement("", "/feed", "/feeds/all.rss"),
                ],
                TestClock.Now,
                default
            );

        Assert.Equal(page, Assert.Single(await silo.Grains.PageQueries.ListByCentre(sagatun, 9, default)).Id);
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
            page.Path,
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
    }
}
