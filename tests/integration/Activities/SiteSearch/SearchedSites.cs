namespace NetworkBackend.Tests.SiteSearch;

/// <summary>Starts one <see cref="SearchedSite"/> for each database, when a test first needs it.</summary>
public sealed class SearchedSites : IAsyncLifetime
{
    private readonly Dictionary<DatabaseKind, (FreshDatabase Database, SearchedSite Site)> _started = [];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var (database, site) in _started.Values)
        {
            await site.DisposeAsync();
            await database.DisposeAsync();
        }
    }

    internal async Task<SearchedSite> On(DatabaseKind kind)
    {
        if (_started.TryGetValue(kind, out var started))
        {
            return started.Site;
        }

        var database = await Databases.CreateWithSchema(kind);
        SearchedSite site = new(database);
        await site.InitializeAsync();
        _started[kind] = (database, site);
        await site.AddContent();
        return site;
    }
}
