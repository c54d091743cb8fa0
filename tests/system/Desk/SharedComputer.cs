using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;
using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>
/// A Chromium whose profile outlives its users, and the places where the next user finds their secrets.
/// </summary>
internal sealed class SharedComputer(SiteInABrowser site, Regex secrets) : IDisposable
{
    private readonly DirectoryInfo _profile = Directory.CreateTempSubdirectory("shared-computer");

    /// <summary>Each secret that was found, with its place.</summary>
    public SortedSet<string> Traces { get; } = new(StringComparer.Ordinal);

    public List<string> Suggestions => Query("Web Data", "SELECT value FROM autofill");

    public List<string> Addresses => Query("History", "SELECT url FROM urls");

    /// <summary>Starts the browser, and closes it afterwards, which writes the profile.</summary>
    public async Task Use(Func<IPage, Task> work)
    {
        await using var browser = await site.OpenProfile(_profile.FullName);
        await work(browser.Pages[0]);
    }

    /// <summary>Presses Back until the first page, and reloads each page, which sends its form again.</summary>
    public async Task SearchBackwards(IPage page)
    {
        var steps = await page.EvaluateAsync<int>("history.length") - 2;
        for (var step = 0; step < steps; step++)
        {
            try
            {
                await page.GoBackAsync();
                await SearchPage("Back", page);
            }
            catch (PlaywrightException e) when (e.Message.Contains("ERR_CACHE_MISS", StringComparison.Ordinal))
            {
                // The browser asks before it sends a form again.
                await page.Locator("#main-frame-error").WaitForAsync();
            }

            await page.ReloadAsync();
            await SearchPage("reload", page);
        }
    }

    /// <summary>Reads the saved form data and the history, and opens every address in the history.</summary>
    public async Task SearchProfile()
    {
        Suggestions.ForEach(it => Search("suggestions", it));
        Query("History", "SELECT title FROM urls").ForEach(it => Search("titles", it));
        var addresses = Addresses;
        await Use(async page =>
        {
            foreach (var address in addresses)
            {
                Search("addresses", address);
                await page.GotoAsync(address);
                await SearchPage("history", page);
            }

            await page.GotoAsync(site.Address);
            Search("storage", await page.EvaluateAsync<string>("JSON.stringify(localStorage)"));
        });
    }

    public void Dispose() => _profile.Delete(recursive: true);

    private async Task SearchPage(string way, IPage page)
    {
        var values = await page.EvaluateAsync<string>(
            "[...document.querySelectorAll('input, textarea')].map((it) => it.value).join()"
        );
        Search($"{way} at {page.Url}", values + await page.ContentAsync());
    }

    private void Search(string place, string text) =>
        Traces.UnionWith(secrets.Matches(text).Select(it => $"{place}: {it.Value}"));

    private List<string> Query(string file, string sql)
    {
        using SqliteConnection database = new(
            $"Data Source={Path.Combine(_profile.FullName, "Default", file)};Pooling=false"
        );
        database.Open();
        using SqliteCommand command = new(sql, database);
        using var rows = command.ExecuteReader();
        List<string> values = [];
        while (rows.Read())
        {
            values.Add(rows.GetString(0));
        }

        return values;
    }
}
