using System.Text.Json;
using Microsoft.Playwright;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>The ways in which a browser loses text.</summary>
public partial class WorkingInABrowser
{
    private const string Typed = "Jeg skrev lenge på dette.";

    /// <summary>In the browser's storage, a text has to be marked with whose it is.</summary>
    private const string StoredTexts =
        "Object.keys(localStorage).filter((it) => it.startsWith('desk:')).map((it) => localStorage.getItem(it))";

    /// <summary>The forms of a page in which somebody can write, by their first field.</summary>
    private const string Forms = """
        [...document.querySelectorAll('main form')].map((form) => {
          const field = [...form.querySelectorAll('textarea, input:not([type]), input[type=text]')].find((it) => !it.hidden && !it.matches(':disabled'));
          return field && { keep: form.dataset.keep ?? '', action: form.getAttribute('action'), field: field.name, takesPart: !!form.elements.opphav };
        }).filter((it) => it)
        """;

    private const string Unfold =
        "(it) => { for (let at = document.querySelector(it); at; at = at.parentElement) if (at.tagName === 'DETAILS') at.open = true; }";

    private static readonly Dictionary<string, Func<IPage, string, Task<IPage>>> ways = new()
    {
        ["sending without network, then Back"] = async (page, form) =>
        {
            var address = page.Url;
            await page.Context.SetOfflineAsync(true);
            await Submit(page, form);
            await page.Context.SetOfflineAsync(false);
            await page.GoBackAsync();
            await Go(page, address); // a form that is sent to its own page leaves no other one to go back to
            return page;
        },
        ["a server that restarts"] = async (page, form) =>
        {
            var address = page.Url;
            await page.Context.RouteAsync("**/*", it => it.AbortAsync("connectionrefused"));
            await Submit(page, form);
            await page.Context.UnrouteAllAsync();
            await Go(page, address);
            return page;
        },
        ["a closed window"] = async (page, _) =>
        {
            var (context, address) = (page.Context, page.Url);
            await page.CloseAsync();
            var next = await context.NewPageAsync();
            await Go(next, address);
            return next;
        },
        ["an expired session"] = async (page, form) =>
        {
            var address = page.Url;
            var session = await page.Context.CookiesAsync();
            await page.Context.ClearCookiesAsync();
            await Submit(page, form);
            await page.Context.AddCookiesAsync(
                session.Select(result => new Cookie
                {
                    Name = result.Name,
                    Value = result.Value,
                    Domain = result.Domain,
                    Path = result.Path,
                    Expires = result.Expires,
                    HttpOnly = result.HttpOnly,
                })
            );
            await Go(page, new Uri(new(address), "/desk/sagatun").AbsoluteUri);
            await Go(page, address);
            return page;
        },
    };

    [BrowserFact]
    public Task typed_text_in_the_new_response_form_survives_every_kind_of_interruption() =>
        LoseText(["/desk/sagatun/svar/ny"], ways.Keys);

    [BrowserFact]
    public async Task typed_text_in_every_desk_form_survives_every_kind_of_interruption() =>
        await LoseText((await Addresses()).Where(it => it.StartsWith("/desk/", StringComparison.Ordinal)), ways.Keys);

    [BrowserFact]
    public async Task unsaved_text_reaching_the_server_while_the_form_loads_is_still_shown()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        var formPath = $"{site.Address}/desk/sagatun/svar/ny";
        await page.GotoAsync(formPath);
        await page.RouteAsync("**/ulagret?*", it => it.AbortAsync());
        await page.Locator("[name=tittel]").FillAsync(Typed);
        await page.GetByText("Ikke nett: tatt vare på her i nettleseren").WaitForAsync();
        await page.GotoAsync("about:blank");
        await page.UnrouteAllAsync();
        TaskCompletionSource<IRoute> delivery = new();
        await page.RouteAsync("**/ulagret?*", it =>
            delivery.TrySetResult(it) ? Task.CompletedTask : it.ContinueAsync()
        );
        await page.GotoAsync($"{site.Address}/desk/sagatun");
        var held = await delivery.Task.WaitAsync(TimeSpan.FromSeconds(60));
        await page.RouteAsync(
            formPath,
            async route =>
            {
                var withoutTheText = await route.FetchAsync();
                await page.RunAndWaitForRequestFinishedAsync(() => held.ContinueAsync());

                // The old page must handle the response first, but cannot be asked while it navigates.
                // Too short a wait hides the race; it cannot fail the test.
                await Task.Delay(500);
                await route.FulfillAsync(new() { Response = withoutTheText });
            },
            new() { Times = 1 }
        );

        await page.EvaluateAsync("(it) => location.assign(it)", formPath);

        await Assertions.Expect(page.Locator("[name=tittel]")).ToHaveValueAsync(Typed);
    }

    [BrowserFact]
    public async Task autosaved_text_leaves_local_storage_even_after_a_cancelled_navigation()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await page.GotoAsync($"{site.Address}/desk/sagatun/svar/ny");
        await page.EvaluateAsync("() => dispatchEvent(new Event('beforeunload'))");

        await page.RunAndWaitForRequestFinishedAsync(
            () => page.Locator("[name=tittel]").FillAsync(Typed),
            new() { Predicate = it => it.Url.Contains("/ulagret", StringComparison.Ordinal) }
        );

        await Waiting.Until(() =>
            page.EvaluateAsync<bool>("() => !Object.keys(localStorage).some((it) => it.startsWith('desk:'))")
        );
    }

    [BrowserFact]
    public async Task no_typed_text_stays_in_local_storage_on_a_shared_computer()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await page.GotoAsync($"{site.Address}/logg-inn?kode={await Visitor.IssueLink(site, "sagatun", "editor")}");
        await page.GetByLabel("Andre bruker også denne maskinen").CheckAsync();
        await SiteInABrowser.Follow(SiteInABrowser.SignInButton(page));
        await page.GetByText("Du er logget inn").WaitForAsync();
        await page.GotoAsync($"{site.Address}/desk/sagatun/svar/ny");
        await context.SetOfflineAsync(true);
        await page.Locator("[name=tittel]").FillAsync(Typed);
        await page.GetByText("Ikke nett: tatt vare på her i nettleseren").WaitForAsync();
        var kept = Assert.Single(await page.EvaluateAsync<string[]>(StoredTexts));
        Assert.Equal(
            await page.EvaluateAsync<string>("document.body.dataset.writer"),
            JsonDocument.Parse(kept).RootElement.GetProperty("writer").GetString()
        );
        await context.SetOfflineAsync(false);
        await page.GetByText("Tatt vare på", new() { Exact = true }).WaitForAsync(new() { Timeout = 60_000 });
        Assert.Empty(await page.EvaluateAsync<string[]>(StoredTexts));

        await page.GotoAsync($"{site.Address}/desk/sagatun");
        await page.Locator("header .me summary").ClickAsync();
        await Press(page, "Logg ut");
        await page.GetByText("Du er logget ut").WaitForAsync();

        Assert.Equal(
            0,
            await page.EvaluateAsync<int>("Object.keys(localStorage).filter((it) => it !== 'desk-writer').length")
        );
    }

    [BrowserFact]
    public async Task a_form_is_sent_to_a_reachable_server_although_the_browser_says_offline()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        await context.AddInitScriptAsync("Object.defineProperty(navigator, 'onLine', { value: false })");
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await page.GotoAsync($"{site.Address}/desk/sagatun/svar/ny");
        var button = page.Locator("form[data-keep] button:not([type=button])").First;

        // The empty form is refused, so nothing is stored.
        await page.RunAndWaitForRequestAsync(
            () => button.EvaluateAsync("(button) => { button.form.noValidate = true; button.click(); }"),
            request => request is { IsNavigationRequest: true, Method: "POST" }
        );

        // Closing the browser's context has no time limit, so the new page is loaded first.
        await Assertions.Expect(page.Locator("form[data-keep][novalidate]")).ToHaveCountAsync(0);
        await page.WaitForLoadStateAsync();
    }

    /// <summary>Version 0.3 kept text in the browser only.</summary>
    [BrowserFact]
    public async Task unsaved_text_in_local_storage_from_an_earlier_version_is_restored()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await page.EvaluateAsync(
            """
            () => localStorage.setItem('desk:horing-ny', JSON.stringify({
              base: '', values: { tittel: 'Fra før', fra: 'Departementet' }, at: '/desk/sagatun/svar/ny', to: '/desk/sagatun/svar/ny' }))
            """
        );

        await page.GotoAsync($"{site.Address}/desk/sagatun/svar/ny");

        await Assertions.Expect(page.Locator("[name=tittel]")).ToHaveValueAsync("Fra før");
        Assert.Empty(await page.EvaluateAsync<string[]>(StoredTexts));
    }

    /// <summary>
    /// Opens a page. One that was opened too early to show a text opens itself again, which the browser reports as an
    /// interruption, or not at all.
    /// </summary>
    private static async Task Go(IPage page, string address)
    {
        for (var attempts = 6; ; attempts--)
        {
            try
            {
                await page.GotoAsync(
                    address,
                    new() { WaitUntil = WaitUntilState.DOMContentLoaded, Timeout = attempts > 1 ? 5_000 : 60_000 }
                );
                return;
            }
            catch (PlaywrightException e)
                when (e.Message.Contains("interrupted by another navigation", StringComparison.Ordinal))
            {
                await page.WaitForLoadStateAsync(LoadState.DOMContentLoaded);
                return;
            }
            catch (Exception e) when (attempts > 1 && e is PlaywrightException or TimeoutException)
            {
                // Once more.
            }
        }
    }

    /// <summary>
    /// Submits a form, and waits until that has succeeded or failed. The desk's script holds it back if there is no
    /// network.
    /// </summary>
    private static async Task Submit(IPage page, string form)
    {
        TaskCompletionSource sent = new();
        void Note(object? sender, Microsoft.Playwright.IRequest request) =>
            _ = request.Method == "POST" && sent.TrySetResult();
        page.RequestFinished += Note;
        page.RequestFailed += Note;

        // Without the browser's own checks, as with a complete form.
        await page.EvaluateAsync(
            "(name) => { const form = document.querySelector(`form[data-keep='${name}']`); form.noValidate = true; form.requestSubmit(); }",
            form
        );
        await sent.Task.WaitAsync(TimeSpan.FromSeconds(30));
        page.RequestFinished -= Note;
        page.RequestFailed -= Note;
    }

    /// <summary>Types into every form of these pages, and loses the text in every way.</summary>
    private async Task LoseText(IEnumerable<string> addresses, IEnumerable<string> inWhichWays)
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "leader"));
        List<string> lost = [];
        foreach (var address in addresses)
        {
            await page.GotoAsync($"{site.Address}{address}");
            var opened = page.Url; // a new item gets an address of its own
            foreach (
                var form in (await page.EvaluateAsync<JsonElement>(Forms))
                    .EnumerateArray()
                    .Select(it => it.Clone())
                    .ToArray()
            )
            {
                var (name, field) = (form.GetProperty("keep").GetString()!, form.GetProperty("field").GetString()!);
                if (!form.GetProperty("takesPart").GetBoolean())
                {
                    var action = form.GetProperty("action").GetString()!;
                    lost.AddRange(
                        action.Split('/')[^1] is "folk" or "innsyn" ? [] : [$"{address}: {action} takes no part"]
                    );
                    continue;
                }

                foreach (var way in inWhichWays)
                {
                    await Go(page, opened);
                    var input = $"form[data-keep='{name}'] [name='{field}']";
                    var text = $"{Typed} {way}";
                    await page.EvaluateAsync(Unfold, input);
                    await page.Locator(input).FillAsync(text);
                    page = await ways[way](page, name);
                    try
                    {
                        await Assertions.Expect(page.Locator(input)).ToHaveValueAsync(text);
                    }
                    catch (PlaywrightException)
                    {
                        lost.Add($"{address}: {field} of {name} after {way}");
                    }
                }
            }
        }

        Assert.True(lost.Count == 0, string.Join('\n', lost));
    }
}
