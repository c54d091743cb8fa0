using NetworkBackend.Tests.Agendas;
using NetworkBackend.Tests.Selections;
using SetClock = NetworkBackend.Tests.Silo.SetClock;

namespace NetworkBackend.Tests.OpeningHours;

/// <summary>The top of centres' pages on Tuesday 3 November 2026. Their hours are 9 to 15.</summary>
[Trait("Size", "long")]
public class AnsweringTheFirstQuestions
{
    private const string Street = "Storgata 1, 2317 Hamar";
    private const string HelpLine = "Vil du snakke med noen nå? 116 123 svarer hele døgnet.";
    private static readonly string[] days = ["tue", "wed"];

    [Theory, OnDatabases]
    public async Task opening_status_answers_follow_confirmed_hours_and_the_evening_cafe(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(At(12));
        GatewayWithClock gateway = new(database, clock);
        await gateway.InitializeAsync();
        try
        {
            await AddCentre(gateway, "huset", "walk-in", "2026-11-02");
            await AddCentre(gateway, "ring", "ring-first", "2026-11-02");
            await AddCentre(gateway, "usjekket", "walk-in", "2026-01-02");
            await AddCentre(gateway, "telefon", "no-visits", "2026-11-02");
            await AssertNoon(gateway);
            await AddCafe(gateway, "huset");
            await AddCafe(gateway, "ring");
            await AssertEvening(gateway, clock);
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    private static async Task AssertNoon(RunningGateway gateway)
    {
        Assert.Equal(["Åpent nå, til 15", "Bare kom. Du trenger ingen avtale.", Street], await Top(gateway, "huset"));
        Assert.Equal(["Ring før du kommer. Noen er der nå, til 15", Street], await Top(gateway, "ring"));
        Assert.Equal(
            ["Ring før du kommer", Street, "huset svarer nå: 62 00 00 01", HelpLine],
            await Top(gateway, "usjekket")
        );
        Assert.Equal(["Tar ikke imot besøk", HelpLine], await Top(gateway, "telefon"));
    }

    private static async Task AssertEvening(RunningGateway gateway, SetClock clock)
    {
        const string NoCall = "I åpningstiden trenger du ikke å ringe først.";
        const string Cafe = "Bare kom Kafé nå, til 21.";
        clock.Now = At(18).AddSeconds(-1);
        Assert.Equal(
            ["Stengt nå. Åpner i morgen kl. 9", NoCall, Street, "Bare kom Kafé, i dag kl. 18–21.", HelpLine],
            await Top(gateway, "huset")
        );
        Assert.Null((await new AgendaOutputs(gateway).ReadPage("/")).QuerySelector(".map .glow"));

        clock.Now = At(18);
        Assert.Equal([Cafe, Street], await Top(gateway, "huset"));
        Assert.Equal(
            [Cafe, "Til andre tider: Ring før du kommer. Åpner i morgen kl. 9.", Street],
            await Top(gateway, "ring")
        );
        Assert.Equal(["Ring før du kommer", Street, HelpLine], await Top(gateway, "usjekket"));
        Assert.NotNull((await new AgendaOutputs(gateway).ReadPage("/")).QuerySelector(".map .glow"));
        var door = (await gateway.Public.Get("/v1/doors?centre=huset")).Json.GetProperty("items")[0];
        Assert.Equal(
            ("has-closed", true),
            (door.GetProperty("state").GetString(), door.GetProperty("canWalkIn").GetBoolean())
        );
    }

    private static DateTimeOffset At(int hour) =>
        new DateTimeOffset(2026, 11, 3, hour, 0, 0, TimeSpan.FromHours(1)).ToUniversalTime();

    private static async Task AddCentre(RunningGateway gateway, string id, string visits, string checkedOn)
    {
        var profile = new
        {
            kind = "local",
            name = id,
            place = "Hamar",
            contact = new { telephone = "62 00 00 01", address = Street },
        };
        await gateway.Operator.Put($"/v1/centres/{id}", profile, ("If-None-Match", "*")).IsStatus(201);
        var hours = new
        {
            visits,
            times = new[]
            {
                new
                {
                    days,
                    starts = "09:00",
                    ends = "15:00",
                },
            },
            @checked = checkedOn,
        };
        await gateway.Operator.Put($"/v1/centres/{id}/hours", hours, ("If-None-Match", "*")).IsStatus(201);
    }

    private static async Task AddCafe(RunningGateway gateway, string centre) =>
        await gateway
            .Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = centre,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    publish = true,
                    location = new { kind = "house", centre },
                    times = new[]
                    {
                        new
                        {
                            days,
                            starts = "18:00",
                            ends = "21:00",
                        },
                    },
                    texts = ExampleItems.InBokmal("Kafé", ""),
                }
            )
            .IsStatus(201);

    private static async Task<string[]> Top(RunningGateway gateway, string centre)
    {
        var page = await new AgendaOutputs(gateway).ReadPage($"/sentre/{centre}");
        return
        [
            .. page.QuerySelectorAll("main > .night p:not(.buttons)")
                .Select(it => it.TextContent.Replace('\u00a0', ' ')),
        ];
    }
}
