using NetworkBackend.Tests.Agendas;

namespace NetworkBackend.Tests.Caching;

/// <summary>A centre with one of everything, the addresses that show it, and writes that the public can see.</summary>
internal sealed class ChangingCentre(RunningGateway gateway)
{
    private static readonly (string, string) isNew = ("If-None-Match", "*");
    private static readonly string[] week = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    private static readonly string[] formats = ["rss", "atom", "json", "html"];
    private static readonly string[] hope = ["hope"];

    private string _centre = "";
    private string _update = "";
    private string _offering = "";
    private string _name = "Huset Nord";
    private string _street = "Nordgata";
    private int _number;

    public string Id => _centre;

    public string Activity { get; private set; } = "";

    public string[] Outputs =>
        [
            .. formats.SelectMany(format =>
                new[]
                {
                    $"/feeds/centres/{_centre}.{format}",
                    $"/feeds/all.{format}?topic=hope",
                    $"/feeds/activities.{format}",
                    $"/feeds/responses.{format}",
                }
            ),
            "/feeds.opml",
            "/feeds.html",
            "/v1/feeds/all",
            "/v1/feeds/all?topic=hope",
            "/v1/wall",
            "/v1/tags",
            "/v1/updates",
            "/v1/agenda",
            "/v1/activities",
            "/v1/offerings",
            "/v1/doors",
            "/v1/responses",
            "/v1/consultations",
            "/v1/search?q=sak",
            "/feeds/consultations.rss",
            "/calendars/consultations.ics",
            "/calendars/all.ics",
            $"/calendars/agenda.ics?centre={_centre}&to={Day(7)}",
            $"/calendars/centres/{_centre}.ics",
            $"/calendars/centres/{_centre}/offerings.ics",
            $"/calendars/activities/{Activity}.ics",
            "/",
            "/nn/sentre",
            $"/sentre/{_centre}",
            "/tilbud",
            "/nyheter",
            "/aktiviteter",
            "/sok?q=sak",
            "/sitemap.xml",
            $"/updates/{_update}.html",
        ];

    public Func<Task<Reply>>[] Changes =>
        [Rename, Move, CancelDate, CloseDay, Publish, Mirror, Revise, Pin, RetitleActivity];

    /// <summary>Earlier names and addresses, which no output may show any more.</summary>
    public List<string> Outdated { get; } = [];

    private string Address => $"{_street} 1, 2317 Hamar";

    public async Task Create()
    {
        _centre = await gateway.CreateCentre();
        await Rename().IsStatus(200);
        await WriteHours(isNew).IsStatus(201);
        _update = (await Publish()).Text("id");
        _offering = (
            await gateway.Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = _centre,
                    kind = "drop-in",
                    access = "walk-in",
                    town = "Hamar",
                    publish = true,
                    texts = Texts(),
                    times = new[]
                    {
                        new
                        {
                            days = week,
                            starts = "12:00",
                            ends = "14:00",
                        },
                    },
                }
            )
        ).IsStatus(201).Text("id");
        Activity = (
            await gateway.Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(_centre, $"{Day(3)}T17:00", $"{Day(3)}T19:00", seats: 1, place: Address)
            )
        )
            .IsStatus(201)
            .Text("id");
        await gateway.Operator.Post($"/v1/activities/{Activity}/confirm", new { }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"/v1/activities/{Activity}/open", new { }, IfMatch.Any).IsStatus(200);
    }

    public Task<Reply> Rename()
    {
        Outdated.Add(_name);
        _name = $"{gateway.UniqueName("Huset")} Nord";
        return gateway.Operator.Patch($"/v1/centres/{_centre}", new { name = _name }, IfMatch.Any);
    }

    public Task<Reply> Withdraw() =>
        gateway.Operator.Post($"/v1/updates/{_update}/withdraw", new { reason = "Feil" }, IfMatch.Any);

    private Task<Reply> Move()
    {
        Outdated.Add(_street);
        _street = $"Sørgat{new string('a', Outdated.Count)}n";
        return WriteHours(IfMatch.Any);
    }

    private Task<Reply> Mirror() =>
        gateway.Operator.Put($"/v1/external-updates/{_centre}/post", new { texts = Texts() });

    private Task<Reply> CancelDate() =>
        gateway.Operator.Put(
            $"/v1/offerings/{_offering}/dates/{Day(1)}",
            new { reason = gateway.UniqueName("Sykdom"), reasonIsPublic = true }
        );

    private Task<Reply> CloseDay() => WriteHours(IfMatch.Any);

    private Task<Reply> Publish() =>
        gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner = _centre,
                publish = true,
                topics = hope,
                texts = Texts(),
            }
        );

    private Task<Reply> Revise() =>
        gateway.Operator.Patch($"/v1/updates/{_update}", new { texts = Texts() }, IfMatch.Any);

    private Task<Reply> Pin()
    {
        _number++;
        return gateway.Operator.Put($"/v1/feeds/all/pins/{_update}", new { until = $"{Day(_number)}T12:00" });
    }

    private Task<Reply> RetitleActivity() =>
        gateway.Operator.Patch($"/v1/activities/{Activity}", new { title = gateway.UniqueName("Kurs") }, IfMatch.Any);

    private Task<Reply> WriteHours((string, string) condition)
    {
        var times = new[]
        {
            new
            {
                days = week,
                starts = "08:00",
                ends = "15:00",
            },
        };
        var exceptions = new[] { ExampleItems.ClosedDay(Day(2), gateway.UniqueName("Maling")) };
        var hours = new
        {
            visits = "walk-in",
            times,
            exceptions,
            address = Address,
            @checked = Day(0),
        };
        return gateway.Operator.Put($"/v1/centres/{_centre}/hours", hours, condition);
    }

    private object[] Texts() => ExampleItems.InBokmal(gateway.UniqueName("Sak nummer"), "Velkommen.");

    private static string Day(int ahead) =>
        RandomNetwork.Text(DateOnly.FromDateTime(TestClock.OrdinaryDay.Date).AddDays(ahead));
}
