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
    private readonly Visitor reader = new(gateway.Public.Http.BaseAddress!);

    [Fact]
    public Task the_english_site_has_no_norwegian_interface_text() =>
        Crawl(
            atLeast: 40,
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
        await Crawl(atLeast: 30, "/desk/eksempel-mjosa");
    }

    [Fact]
    public async Task the_english_operator_pages_have_no_norwegian_interface_text()
    {
        await reader.Open(
            $"/logg-inn?kode={await gateway.Services.GetRequiredService<FirstOperatorKey>().IssueSignInLink(CancellationToken.None)}"
        );
        await reader.Follow("English");
        await reader.Press("Sign in");
        await Crawl(atLeast: 4, "/drift");
    }

    [Fact]
    public async Task staff_can_publish_a_joint_update_and_sign_a_response_in_english()
    {
        await SignInToDemo();
        await reader.Follow("Publish together");
        await reader.Press(
            "Publish",
            ("tittel-en", "Tea together"),
            ("tekst-en", "Welcome."),
            ("spor", "eksempel-midt")
        );
        await reader.Follow("Midt");
        await reader.Press("Co-publish");
        await reader.Follow("Lågen");
        await reader.Follow("Sign a joint response");
        await reader.Follow("Lågen");
        await reader.Press("Submit answer", ("svar", "Sign"));
        reader.Shows("Answer submitted.");

        await Tests.Waiting.Until(async () =>
        {
            await reader.Open("/en/nyheter?senter=eksempel-midt");
            return reader.Text.Contains("Tea together", StringComparison.Ordinal);
        });
        await reader.Follow("Tea together");
        var others = reader
            .Page.QuerySelectorAll("link[hreflang]")
            .Select(it => (it.GetAttribute("hreflang"), it.GetAttribute("href")));
        var (site, path) = (reader.Origin, reader.Address["/en".Length..]);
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

        Assert.Equal(("113", "tel:113", "en"), await FirstHelp("/en/sentre?sted=suicide"));
        Assert.Equal(("Find somewhere to go", "/en/sentre", "en"), await FirstHelp("/en/sok?q=drug+problem"));
        Assert.Equal(("Kom innom", "/en/tilbud", "nb"), await FirstHelp("/en/sok?q=kaffe"));
    }

    public void Dispose() => reader.Dispose();

    private async Task<(string Text, string? Address, string? Language)> FirstHelp(string address)
    {
        await reader.Open(address);
        var link = reader.Page.QuerySelector("main a")!;
        return (link.TextContent, link.GetAttribute("href"), link.Closest("[lang]")!.GetAttribute("lang"));
    }

    private async Task SignInToDemo()
    {
        var codes = await gateway.Services.GetRequiredService<DemoLeader>().IssueSignInLink(CancellationToken.None);
        await reader.Open(DemoSignInPages.SignInPathFor(codes!, "en"));
        await reader.Press("Sign in");
    }

    private async Task Crawl(int atLeast, params string[] first)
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
        await foreach (var address in EnglishCrawl.Pages(reader, Trials.Size(1, 12, 40), first))
        {
            pages++;
            if (
                reader.Page.QuerySelector("html[lang=en] header a.language[lang=nb]") is null
                || reader.Status != (address == "/en/missing" ? 404 : 200)
            )
            {
                faults[address] = $"no English page ({reader.Status})";
            }

            foreach (var text in EnglishCrawl.NorwegianIn(reader.Page, names))
            {
                faults.TryAdd(text, address);
            }
        }

        Assert.True(
            faults.Count == 0 && pages >= atLeast,
            $"{pages} pages\n{string.Join('\n', faults.Select(it => $"{it.Value}: {it.Key}"))}"
        );
    }

    public sealed class DemoGateway : RunningGateway
    {
        internal override string DemoFile => SiloHost.WholeDemoFile;
    }
}
