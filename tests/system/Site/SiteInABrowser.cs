using System.Text.RegularExpressions;
using Microsoft.Playwright;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Site;

/// <summary>A gateway with the demo network, and a browser. Debian's Chromium: Playwright downloads nothing.</summary>
public class SiteInABrowser : RunningGateway, IAsyncLifetime
{
    public const string Chromium = "/usr/bin/chromium";

    private IPlaywright? _playwright;

    internal override string DemoFile => SiloHost.DemoFile;

    internal IBrowser Browser { get; private set; } = null!;

    internal string Address => Public.Http.BaseAddress!.AbsoluteUri.TrimEnd('/');

    async Task IAsyncLifetime.InitializeAsync()
    {
        await InitializeAsync();
        if (File.Exists(Chromium))
        {
            _playwright = await Playwright.CreateAsync();
            Assertions.SetDefaultExpectTimeout(60_000); // the default of five seconds is short for a busy machine
            Browser = await _playwright.Chromium.LaunchAsync(
                new() { ExecutablePath = Chromium, Args = ["--no-sandbox"] }
            );
        }
    }

    /// <summary>Starts another browser, which keeps its history and form data in a folder.</summary>
    internal Task<IBrowserContext> OpenProfile(string folder) =>
        _playwright!.Chromium.LaunchPersistentContextAsync(
            folder,
            new()
            {
                ExecutablePath = Chromium,
                Args = ["--no-sandbox", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
                IgnoreDefaultArgs = ["--enable-automation"],
                Locale = "nb-NO",
            }
        );

    /// <summary>Clicks, and waits until the page is there as a whole: a click waits only for its beginning.</summary>
    internal static async Task Follow(ILocator link)
    {
        await link.ClickAsync();
        await WaitUntilLoaded(link.Page);
    }

    /// <summary>
    /// Asks the page, because waiting for its load event can miss it. No navigation may begin meanwhile.
    /// </summary>
    internal static Task WaitUntilLoaded(IPage page) =>
        Tests.Waiting.Until(async () => await page.EvaluateAsync<string>("document.readyState") == "complete");

    /// <summary>Opens a sign-in link and presses the button.</summary>
    internal async Task SignIn(IPage page, string code)
    {
        await page.GotoAsync($"{Address}/logg-inn?kode={code}");
        await SignInButton(page).ClickAsync();

        // Asks the page for its URL. Waiting for the event of the navigation can miss it.
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/desk/"), new() { Timeout = 60_000 });
    }

    /// <summary>The button on the page of a sign-in link, whichever person it names.</summary>
    internal static ILocator SignInButton(IPage page) => page.GetByRole(AriaRole.Button, new() { Name = "Logg inn" });

    /// <summary>What axe finds, and pages that are wider than the screen; a line each.</summary>
    /// <param name="addresses">The pages.</param>
    /// <param name="width">How wide the screen is.</param>
    /// <param name="scheme">Day or night.</param>
    /// <param name="link">The code of a link that signs in first; null for a visitor.</param>
    internal async Task<string> FindBarriers(
        IReadOnlyList<string> addresses,
        int width,
        ColorScheme scheme,
        string? link = null
    )
    {
        List<string> barriers = [];
        await using var context = await Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = width, Height = 900 },
                ColorScheme = scheme,
                Locale = "nb-NO",
            }
        );
        var page = await context.NewPageAsync();
        if (link is not null)
        {
            await SignIn(page, link);
        }

        foreach (var address in addresses)
        {
            await page.GotoAsync($"{Address}{address}");
            barriers.AddRange((await Axe.Violations(page)).Select(it => $"{address} at {width}, {scheme}: {it}"));
            if (await page.EvaluateAsync<int>("document.documentElement.scrollWidth") is var wide && wide > width)
            {
                barriers.Add($"{address} at {width}: it is {wide} wide");
            }
        }

        return string.Join('\n', barriers);
    }

    async Task IAsyncLifetime.DisposeAsync()
    {
        if (_playwright is not null)
        {
            await Browser.CloseAsync();
            _playwright.Dispose();
        }

        await DisposeAsync();
    }
}

/// <summary>A test that needs a browser, and is left out with a word where there is none.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class BrowserFactAttribute : FactAttribute
{
    public BrowserFactAttribute() =>
        Skip = File.Exists(SiteInABrowser.Chromium) ? null : "there is no browser here (apt-get install chromium)";
}
