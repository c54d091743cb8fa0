using System.Globalization;

namespace NetworkBackend.Tests.Agendas;

/// <summary>
/// Random centres with hours, closed days, offerings and activities, made through the API for the four weeks from a
/// Monday on.
/// </summary>
internal sealed class RandomNetwork(RunningGateway gateway, Random random, DateOnly monday)
{
    public const int Days = 28;

    private static readonly string[] weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    private static readonly string[] towns = ["Hamar", "Elverum", "Bergen", "Tromsø"];
    private static readonly (string Starts, string Ends)[] clocks =
    [
        ("10:00", "12:00"),
        ("12:00", "14:30"),
        ("18:00", "20:00"),
        ("21:00", "00:00"),
        ("22:00", "01:00"),
    ];

    public List<string> Centres { get; } = [];

    /// <summary>The offerings, and whether each is in its centre's house.</summary>
    public Dictionary<string, (string Centre, bool IsAtCentre)> Offerings { get; } = [];

    public HashSet<(string Centre, DateOnly Day)> Closed { get; } = [];

    public HashSet<(string Offering, DateOnly Day)> GoingOn { get; } = [];

    public async Task Make(int centres, int offeringsOfEach)
    {
        for (var number = 0; number < centres; number++)
        {
            var (centre, town) = (gateway.UniqueName("senter"), towns[number % towns.Length]);
            var profile = new
            {
                kind = "local",
                name = centre,
                place = town,
                contact = new { address = $"Storgata 1, {town}", telephone = "62 50 00 00" },
            };
            await gateway.Operator.Put($"/v1/centres/{centre}", profile, ("If-None-Match", "*")).IsStatus(201);
            Centres.Add(centre);
            await CloseOtherDays(centre, isFirst: true);
            for (var i = 0; i < offeringsOfEach; i++)
            {
                await Offering(centre, town, i);
            }

            for (var shape = 0; shape < 5; shape++)
            {
                await Activity(centre, town, shape);
            }
        }
    }

    /// <summary>Replaces the days on which a centre differs: some are closed, and one is short.</summary>
    public async Task CloseOtherDays(string centre, bool isFirst = false)
    {
        var (first, length) = (monday.AddDays(random.Next(0, 12)), random.Next(1, 10));
        Closed.RemoveWhere(it => it.Centre == centre);
        Closed.UnionWith(Enumerable.Range(0, length).Select(it => (centre, first.AddDays(it))));
        object[] exceptions =
        [
            new
            {
                date = Text(first),
                until = Text(first.AddDays(length - 1)),
                reason = "Huset pusses opp",
                reasonIsPublic = true,
            },
            new
            {
                date = Text(monday.AddDays(random.Next(22, 26))),
                times = new[] { new { starts = "09:00", ends = "11:00" } },
            },
        ];
        var hours = new
        {
            visits = "walk-in",
            times = new[]
            {
                new
                {
                    days = weekdays[..5],
                    starts = "09:00",
                    ends = "15:00",
                },
            },
            exceptions,
            @checked = Text(monday),
        };
        await gateway
            .Operator.Put($"/v1/centres/{centre}/hours", hours, (isFirst ? "If-None-Match" : "If-Match", "*"))
            .IsStatus(isFirst ? 201 : 200);
    }

    private async Task Offering(string centre, string town, int number)
    {
        (string? Town, string? Address, bool IsAtCentre)[] places =
        [
            (town, null, true),
            (town, "storgt. 1", true),
            (town, "Parkveien 7", false),
            (null, null, false),
            ("Gjøvik", null, false),
        ];
        var (place, rhythm) = (places[number % places.Length], random.Next(6));
        var times = Enumerable
            .Range(0, random.Next(1, 3))
            .Select(_ => One(clocks))
            .Select(hours => new
            {
                days = weekdays.Where(_ => random.Next(3) == 0).Append(One(weekdays[..5])).Distinct(),
                starts = hours.Starts,
                ends = hours.Ends,
                every = rhythm == 0 ? 2 : 1,
                ofMonth = rhythm == 1 ? One(["first", "second", "last"]) : null,
            });
        var id = (
            await gateway.Operator.Post(
                "/v1/offerings",
                new
                {
                    owner = centre,
                    kind = One(["drop-in", "self-help-group"]),
                    access = "walk-in",
                    town = place.Town,
                    address = place.Address,
                    publish = true,
                    holidays = One(["open", "closed", "closed"]),
                    texts = ExampleItems.InBokmal(gateway.UniqueName("Tilbud"), ""),
                    times,
                    from = rhythm is 0 or 2 ? Text(monday.AddDays(random.Next(-20, 5))) : null,
                    until = rhythm == 2 ? Text(monday.AddDays(20)) : null,
                }
            )
        ).IsStatus(201).Text("id");
        Offerings[id] = (centre, place.IsAtCentre);

        // A day without a date cannot be cancelled, and is then left as it is.
        var days = Enumerable.Range(0, Days).OrderBy(_ => random.Next()).Select(monday.AddDays).ToArray();
        await Change(id, days[0], new { reason = "Sykdom", reasonIsPublic = true });
        await Change(id, days[1], new { times = Array.Empty<object>() });
        await Change(id, days[2], new { times = new[] { new { starts = "16:00", ends = "17:00" } } }).IsStatus(200);
        foreach (var day in days[3..6])
        {
            if ((await Change(id, day, new { despiteClosing = true })).Status == 200)
            {
                GoingOn.Add((id, day));
            }
        }
    }

    private Task<Reply> Change(string offering, DateOnly day, object change) =>
        gateway.Operator.Put($"/v1/offerings/{offering}/dates/{Text(day)}", change);

    /// <summary>
    /// One evening, a course with a programme, many days without one, only its days, or seats for a date of an
    /// offering.
    /// </summary>
    private async Task Activity(string centre, string town, int shape)
    {
        var day = monday.AddDays(random.Next(1, 13));
        var last = shape switch
        {
            1 => day.AddDays(14),
            2 => day.AddDays(random.Next(2, 12)),
            _ => day,
        };
        var programme = Enumerable
            .Range(0, shape == 1 ? 3 : 0)
            .Select(it => Text(day.AddDays(7 * it)))
            .Select(date => new
            {
                starts = $"{date}T17:00",
                ends = $"{date}T19:00",
                title = "Samling",
            });
        var planned = await gateway
            .Operator.Post(
                "/v1/activities",
                new
                {
                    owner = centre,
                    kind = "course",
                    title = gateway.UniqueName("Aktivitet"),
                    format = "physical",
                    place = One([town, "Storstua", "Gjøvik"]),
                    programme,
                    starts = shape == 3 ? null : $"{Text(day)}T17:00",
                    ends = shape == 3 ? null : $"{Text(last)}T19:00",
                    period = shape == 3 ? $"{Text(day)}/{Text(day.AddDays(1))}" : null,
                    pools = new { physical = new { capacity = One<int?>([null, 8]) } },
                    offering = shape == 4 ? Offerings.Last(it => it.Value.Centre == centre).Key : null,
                }
            )
            .IsStatus(201);
        var path = $"/v1/activities/{planned.Text("id")}";
        await gateway.Operator.Post($"{path}/confirm", new { }, IfMatch.Any).IsStatus(200);
        if (random.Next(4) == 0)
        {
            await gateway
                .Operator.Post(
                    $"{path}/shape",
                    ExampleItems.Shape(One(["cancelled", "postponed"]), "For få"),
                    IfMatch.Any
                )
                .IsStatus(200);
        }
    }

    private T One<T>(T[] all) => all[random.Next(all.Length)];

    public static string Text(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
