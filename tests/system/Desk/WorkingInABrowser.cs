using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Site;

namespace NetworkBackend.Tests.Desk;

/// <summary>What takes a browser with scripts. The journeys themselves pass without.</summary>
[Trait("Size", "long")]
public partial class WorkingInABrowser(SiteInABrowser site) : IClassFixture<SiteInABrowser>
{
    // csharpier-ignore
    private static readonly string[] pages =
    [
        "", "/saker", "/saker/ny", "/aktiviteter", "/aktiviteter/ny", "/tilbud/ny", "/svar", "/svar/ny", "/kolleger", "/senteret", "/kilder", "/programmer",
        "/sider", "/sider/om", "/meg",
    ];

    [BrowserFact]
    public async Task the_most_used_desk_pages_have_no_accessibility_violation() =>
        Assert.Equal(
            "",
            await site.FindBarriers(
                ["/desk/sagatun", "/desk/sagatun/saker/ny"],
                320,
                ColorScheme.Light,
                await Visitor.IssueLink(site, "sagatun", "leader")
            )
        );

    [BrowserFact]
    public async Task no_desk_page_has_an_accessibility_violation_in_light_or_dark_mode()
    {
        var all = await Addresses();
        foreach (
            var (width, scheme) in new[]
            {
                (320, ColorScheme.Dark),
                (320, ColorScheme.Light),
                (1280, ColorScheme.Dark),
                (1280, ColorScheme.Light),
            }
        )
        {
            Assert.Equal(
                "",
                await site.FindBarriers(all, width, scheme, await Visitor.IssueLink(site, "sagatun", "leader"))
            );
        }
    }

    [BrowserFact]
    public async Task a_leader_and_the_operator_can_create_a_passkey_and_sign_in()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 800 },
                Locale = "nb-NO",
            }
        );
        var page = await context.NewPageAsync();
        await page.AddInitScriptAsync(
            "PublicKeyCredential.prototype.toJSON = () => { throw new TypeError('Illegal invocation'); }"
        ); // as with 1Password
        var device = await context.NewCDPSessionAsync(page);
        await device.SendAsync("WebAuthn.enable");
        var authenticator = (
            await device.SendAsync(
                "WebAuthn.addVirtualAuthenticator",
                new()
                {
                    ["options"] = new Dictionary<string, object>
                    {
                        ["protocol"] = "ctap2",
                        ["transport"] = "internal",
                        ["hasResidentKey"] = true,
                        ["hasUserVerification"] = true,
                        ["isUserVerified"] = true,
                        ["automaticPresenceSimulation"] = true,
                    },
                }
            )
        )!.Value.GetProperty("authenticatorId").GetString()!;
        var address = site.Address.Replace("127.0.0.1", "localhost", StringComparison.Ordinal); // passkeys belong to names, not to numbers
        await page.GotoAsync($"{address}/logg-inn?kode={await Visitor.IssueLink(site, "sagatun", "leader")}");
        await SiteInABrowser.Follow(SiteInABrowser.SignInButton(page));
        await PressAndWaitFor(page, "Lag passnøkkel", "Passnøkkelen er lagret");
        await page.GotoAsync($"{address}/desk/sagatun/meg");
        await PressAndWaitFor(page, "Lag passnøkkel", "Du har en passnøkkel her fra før");
        await GiveHandlesOfEarlierReleases(device, authenticator);
        await PressAndWaitFor(page, "Logg ut", "Du er logget ut");

        await PressAndWaitFor(page, "Logg inn med passnøkkel", "Du er logget inn");

        Assert.StartsWith($"{address}/desk/sagatun", page.Url, StringComparison.Ordinal);
        Assert.Equal(200, (await site.Operator.Get("/v1/keys?limit=100")).Status);

        // The operator does the same at /drift, which belongs to no centre.
        await context.ClearCookiesAsync();
        await device.SendAsync("WebAuthn.clearCredentials", new() { ["authenticatorId"] = authenticator });
        var code = await site.Services.GetRequiredService<FirstOperatorKey>().IssueSignInLink(CancellationToken.None);
        await page.GotoAsync($"{address}/logg-inn?kode={code}");
        await SiteInABrowser.Follow(SiteInABrowser.SignInButton(page));
        await PressAndWaitFor(page, "Lag passnøkkel", "Passnøkkelen er lagret");
        Assert.Equal(0, await page.Locator("form[data-passkey]").CountAsync());
        await context.ClearCookiesAsync();
        await page.GotoAsync($"{address}/logg-inn");
        await PressAndWaitFor(page, "Logg inn med passnøkkel", "Du er logget inn");
        Assert.StartsWith($"{address}/drift", page.Url, StringComparison.Ordinal);
    }

    /// <summary>
    /// For buttons whose script navigates at some time after the click, when the page cannot be asked.
    /// </summary>
    private static async Task PressAndWaitFor(IPage page, string button, string text)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();
        await page.GetByText(text).WaitForAsync();
        await SiteInABrowser.WaitUntilLoaded(page);
    }

    /// <summary>Until 0.4.0, a passkey's user handle named person and organisation.</summary>
    private static async Task GiveHandlesOfEarlierReleases(ICDPSession device, string authenticator)
    {
        Dictionary<string, object> there = new() { ["authenticatorId"] = authenticator };
        var kept = (await device.SendAsync("WebAuthn.getCredentials", there))!.Value.GetProperty("credentials");
        await device.SendAsync("WebAuthn.clearCredentials", there);
        foreach (var passkey in kept.Deserialize<Dictionary<string, object>[]>()!)
        {
            passkey["userHandle"] = Convert.ToBase64String("person-aaaaaaaaaaaa/sagatun"u8);
            await device.SendAsync("WebAuthn.addCredential", new(there) { ["credential"] = passkey });
        }
    }

    [BrowserFact]
    public async Task typed_text_is_restored_after_the_window_is_closed()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Skriv en sak" }));
        await page.GetByLabel("Tittel").FillAsync("Halvferdig");
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).FillAsync("Jeg skrev lenge på dette.");
        await page.CloseAsync();

        var again = await context.NewPageAsync();
        await again.GotoAsync($"{site.Address}/desk/sagatun");
        await SiteInABrowser.Follow(again.GetByRole(AriaRole.Link, new() { Name = "Halvferdig" }));

        Assert.Equal(
            "Jeg skrev lenge på dette.",
            await again.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).InnerTextAsync()
        );
    }

    [BrowserFact]
    public async Task going_back_after_saving_and_editing_again_causes_no_conflict()
    {
        await using var context = await site.Browser.NewContextAsync(new() { Locale = "nb-NO" });
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "editor"));
        await SiteInABrowser.Follow(page.GetByRole(AriaRole.Link, new() { Name = "Skriv en sak" }));
        await page.GetByLabel("Tittel").FillAsync("Tur");
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).FillAsync("Kl. 10.");
        await Press(page, "Lagre uten å publisere");
        await page.GetByText("Utkastet er lagret.").WaitForAsync();

        await page.GoBackAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" })).ToHaveTextAsync("Kl. 10.");
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).FillAsync("Kl. 11.");
        await Press(page, "Lagre uten å publisere");

        await page.GetByText("Utkastet er lagret.").WaitForAsync();
        Assert.Equal("Kl. 11.", await page.GetByRole(AriaRole.Textbox, new() { Name = "Tekst" }).InnerTextAsync());
    }

    private static Task Press(IPage page, string button) =>
        SiteInABrowser.Follow(page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }));

    /// <summary>Every kind of page that a leader has, and those of whoever signs up.</summary>
    private async Task<IReadOnlyList<string>> Addresses()
    {
        await using var context = await site.Browser.NewContextAsync();
        var page = await context.NewPageAsync();
        await site.SignIn(page, await Visitor.IssueLink(site, "sagatun", "leader"));
        List<string> addresses = [.. pages.Select(it => $"/desk/sagatun{it}"), "/logg-inn", "/logg-inn?kode=x"];
        foreach (
            var (list, parts) in new[]
            {
                ("/saker", new[] { "", "/fjern" }),
                ("/aktiviteter", ["", "/folk", "/referat", "/lapper"]),
                ("/svar", ["", "/del/1", "/signer"]),
            }
        )
        {
            await page.GotoAsync($"{site.Address}/desk/sagatun{list}");
            var first = await page.Locator($"main ul:not(.tiles) a[href^='/desk/sagatun{list}/']")
                .First.GetAttributeAsync("href")
                ?? throw new InvalidOperationException($"nothing in {list}");
            addresses.AddRange(parts.Select(it => $"{first}{it}"));
            if (list == "/aktiviteter")
            {
                addresses.Add($"/pamelding/{first.Split('/')[^1]}");
            }
        }

        return addresses;
    }
}
