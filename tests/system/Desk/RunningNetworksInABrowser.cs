using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Site;
using NetworkBackend.Tests.Start;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Desk;

/// <summary>
/// What networks and members do, on a phone and from an empty installation. Each organisation acts for itself. Pictures
/// of the pages are left in <c>artifacts/screenshots</c>.
/// </summary>
public sealed class RunningNetworksInABrowser(RunningNetworksInABrowser.EmptySite site)
    : IClassFixture<RunningNetworksInABrowser.EmptySite>
{
    private const string Centre = "Fjordsenteret",
        OtherCentre = "Dalsenteret",
        Municipality = "Lia kommune",
        Governor = "Statsforvalteren i Lia";
    private const string Association = "Kommuneforbundet",
        Institute = "Kunnskapshuset",
        Peers = "Erfaringslaget";
    private const string National = "Landsnettverket",
        Regional = "Recovery ved fjorden",
        Learning = "Læringsnettverket i Lia";
    private const int Phone = 390,
        Laptop = 1280,
        Height = 844;

    private readonly List<string> _barriers = [];
    private IPage _page = null!;
    private int _taps;

    [BrowserFact, Trait("Size", "long")]
    public async Task running_networks_needs_the_operator_only_to_add_organisations_and_first_leaders()
    {
        await using var context = await site.Browser.NewContextAsync(
            new()
            {
                ViewportSize = new() { Width = Phone, Height = Height },
            }
        );
        _page = await context.NewPageAsync();
        _page.SetDefaultTimeout(60_000);
        await SetUp();

        await Play(StartsARegionalNetwork);
        await Play(() => Holds(Centre, Regional, "Høstsamling"));
        await Play(RunsALearningNetwork);
        await Play(() => Holds(Governor, Learning, "Fylkeskonferansen"));
        await Play(LaunchesAGuide);
        await Play(OrganiseTheNationalConference);
        await Play(PublishTogether);

        Assert.True(_barriers.Count == 0, string.Join('\n', _barriers));
    }

    /// <summary>A scene that gets stuck says where, and lets the others play.</summary>
    private async Task Play(Func<Task> scene)
    {
        if (await Record.ExceptionAsync(scene) is { } failure)
        {
            _barriers.Add($"{failure}\n{_page.Url}: {(await _page.InnerTextAsync("main")).ReplaceLineEndings(" ")}");
        }
    }

    private async Task SetUp()
    {
        using Visitor admin = new(site.Public.Http.BaseAddress!);
        await admin.Open(
            $"/logg-inn?kode={await site.Services.GetRequiredService<FirstOperatorKey>().IssueSignInLink(CancellationToken.None)}"
        );
        await admin.Press("Logg inn");
        await admin.Open("/drift/organisasjoner/liste");
        var list =
            $"{Municipality}\tKommune\t910 000 004\n- {Governor}; statsforvalter\n\n{Association}\n{Institute}\n{Peers}";
        await admin.Press("Se over listen", ("liste", list), ("slag", "ngo"));
        await admin.Press("Legg til de nye", ("slag", "ngo"));

        (string, string) isNew = ("If-None-Match", "*");
        await site
            .Operator.Put($"/v1/networks/{Id(National)}", new { kind = "national", name = National }, isNew)
            .IsStatus(201);
        foreach (var name in new[] { Centre, OtherCentre })
        {
            await site.Operator.Put($"/v1/centres/{Id(name)}", new { kind = "regional", name }, isNew).IsStatus(201);
            var members = new[] { new { member = Id(name), role = "coordinator" } };
            await site.Operator.Put($"/v1/networks/{Id(National)}/members:sync", new { members }).IsStatus(200);
        }

        foreach (var name in new[] { Centre, OtherCentre, Municipality, Governor, Association, Institute, Peers })
        {
            await Open($"/logg-inn?kode={await Visitor.IssueLink(site, Id(name), "leader")}");
            await Tap(SiteInABrowser.Follow(SiteInABrowser.SignInButton(_page)));
        }
    }

    private async Task StartsARegionalNetwork()
    {
        await As(Centre);
        await Unfold("Mer");
        await Follow("Nettverk");
        await Follow("Start et nettverk");
        await Type("navn", Regional);
        await Tick("hvem", OtherCentre, Municipality, Governor, Institute, Peers);
        await Examine("start");
        await Press("Start nettverket");
        Assert.InRange(_taps, 1, 12);

        await Answer("Ja, vi blir med", Municipality, Institute);
        await Answer("Nei", Governor);
        await Shows(Institute, $"/nettverk/{Id(Regional)}");
        Assert.DoesNotContain(Peers, await Read($"/nettverk/{Id(Regional)}"), StringComparison.Ordinal);
    }

    private async Task RunsALearningNetwork()
    {
        await As(Association);
        await Follow("Nettverk");
        await Follow("Start et nettverk");
        await Type("navn", Learning);
        await Type("formal", "Kommunene lærer av hverandre, sammen med folk som har egen erfaring.");
        await _page.CheckAsync("[value=Learning]");
        await _page.CheckAsync("[name=medlemmer-legger-ut]");
        await Type("til", Day(400));
        await Tick("hvem", Municipality, Governor, Peers);
        await Press("Start nettverket");

        await Follow("Rett formål, mål og kontakt");
        await Type(
            "mal",
            string.Join('\n', Enumerable.Range(1, 9).Select(it => $"Tjenestene spør hva som er viktig, del {it}"))
        );
        await Type("kontakt", "Skriv til post@forbundet.example");
        await Press("Lagre");
        await Answer("Ja, vi blir med", Municipality, Governor);
        await Shows("del 9", $"/nettverk/{Id(Learning)}");
    }

    private async Task LaunchesAGuide()
    {
        await As(Municipality);
        await Follow(Learning);
        await Follow("Skriv en sak");
        await Write("Veileder i recovery");
        await _page
            .Locator("input[type=file][accept*=pdf]")
            .First.SetInputFilesAsync(
                new FilePayload
                {
                    Name = "veileder.pdf",
                    MimeType = "application/pdf",
                    Buffer = Papers.Pdf("Veileder"),
                }
            );
        await Examine("update");
        await Choose("slag", "Guide");
        await Press("Publiser");
        await Arrives("Veileder i recovery", Learning);
        await Holds(Municipality, Learning, "Lanseringsseminar");
        Assert.DoesNotContain("Veileder", await Read("/feeds/all.rss"), StringComparison.Ordinal);

        await Unfold("Mer");
        await Follow("Organisasjonen");
        await Type("kontakter", "Spør etter recoverykontakten i din avdeling.");
        await Press("Lagre");
        await Follow("Vis på nettstedet");
        await Examine("member");
        await As(Association);
        await Follow(Learning);
        await Examine("desk");
        await Follow("Vis på nettstedet");
        await Examine("network");
    }

    private async Task OrganiseTheNationalConference()
    {
        await Holds(Centre, National, "Landskonferansen", Institute, Peers);
        await Answer("Ja, vi er med og arrangerer", Institute, Peers);
        await Shows("Landskonferansen", $"/sok?q={Institute}", $"/organisasjoner/{Id(Peers)}");
        await Examine("tasks");
    }

    private async Task PublishTogether()
    {
        await As(Centre);
        await Follow("Skriv en sak");
        await Write("Felles hilsen");
        var national = _page.Locator($"[name=nettverk][value={Id(National)}]");
        await Tick("spor", Peers);
        Assert.False(await national.IsCheckedAsync());
        await Tick("spor", OtherCentre);
        Assert.True(await national.IsVisibleAsync());
        await Press("Publiser");
        await Arrives("Felles hilsen", National);
    }

    private async Task Holds(string organiser, string network, string title, params string[] invited)
    {
        await As(organiser);
        await Unfold("Mer");
        await Follow("Nettverk");
        await Follow(network);
        await Follow("Ny aktivitet");
        await Type("tittel", title);
        await Type("fra", $"{Day(20)}T10:00");
        await Type("til", $"{Day(20)}T15:00");
        await Choose("hvor", "annet");
        await Choose("adgang", "SignUp");
        await Type("sted", "Rådhuset, Hamar");
        await Tick("spor", invited);
        await Press("Publiser");
        var id = Id(network);
        await Shows(title, $"/nettverk/{id}", $"/calendars/networks/{id}.ics", $"/del?list=activities&network={id}");
        await Shows(title, $"/aktiviteter?nettverk={id}");
    }

    private Task Arrives(string title, string network) =>
        Shows(title, $"/nettverk/{Id(network)}", $"/feeds/networks/{Id(network)}.rss", $"/del?network={Id(network)}");

    private async Task Shows(string text, params string[] paths)
    {
        foreach (var path in paths)
        {
            if (!(await Read(path)).Contains(text, StringComparison.Ordinal))
            {
                _barriers.Add($"{path} lacks {text}. The desk says: {await _page.InnerTextAsync("main")}");
            }
        }
    }

    private async Task Answer(string button, params string[] organisations)
    {
        foreach (var organisation in organisations)
        {
            await As(organisation);
            await Press(button);
        }
    }

    private async Task Write(string title)
    {
        await Type("tittel-nb", title);
        await _page.Locator(".written").First.FillAsync("Slik spør vi hva som er viktig, og slik følger vi det opp.");
    }

    private Task Tick(string name, params string[] organisations) => Choose(name, [.. organisations.Select(Id)]);

    private async Task Choose(string name, params string[] values)
    {
        foreach (var box in values.Select(it => $"[name={name}][value={it}]"))
        {
            var folds = _page.Locator($"details:not([open]):has({box}) > summary");
            for (; await folds.CountAsync() > 0; _taps++)
            {
                await folds.First.ClickAsync();
            }

            _taps++;
            await _page.CheckAsync(box);
        }
    }

    private async Task Examine(string name)
    {
        foreach (var width in new[] { Laptop, Phone })
        {
            await _page.SetViewportSizeAsync(width, Height);
            var path = Path.Combine(Repository.Root, "artifacts", "screenshots", $"{name}-{width}.png");
            await _page.ScreenshotAsync(new() { Path = path, FullPage = true });
        }

        _barriers.AddRange((await Axe.Violations(_page)).Select(it => $"{name}: {it}"));
        if (await _page.EvaluateAsync<int>("document.documentElement.scrollWidth") > Phone)
        {
            _barriers.Add($"{name} is too wide");
        }
    }

    private Task As(string organisation)
    {
        _taps = 0;
        return Open($"/desk/{Id(organisation)}?sprak=nb");
    }

    private Task Type(string name, string text) => Tap(_page.FillAsync($"[name={name}]", text));

    private Task Unfold(string title) => Tap(_page.ClickAsync($"summary:text-is('{title}')"));

    private Task Follow(string link) =>
        Tap(SiteInABrowser.Follow(_page.GetByRole(AriaRole.Link, new() { Name = link, Exact = true }).First));

    private Task Press(string button) =>
        Tap(SiteInABrowser.Follow(_page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).First));

    private Task Tap(Task action)
    {
        _taps++;
        return action;
    }

    private async Task Open(string path) => await _page.GotoAsync(site.Address + path);

    private Task<string> Read(string path) => site.Public.Http.GetStringAsync(path);

    private static string Id(string name) => SiteLinks.Slugify(name);

    private static string Day(int ahead) =>
        TestClock.Now.AddDays(ahead).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    public sealed class EmptySite : SiteInABrowser
    {
        internal override string DemoFile => null!;
    }
}
