using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Hearings;
using NetworkBackend.Tests.Hearings.Desk;
using NetworkBackend.Tests.Monitoring;

namespace NetworkBackend.Tests.Hearings;

[Trait("Size", "rest")]
public sealed class ReportingUnreadHearings(AnnouncedHearings gateway)
    : IClassFixture<AnnouncedHearings>,
        IAsyncLifetime
{
    public async Task InitializeAsync()
    {
        const string networkPath = "/v1/networks/national";
        gateway.Announce("01.03.2099");
        await gateway.Operator.Put(networkPath, new { kind = "national", name = "Nettverket" }, ("If-None-Match", "*"));
        var members = new[] { new { member = await gateway.CreateCentre("regional"), role = "coordinator" } };
        await gateway.Operator.Put($"{networkPath}/members:sync", new { members }).IsStatus(200);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData("/rss", "403 Forbidden", "", "source.access_denied")]
    [InlineData("/rss", "403 Forbidden\ncf-mitigated: challenge", "", "source.challenged")]
    [InlineData("/rss", "410 Gone", "", "source.not_found_there")]
    [InlineData("/rss", "200 OK", "<html><title>Et øyeblikk</title></html>", "feed.not_a_feed")]
    [InlineData("/eksport/horinger", "429 Too Many Requests", "", "source.rate_limited")]
    [InlineData("/eksport/horinger", "200 OK", """{ "feil": "Stengt" }""", "feed.not_a_feed")]
    public async Task a_failed_fetch_of_a_consultation_list_is_reported_with_its_url_and_code(
        string path,
        string head,
        string body,
        string code
    )
    {
        gateway.Government.SetAnswer(path, head, Encoding.UTF8.GetBytes(body));

        await RestartAndExpect($"{gateway.Government.At(path)} ({code})");
    }

    [Fact]
    public async Task an_unreadable_consultation_page_is_reported_until_read_also_after_a_restart()
    {
        await RestartAndExpect();
        await Waiting.Until(async () =>
            (await gateway.Public.Get("/v1/consultations?reference=26%2F4711")).Items.Any()
        );
        var checkedYesterday = Statement.Of($"UPDATE hearing_seen SET looked = {TestClock.Now.AddDays(-1)}");
        await gateway.Services.GetRequiredService<IEventStore>().Write([checkedYesterday], TestClock.Now, default);
        gateway.Government.SetAnswer("/ettervern", "503 Service Unavailable");

        var warning = $"{gateway.Government.At("/ettervern")} (source.unavailable)";
        await RestartAndExpect(warning);
        await RestartAndExpect(warning);

        gateway.Announce("01.03.2099");
        await RestartAndExpect();
    }

    [Fact]
    public async Task a_fetch_failure_is_cleared_when_the_page_is_read_or_no_longer_needed()
    {
        var fetcher = ActivatorUtilities.CreateInstance<HearingFetcher>(gateway.Services);
        var site = gateway.Government.SetAnswer("/en", "403 Forbidden").SetAnswer("/to", "403 Forbidden");
        await fetcher.FetchPage(site.At("/en"), default);
        await fetcher.FetchPage(site.At("/to"), default);
        fetcher.ForgetFailuresOfEarlierPass();

        site.SetAnswer("/en", "200 OK", "<p>Høring</p>"u8.ToArray());
        await fetcher.FetchPage(site.At("/en"), default);
        Assert.Equal(site.At("/to").AbsoluteUri, Assert.Single(fetcher.Failures).Address);

        fetcher.ForgetFailuresOfEarlierPass();
        Assert.Empty(fetcher.Failures);
    }

    [Theory]
    [InlineData("text/html", "<title>Just a moment...</title><a href='/horing/id1'>Continue</a>", true)]
    [InlineData("text/html; charset=utf-8", "<title>Request Rejected</title>", true)]
    [InlineData("text/html", "<h1>HØYRING om ettervern</h1>", false)]
    [InlineData("text/html", "<h1>H&#xF8;ring om ettervern</h1>", false)]
    [InlineData("text/html", "<p>Frist for innspill kommer</p>", false)]
    public async Task a_page_that_mentions_no_hearing_is_reported_as_a_robot_check(
        string type,
        string body,
        bool isReported
    )
    {
        var fetcher = ActivatorUtilities.CreateInstance<HearingFetcher>(gateway.Services);
        var site = gateway.Government.SetAnswer("/side", $"200 OK\nContent-Type: {type}", Encoding.UTF8.GetBytes(body));

        var page = await fetcher.FetchPage(site.At("/side"), default);

        Assert.Equal(isReported ? null : body, page);
        Assert.Equal(isReported ? "source.challenged" : null, fetcher.Failures.SingleOrDefault()?.Code);
    }

    [Theory, InlineData("""{ "horinger_liste": [] }"""), InlineData("<rss><channel></channel></rss>")]
    public async Task an_empty_consultation_list_is_not_reported_as_a_failure(string list)
    {
        gateway.Government.SetAnswer("/rss", "200 OK", Encoding.UTF8.GetBytes(list));

        await RestartAndExpect();
    }

    /// <summary>A new activation reads the lists at once.</summary>
    private async Task RestartAndExpect(params string[] warnings)
    {
        var watch = gateway.Services.GetRequiredService<IGrainFactory>().HearingWatch;
        await watch.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        await watch.Start(CancellationToken.None);

        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        await Waiting.Until(async () =>
        {
            await visitor.Open("/drift");
            return visitor
                .Page.QuerySelectorAll("#horinger + ul li")
                .Select(it => it.TextContent)
                .SequenceEqual(warnings);
        });
    }
}
