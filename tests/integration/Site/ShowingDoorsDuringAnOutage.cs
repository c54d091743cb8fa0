using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Tests.Caching;
using Fault = NetworkBackend.Tests.Site.GatewayWithOutages.Fault;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// The clock stands at 9 on a Tuesday, until a test moves it. The centre in Hamar is open from 8 to 15.30.
/// </summary>
[Trait("Size", "long")]
public class ShowingDoorsDuringAnOutage
{
    private const string News = "Vi maler huset";
    private const string Notice = "Nettstedet har en feil akkurat nå.";
    private const string Open = "Åpent nå, til 15.30";
    private static readonly (string, string) browser = ("Accept", "text/html");
    private static readonly string[] weekdays = ["mon", "tue", "wed", "thu", "fri"];
    private static readonly string[] pages =
    [
        "/",
        "/?sted=Elverum",
        "/sentre",
        "/sentre/",
        "/sentre?sted=elverum",
        "/sentre/hamar",
    ];

    [Theory, OnDatabases]
    public Task fallback_pages_show_opening_status_and_phone_numbers_even_if_never_requested_before(
        DatabaseKind kind
    ) => During(kind, Fault.Refuses, async gateway =>
        {
            await gateway.Refresh();
            foreach (var path in pages)
            {
                var page = await Copied(gateway, path);
                AssertContains(page, Notice, "tirsdag 3. november kl. 9<", Open, "tel:+4762509755");
                AssertLacks(page, News, "Et hus for alle", "Nedlagt");
                AssertContains(
                    await Copied(gateway, $"/nn{(path is ['/'] or ['/', '?', ..] ? path[1..] : path)}"),
                    "Nettstaden har ein feil",
                    "Ope no, til 15.30"
                );
            }

            AssertContains(
                await Copied(gateway, "/sentre/hamar"),
                "Storgata 1",
                "8–15.30",
                "10. november: Stengt, Kurs"
            );
            AssertContains(await Copied(gateway, "/sentre/nedlagt"), "Gå til Sagatun", "tel:+4762509755");
            Assert.Matches(@"Hamar, 2\d km", await Copied(gateway, "/sentre?sted=2406"));
            AssertContains(
                await Copied(gateway, "/sentre?sted=vil%20ikke%20leve"),
                "<section class=\"message\"><h2>Trenger du hjelp nå?"
            );
            AssertLacks(await Copied(gateway, "/sentre?sted=Hamar"), "<section class=\"message\">");
        });

    [Fact]
    public Task a_sign_up_that_meets_the_outage_asks_for_a_reload() =>
        During(DatabaseKind.Sqlite, Fault.Refuses, async gateway =>
        {
            using HttpClient client = new(new SocketsHttpHandler()) { BaseAddress = gateway.Public.Http.BaseAddress };
            using HttpRequestMessage form = new(HttpMethod.Post, "/pamelding/act-aaaaaaaaaaaa");
            form.Content = new FormUrlEncodedContent([KeyValuePair.Create("navn", "Kari")]);
            form.Headers.Add("Sec-Fetch-Site", "same-origin");
            form.Headers.Add("Accept", "text/html");

            using var response = await client.SendAsync(form);

            AssertContains(
                await response.Content.ReadAsStringAsync(),
                "kanskje ikke lagret",
                "last inn denne siden på nytt"
            );
        });

    [Theory, OnDatabases]
    public Task fallback_pages_follow_the_clock_say_call_first_after_a_day_and_end_with_the_outage(DatabaseKind kind) =>
        During(kind, Fault.Refuses, async gateway =>
        {
            gateway.Step(TimeSpan.FromHours(7));
            AssertContains(
                await Copied(gateway, "/"),
                "Stengt nå. Åpner i morgen kl.\u00a08",
                "kafeer kan være i gang"
            );
            gateway.Step(TimeSpan.FromHours(16.5));
            AssertContains(await Copied(gateway, "/sentre/hamar"), Open, Notice);

            gateway.Step(TimeSpan.FromHours(0.5));
            await gateway.Refresh();
            foreach (var path in pages)
            {
                var page = await Copied(gateway, path);
                AssertContains(
                    page,
                    "Ring først.",
                    "tirsdag 3. november kl. 9<",
                    "Ring før du kommer",
                    "tel:+4762509755"
                );
                AssertLacks(page, "Åpent nå");
            }

            gateway.Set(Fault.None);
            await gateway.Refresh();
            AssertContains(await Real(gateway, "/"), News, Open);
        });

    [Fact]
    public Task the_api_search_engines_and_other_pages_get_503_instead_of_stale_data() =>
        During(DatabaseKind.Sqlite, Fault.Refuses, async gateway =>
        {
            await gateway.Refresh();
            await gateway.Public.Get("/v1/doors").IsProblem(503, "storage.unavailable");
            await gateway.Public.Get("/", ("User-Agent", "Mozilla/5.0 (compatible; Googlebot/2.1)")).IsStatus(503);
            await gateway.Public.Get("/", ("If-Position", "1")).IsStatus(503);
            await gateway.Public.Get("/sentre/unknown").IsStatus(503);
            await gateway.Public.Post("/sentre", null).IsStatus(405);
            AssertContains(
                Encoding.UTF8.GetString((await gateway.Public.Get("/nyheter", browser)).IsStatus(503).Body),
                "tel:116123",
                "href=\"/sentre\""
            );

            await gateway.Public.Get("/health/ready").IsStatus(503);
            Assert.Equal(
                "degraded",
                (await gateway.Public.Get("/health/ready?allow=degraded")).IsStatus(200).Text("status")
            );
            gateway.Set(Fault.None);
            await gateway.Refresh();
            Assert.Equal(
                "ready",
                (await gateway.Public.Get("/health/ready?allow=degraded")).IsStatus(200).Text("status")
            );
        });

    [Fact]
    public Task fallback_pages_are_served_while_the_database_hangs_and_only_one_probe_waits() =>
        During(DatabaseKind.Sqlite, Fault.Hangs, async gateway =>
        {
            var before = gateway.Probes;
            var first = Copied(gateway, "/");
            await Waiting.Until(() =>
            {
                gateway.LetProbeRunOut();
                return first.IsCompleted && gateway.Probes > before;
            });
            AssertContains(await first, Open);

            await Task.WhenAll(pages.Select(it => Copied(gateway, it)));
            await gateway.Refresh();
            Assert.Equal(before + 1, gateway.Probes);
        });

    [Fact]
    public Task a_slow_first_render_is_awaited_but_later_slow_pages_get_the_fallback() =>
        During(DatabaseKind.Sqlite, Fault.HangsButForProbes, async gateway =>
        {
            var cold = Real(gateway, "/");
            await Probed(gateway);
            gateway.Step(TimeSpan.FromSeconds(3));
            await Probed(gateway);
            gateway.Set(Fault.None);
            AssertContains(await cold, News);

            gateway.Set(Fault.HangsButForProbes);
            var warm = Copied(gateway, "/nn");
            await Probed(gateway);
            Assert.False(warm.IsCompleted);
            await Waiting.Until(() =>
            {
                gateway.Step(TimeSpan.FromSeconds(2));
                return warm.IsCompleted;
            });
            await warm;
            Assert.False(gateway.Services.GetRequiredService<OutageProbe>().IsOutage);
        });

    [Fact]
    public Task the_fallback_page_is_also_served_under_overload() =>
        During(DatabaseKind.Sqlite, Fault.None, async gateway =>
        {
            await using FullQueue queue = new(gateway, OutputSize.Page);
            AssertContains(await Copied(gateway, "/sentre"), Open);
        });

    [Fact]
    public Task the_fallback_needs_a_first_copy_and_then_follows_changes_in_the_background() =>
        GatewayWithOutages.Run(DatabaseKind.Sqlite, async gateway =>
        {
            await Fill(gateway);
            gateway.Set(Fault.Refuses);
            await gateway.Refresh();
            await gateway.Public.Get("/sentre", browser).IsStatus(503);
            await gateway.Public.Get("/health/ready?allow=degraded").IsStatus(503);

            var keeper = gateway.Services.GetRequiredService<OpeningHoursCopyKeeper>();
            using var service = ActivatorUtilities.CreateInstance<OpeningHoursCopyService>(gateway.Services);
            await service.StartAsync(CancellationToken.None);
            gateway.Set(Fault.None);
            await Waiting.Until(() => keeper.CurrentOpeningHoursCopy is not null);
            var forecast = keeper.CurrentOpeningHoursCopy!.OpeningForecast;
            gateway.Step(TimeSpan.FromMinutes(30));
            await Waiting.Until(() =>
                keeper.CurrentOpeningHoursCopy.ConfirmedAt > TestClock.OrdinaryDay.AddMinutes(30)
            );
            Assert.Same(forecast, keeper.CurrentOpeningHoursCopy.OpeningForecast);

            await gateway.Operator.Post("/v1/centres/hamar/close", new { }, IfMatch.Any).IsStatus(200);
            await Waiting.Until(() => keeper.CurrentOpeningHoursCopy.FindCentre(new("hamar"))?.Closing is not null);
            await service.StopAsync(CancellationToken.None);
            gateway.Set(Fault.Refuses);
            AssertLacks(await Copied(gateway, "/sentre"), "Sagatun");
        });

    private static Task During(DatabaseKind kind, Fault fault, Func<GatewayWithOutages, Task> story) =>
        GatewayWithOutages.Run(kind, async gateway =>
        {
            await Fill(gateway);
            await gateway.Refresh();
            gateway.Set(fault);
            await story(gateway);
        });

    private static async Task Fill(RunningGateway gateway)
    {
        var (isNew, contact) = (("If-None-Match", "*"), new { telephone = "62 50 97 55", address = "Storgata 1" });
        var times = new[]
        {
            new
            {
                days = weekdays,
                starts = "08:00",
                ends = "15:30",
            },
        };
        var exceptions = new[] { ExampleItems.ClosedDay("2026-11-10", "Kurs") };
        var profile = new
        {
            kind = "local",
            name = "Sagatun",
            summary = "Et hus for alle",
            place = "Hamar",
            contact,
        };
        await gateway.Operator.Put("/v1/centres/hamar", profile, isNew).IsStatus(201);
        await gateway
            .Operator.Put(
                "/v1/centres/hamar/hours",
                new
                {
                    times,
                    exceptions,
                    visits = "walk-in",
                    @checked = "2026-11-02",
                },
                isNew
            )
            .IsStatus(201);
        await gateway
            .Operator.Put(
                "/v1/centres/nedlagt",
                new
                {
                    kind = "local",
                    name = "Nedlagt",
                    place = "Elverum",
                },
                isNew
            )
            .IsStatus(201);
        await gateway
            .Operator.Post("/v1/centres/nedlagt/close", new { successor = "hamar" }, IfMatch.Any)
            .IsStatus(200);
        await RunningGateway.PublishUpdate(await gateway.IssueKeyFor("hamar", "editor"), "hamar", News);
    }

    /// <summary>Waits until a request has asked twice more whether the database answers.</summary>
    private static Task Probed(GatewayWithOutages gateway)
    {
        var before = gateway.Probes;
        return Waiting.Until(() => gateway.Probes >= before + 2);
    }

    private static async Task<string> Copied(RunningGateway gateway, string path)
    {
        var reply = await gateway.Public.Get(path, browser).IsStatus(200);
        Assert.Equal(("no-store", "noindex"), (reply.Header("Cache-Control"), reply.Header("X-Robots-Tag")));
        return WebUtility.HtmlDecode(Encoding.UTF8.GetString(reply.Body));
    }

    private static async Task<string> Real(RunningGateway gateway, string path)
    {
        var reply = await gateway.Public.Get(path, browser).IsStatus(200);
        Assert.Equal(("public, no-cache", null), (reply.Header("Cache-Control"), reply.Header("X-Robots-Tag")));
        return WebUtility.HtmlDecode(Encoding.UTF8.GetString(reply.Body));
    }

    private static void AssertContains(string page, params string[] texts) =>
        Assert.All(texts, it => Assert.Contains(it, page, StringComparison.Ordinal));

    private static void AssertLacks(string page, params string[] texts) =>
        Assert.All(texts, it => Assert.DoesNotContain(it, page, StringComparison.Ordinal));
}
