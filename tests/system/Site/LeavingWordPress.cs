using Microsoft.Playwright;
using NetworkBackend.Callers;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// What the network did on its earlier website. The operator only creates organisations and their first leaders.
/// </summary>
public class LeavingWordPress(LeavingWordPress.EmptySite site) : IClassFixture<LeavingWordPress.EmptySite>
{
    [BrowserFact, Trait("Size", "long")]
    public async Task a_network_gets_its_front_page_and_a_member_publishes_a_report_with_photographs()
    {
        var centre = await site.CreateCentre("regional");
        var member = await site.CreateMember();
        await site
            .Operator.Put("/v1/networks/felles", new { kind = "national", name = "Felles" }, ("If-None-Match", "*"))
            .IsStatus(201);
        var grains = (IGrainFactory)site.Services.GetService(typeof(IGrainFactory))!;
        foreach (var (id, role) in new[] { (centre, "coordinator"), (member, "member") })
        {
            await grains
                .Membership(new("felles"), new(id))
                .Sync(new(Caller.System, $"join-{id}", ""), role, since: null, default);
        }

        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
                Locale = "nb-NO",
            }
        );
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, centre, "leader"));
        await SetFrontPage(page, centre);
        await PresentCentre(page, centre);
        await site.SignIn(page, await Visitor.IssueLink(site, member, "leader"));
        var report = await Report(page, member);
        await AddUpToThirty(page);

        await using var visitor = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
            }
        );
        await ReadLazily(await visitor.NewPageAsync(), report);
        foreach (var width in new[] { 320, 1280 })
        {
            Assert.Equal("", await site.FindBarriers(["/", $"/sentre/{centre}", report], width, ColorScheme.Light));
        }
    }

    private async Task SetFrontPage(IPage page, string centre)
    {
        await page.GotoAsync($"{site.Address}/desk/{centre}/sider");
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Forsiden" }));
        await page.Locator("[name=navn]").FillAsync("Eksempelknutepunktet");
        await page.GetByLabel("Innledning").FillAsync("Fem sentre arbeider sammen.");
        await page.Locator("[name=logo]").SetInputFilesAsync(Photo("logo", width: 2400));
        await page.Locator("[name=medlemmer-legger-ut]").CheckAsync();
        await Press(page, "Lagre");

        await page.GotoAsync(site.Address);
        await Expect(page.Locator(".brand:has(.logo)")).ToHaveTextAsync("Eksempelknutepunktet");
        await Expect(page.Locator(".wrap:has(#apent) ~ .introduction"))
            .ToContainTextAsync("Fem sentre arbeider sammen.");
    }

    private async Task PresentCentre(IPage page, string centre)
    {
        await page.GotoAsync($"{site.Address}/desk/{centre}/senteret");
        foreach (var fold in new[] { "bilde og mer", "Endre åpningstidene", "Om å komme innom" })
        {
            await page.GetByText(fold).ClickAsync();
        }

        await page.Locator("[name=logo]").SetInputFilesAsync(Photo("logo", width: 2400));
        await page.Locator("[name=besok]").Last.CheckAsync();
        await Press(page, "Lagre");
        await Write(page, centre, "Nytt fra huset");
        await Press(page, "Publiser");

        await page.GotoAsync(site.Address);
        await Expect(page.Locator(".doors li")).ToHaveCountAsync(0);
        await Expect(page.Locator(".regional")).ToContainTextAsync("Nytt fra huset");
        await Expect(page.Locator(".regional .logo")).ToHaveCSSAsync("object-fit", "contain");
    }

    /// <summary>The pictures are chosen at once, and the focus moves by itself, so five take the taps of one.</summary>
    private async Task<string> Report(IPage page, string member)
    {
        await Write(page, member, "Fra seminaret");
        await page.RouteAsync("**/bilder", route => route.AbortAsync(), new() { Times = 1 });
        await page.GetByLabel("Legg til bilder")
            .SetInputFilesAsync(Enumerable.Range(0, 6).Select(it => Photo($"foto{it}")));
        await Expect(page.Locator("[data-picture]")).ToHaveCountAsync(5);
        await Expect(page.Locator(".trouble")).ToContainTextAsync("foto0.png: Bildet kom ikke fram");
        await Expect(page.Locator(".trouble")).ToBeInViewportAsync();
        await page.Keyboard.TypeAsync("Salen\n");
        await page.GetByText("Bildetekst og flere valg").First.ClickAsync();
        await page.GetByLabel("Bildetekst").First.ClickAsync();
        await page.Keyboard.TypeAsync("En\nTo\nTre\nFire\nFem\n");
        await page.Locator("[data-picture] [name^=alt-]").Nth(1).ClickAsync();
        await page.Keyboard.TypeAsync("Scenen\nPanelet\nPausen\nBlomster\n");
        await page.GetByRole(AriaRole.Button, new() { Name = "Sett først" }).Last.ClickAsync();
        Assert.Empty(await Axe.Violations(page));
        await Press(page, "Publiser");

        await Expect(page.Locator("figcaption")).ToHaveTextAsync(["Fem", "En", "To", "Tre", "Fire"]);
        await Expect(page.Locator("figure img").First).ToHaveAttributeAsync("alt", "Blomster");
        return (await page.GetByRole(AriaRole.Link, new() { Name = "Vis på nettstedet" }).GetAttributeAsync("href"))!;
    }

    private static async Task AddUpToThirty(IPage page)
    {
        await page.GetByText("Rett saken").ClickAsync();
        await page.GetByLabel("Legg til bilder")
            .SetInputFilesAsync(Enumerable.Range(6, 26).Select(it => Photo($"foto{it}")));
        await Expect(page.Locator(".trouble")).ToContainTextAsync("foto31.png: En sak kan ha opptil 30 bilder");
        await Press(page, "Lagre endringen");
        await Expect(page.Locator("figure")).ToHaveCountAsync(30);
    }

    private async Task ReadLazily(IPage page, string report)
    {
        const string Height = "document.documentElement.scrollHeight";
        await page.GotoAsync(site.Address + report);
        var before = await page.EvaluateAsync<int>(Height);

        // Browsers also load what is a few screens away.
        Assert.InRange(
            await page.EvaluateAsync<int>("[...document.images].filter((it) => it.naturalWidth).length"),
            1,
            15
        );
        await page.EvaluateAsync(
            "Promise.all([...document.images].map((it) => Object.assign(it, { loading: 'eager' }).decode()))"
        );
        Assert.Equal(before, await page.EvaluateAsync<int>(Height));
    }

    private async Task Write(IPage page, string organisation, string title)
    {
        await page.GotoAsync($"{site.Address}/desk/{organisation}/saker/ny");
        await page.GetByLabel("Tittel").FillAsync(title);
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst", Exact = true }).FillAsync("Mange kom.");
    }

    private static FilePayload Photo(string name, int width = 480) =>
        new()
        {
            Name = $"{name}.png",
            MimeType = "image/png",
            Buffer = Drawings.Png(width, 360),
        };

    private static ILocatorAssertions Expect(ILocator locator) => Assertions.Expect(locator);

    private static Task Press(IPage page, string button) =>
        SiteInABrowser.Follow(page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }));

    public sealed class EmptySite : SiteInABrowser
    {
        internal override string DemoFile => null!;
    }
}
