using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Web.Desk.Demo;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

/// <summary>Somebody who reads no Norwegian, in the demo network.</summary>
[Trait("Size", "rest")]
public sealed class ReadingInEnglish(ReadingInEnglish.DemoGateway gateway)
    : IClassFixture<ReadingInEnglish.DemoGateway>,
        IDisposable
{
    private readonly Visitor _reader = new(gateway.Public.Http.BaseAddress!);

    [Fact]
    public Task the_english_site_has_no_norwegian_interface_text() =>
        Crawl(
            minPages: 40,
            "/en",
            "/en/sok?q=drugs",
            "/en/sok?q=recovery",
            "/en/sok?q=xyzzy",
            "/en/sentre?sted=hamr",
            "/en/tilbud?sted=Vadso",
            "/en/missing"
        );

    [Fact]
    public async Task the_english_desk_has_no_norwegian_interface_text()
    {
        await SignInToDemo();
        await Crawl(minPages: 30, "/desk/eksempel-mjosa");
    }

    [Fact]
    public async Task the_english_operator_pages_have_no_norwegian_interface_text()
    {
        await _reader.Open(
            $"/logg-inn?kode={await gateway.Services.GetRequiredService<FirstOperatorKey>().IssueSignInLink(CancellationToken.None)}"
        );
        await _reader.Follow("English");
        await _reader.Press("Sign in");
        await Crawl(minPages: 4, "/drift");
    }

    [Fact]
    public async Task staff_can_publish_a_joint_update_and_sign_a_response_in_english()
    {
        await SignInToDemo();
        await _reader.Follow("Publish together");
        await _reader.Press(
            "Publish",
            ("tittel-en", "Tea together"),
            ("tekst-en", "Welcome."),
            ("spor", "eksempel-midt")
        );
        await _reader.Follow("Midt");
        await _reader.Press("Co-publish");
        await _reader.Follow("Lågen");
        await _reader.Follow("Sign a joint response");
        await _reader.Follow("Lågen");
        await _reader.Press("Submit answer", ("svar", "Sign"));
        _reader.Shows("Answer submitted.");

        await Tests.Waiting.Until(async () =>
        {
            await _reader.Open("/en/nyheter?senter=eksempel-midt");
            return _reader.Text.Contains("Tea together", StringComparison.Ordinal);
        });
        await _reader.Follow("Tea together");
        var others = _reader
            .Page.QuerySelectorAll("link[hreflang]")
            .Select(it => (it.GetAttribute("hreflang"), it.GetAttribute("href")));
        var (site, path) = (_reader.Origin, _reader.Address["/en".Length..]);
        Assert.Equal([("nb", site + path), ("nn", $"{site}/nn{path}"), ("en", $"{site}/en{path}")], others);
    }

    [Fact]
    public async Task english_crisis_words_show_help_first_without_english_entries_in_the_help_words()
    {
        object[] entries =
        [
            new
            {
                words = (string[])["kaffe"],
                leadsTo = new[]
                {
                    new
                    {
                        kind = "page",
                        target = "/tilbud",
                        title = "Kom innom",
                    },
                },
            },
        ];
        await gateway.Operator.Put("/v1/help-words", new { entries }, IfMatch.Any).IsStatus(200);

        Assert.Equal(("Find somewhere to go", "/en/sentre", "en"), await FirstHelp("/en/sok?q=drug+problem"));
        Assert.Equal(("Kom innom", "/en/tilbud", "nb"), await FirstHelp("/en/sok?q=kaffe"));
    }

    public void Dispose() => _reader.Dispose();

    private async Task<(string Text, string? Address, string? Language)> FirstHelp(string address)
    {
        await _reader.Open(address);
        var link = _reader.Page.QuerySelector("#hjelpetelefoner a:not([href^='tel:'])")!;
        return (link.TextContent, link.GetAttribute("href"), link.Closest("[lang]")!.GetAttribute("lang"));
    }

    private async Task SignInToDemo()
    {
        var codes = await gateway.Services.GetRequiredService<DemoLeader>().IssueSignInLink(CancellationToken.None);
        await _reader.Open(DemoSignInPages.SignInPathFor(codes!, "en"));
        await _reader.Press("Sign in");
    }

    private async Task Crawl(int minPages, params string[] first)
    {
        var site = await gateway
            .Services.GetRequiredService<SiteDirectory>()
            .WithCentresAndNetworks(new(SiteWords.English, "", "/", default), CancellationToken.None);
        string[] names =
        [
            .. site
                .OrganisationNames.Values.Concat(site.Networks.Select(it => it.Profile.Name))
                .OrderByDescending(it => it.Length),
        ];
        Dictionary<string, string> faults = [];
        var pages = 0;
        await foreach (var address in EnglishCrawl.Pages(_reader, Trials.Size(1, 6, 40), first))
        {
            pages++;
            if (
                _reader.Page.QuerySelector("html[lang=en] header a.language[lang=nb]") is null
                || _reader.Status != (address == "/en/missing" ? 404 : 200)
            )
            {
                faults[address] = $"no English page ({_reader.Status})";
            }

            foreach (var text in EnglishCrawl.NorwegianIn(_reader.Page, names))
            {
                faults.TryAdd(text, address);
            }
        }

        Assert.True(
            faults.Count == 0 && pages >= minPages,
            $"{pages} pages\n{string.Join('\n', faults.Select(it => $"{it.Value}: {it.Key}"))}"
        );
    }

    public sealed class DemoGateway : RunningGateway
    {
        internal override string DemoFile => SiloHost.WholeDemoFile;
    }
}
