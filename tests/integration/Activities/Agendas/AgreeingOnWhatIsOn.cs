using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Agendas;

/// <summary>Every output says what the agenda says, for random centres, hours, offerings and activities.</summary>
[Trait("Size", "rest")]
public class AgreeingOnWhatIsOn
{
    /// <summary>
    /// Mondays before Christmas, before Easter and the clocks going forward, and before the clocks go back.
    /// </summary>
    private static readonly DateOnly[] mondays = [new(2026, 12, 21), new(2027, 3, 15), new(2027, 10, 18)];

    [Theory, OnDatabases]
    public async Task every_output_matches_the_agenda_of_a_random_network_also_after_new_closings(DatabaseKind kind)
    {
        Random random = new(Trials.Seed);
        foreach (var monday in mondays[..Trials.Size(1, 3, 3)])
        {
            await using var database = await Databases.CreateWithSchema(kind);
            MondayMorning gateway = new(database, monday);
            await gateway.InitializeAsync();
            try
            {
                RandomNetwork network = new(gateway, random, monday);
                await network.Make(centres: Trials.Size(2, 8, 20), offeringsOfEach: 5);
                await Compare(gateway, network, monday);
                await network.CloseOtherDays(network.Centres[0]);
                await Compare(gateway, network, monday);
            }
            finally
            {
                await gateway.DisposeAsync();
            }
        }
    }

    private static async Task Compare(MondayMorning gateway, RandomNetwork network, DateOnly monday)
    {
        AgendaOutputs outputs = new(gateway);
        var last = monday.AddDays(RandomNetwork.Days - 1);
        var period = $"from={RandomNetwork.Text(monday)}&to={RandomNetwork.Text(last)}";
        var agenda = await outputs.ReadApi($"/v1/agenda?{period}&limit=37");
        var coming = agenda.Where(it => it.Ends > gateway.Clock.Now).ToArray();
        Assert.Equal(agenda.Length, agenda.DistinctBy(it => it.Id).Count());
        Assert.Equal(["cancelled", "on", "ring-first"], agenda.Select(it => it.State).Distinct().Order());
        NobodyIsSentToAClosedCentre(network, agenda);

        Same(
            agenda.Where(it => it.Offering is not null).Select(it => it.Entry(it.Offering)),
            (await outputs.ReadApi($"/v1/offerings/dates?{period}&limit=50")).Select(it => it.Entry(it.Offering)),
            "/v1/offerings/dates"
        );
        await CompareLists(outputs, network, monday, agenda, coming);
        await CompareCalendars(outputs, network, monday, [.. agenda.Where(it => it.Day >= monday)]);
        await CompareNextDates(outputs, network, coming);
        foreach (var centre in network.Centres)
        {
            await CompareWeek(outputs, centre, monday, [.. agenda.Where(it => it.Centres.Contains(centre))], coming);
        }
    }

    /// <summary>The sheet is the page with other styles, and the snippet shows the feed.</summary>
    private static async Task CompareWeek(
        AgendaOutputs outputs,
        string centre,
        DateOnly monday,
        Listed[] agenda,
        Listed[] coming
    )
    {
        var sunday = monday.AddDays(6);
        var week = agenda.Where(it => it.Day >= monday && it.Day <= sunday).ToArray();
        var rows = await outputs.ReadWeek($"/uke/{centre}", monday);
        Same(
            week.Select(it => $"{NorwegianDates.FormatRfc3339(it.Starts)} {it.Path} {it.State}"),
            rows,
            $"the week of {centre}"
        );

        var inFeed = agenda.Where(it => it.Day <= sunday).IntersectBy(coming.Select(it => it.Id), it => it.Id);
        Same(
            inFeed.Select(it => $"tag:recoveryknutepunkt.no,2018:agenda/{it.Id} {it.State}"),
            await outputs.ReadFeed($"/feeds/activities.rss?centre={centre}&days=7"),
            $"seven days of {centre}"
        );
        Same(
            week.Select(it => it.Entry(it.Activity ?? it.Offering)),
            await outputs.ReadCalendar($"/calendars/agenda.ics?centre={centre}&days=7", monday, sunday),
            $"the calendar of {centre}"
        );
    }

    /// <summary>From what was entered, not from the agenda's own rules.</summary>
    private static void NobodyIsSentToAClosedCentre(RandomNetwork network, Listed[] agenda)
    {
        var onClosedDays = agenda
            .Where(listed =>
                listed.Activity is null
                && network.Closed.Contains((listed.Centres[0], listed.Day))
                && !network.GoingOn.Contains((listed.Offering!, listed.Day))
            )
            .ToArray();
        Assert.All(onClosedDays, listed =>
            Assert.True(
                listed.State == "cancelled"
                    || (listed.State == "ring-first" && !network.Offerings[listed.Offering!].IsAtCentre),
                $"{listed}, seed {Trials.Seed}"
            )
        );
    }

    private static async Task CompareLists(
        AgendaOutputs outputs,
        RandomNetwork network,
        DateOnly monday,
        Listed[] agenda,
        Listed[] coming
    )
    {
        for (var week = monday; week < monday.AddDays(RandomNetwork.Days); week = week.AddDays(7))
        {
            var address = week == monday ? "/tilbud" : $"/tilbud?uke={PageQuery.ToQueryValue(week)}";
            Same(
                coming.Where(it => it.Touches(week, week.AddDays(6))).Select(it => it.Row),
                await outputs.ReadRows(address),
                address
            );
        }

        foreach (
            var month in new[] { monday, monday.AddDays(RandomNetwork.Days - 1) }.Select(date => new DateOnly(
                date.Year,
                date.Month,
                1
            ))
        )
        {
            var address = $"/aktiviteter?maned={RandomNetwork.Text(month)[..7]}";
            var expected = agenda.Where(it =>
                it.Activity is not null && it.Touches(month, month.AddMonths(1).AddDays(-1))
            );
            Same(expected.Select(it => it.Row), await outputs.ReadRows(address), address);
        }

        foreach (var centre in network.Centres)
        {
            var own = coming.Where(it => it.Centres.Contains(centre)).ToArray();
            var week = own.Where(it => it.Touches(monday, monday.AddDays(6))).Select(it => it.Row).ToArray();
            var order = own.Select(it => it.Row).ToList();
            var shown = (await outputs.ReadRows($"/sentre/{centre}")).OrderBy(order.IndexOf).ToArray();
            Same(week.Take(shown.Length), shown.Take(week.Length), centre);
            Assert.Empty(shown.Except(own.Select(it => it.Row)));
            Same(week, await outputs.ReadRows($"/tilbud?senter={centre}"), $"the week of {centre}");
        }

        var front = await outputs.ReadRows("/");
        Assert.NotEmpty(front);
        Assert.Empty(front.Except(coming.Where(it => it.State != "cancelled").Select(it => it.Row)));
    }

    private static async Task CompareCalendars(
        AgendaOutputs outputs,
        RandomNetwork network,
        DateOnly monday,
        Listed[] agenda
    )
    {
        var last = monday.AddDays(RandomNetwork.Days - 1);
        Same(
            agenda.Where(it => it.Activity is not null).Select(it => it.Entry(it.Activity)),
            await outputs.ReadCalendar("/calendars/all.ics", monday, last),
            "all.ics"
        );
        foreach (var centre in network.Centres)
        {
            var address = $"/calendars/centres/{centre}/offerings.ics";
            var expected = agenda
                .Where(it => it.Offering is not null && it.Centres[0] == centre)
                .Select(it => it.Entry(it.Offering));
            Same(expected, await outputs.ReadCalendar(address, monday, last), address);
        }

        foreach (var offering in network.Offerings.Keys)
        {
            var address = $"/calendars/offerings/{offering}.ics";
            Same(
                agenda.Where(it => it.Offering == offering).Select(it => it.Entry(offering)),
                await outputs.ReadCalendar(address, monday, last),
                address
            );
        }
    }

    /// <summary>
    /// The feed has the first date of each thing, and after a cancelled one the next.
    /// Search engines get an offering's first date that is on, and an
    /// activity's next day.
    /// </summary>
    private static async Task CompareNextDates(AgendaOutputs outputs, RandomNetwork network, Listed[] coming)
    {
        foreach (var centre in network.Centres)
        {
            var own = coming.Where(it => it.Centres[0] == centre).ToArray();
            var first = own.Where(it => it.Offering is not null)
                .GroupBy(it => it.Offering)
                .Concat(own.Where(it => it.Activity is not null).GroupBy(it => it.Activity))
                .SelectMany(dates => dates.Take(1).Union(dates.Where(it => it.State != "cancelled").Take(1)))
                .Distinct();
            var expected = first.Select(it => $"tag:recoveryknutepunkt.no,2018:agenda/{it.Id} {it.State}").ToArray();

            // A monthly offering can have its next date after these weeks.
            Same(
                expected,
                (await outputs.ReadFeed($"/feeds/activities.rss?centre={centre}&limit=100")).Take(expected.Length),
                $"the feed of {centre}"
            );
        }

        foreach (var dates in coming.Where(it => it.Offering is not null).GroupBy(it => it.Offering))
        {
            if (dates.Take(6).FirstOrDefault(it => it.State == "on") is { } on)
            {
                Assert.Equal(
                    $"{NorwegianDates.FormatRfc3339(on.Starts)} on",
                    await outputs.ReadEvent($"/tilbud/{dates.Key}")
                );
            }
        }

        foreach (var next in coming.Where(it => it.Activity is not null).DistinctBy(it => it.Activity))
        {
            Assert.Equal(
                next.WholeDays || next.State == "ring-first"
                    ? null
                    : $"{NorwegianDates.FormatRfc3339(next.Starts)} {next.State}",
                await outputs.ReadEvent(next.Path)
            );
        }
    }

    private static void Same(IEnumerable<string> agenda, IEnumerable<string> shown, string output)
    {
        var (expected, found) = (
            agenda.Order(StringComparer.Ordinal).ToArray(),
            shown.Order(StringComparer.Ordinal).ToArray()
        );
        Assert.True(
            expected.SequenceEqual(found),
            $"{output}, seed {Trials.Seed}: {found.Length} of {expected.Length}\nlacks:\n{string.Join('\n', expected.Except(found))}\n"
                + $"has besides:\n{string.Join('\n', found.Except(expected))}"
        );
    }

    internal sealed class MondayMorning(FreshDatabase database, DateOnly monday) : RunningGateway
    {
        public SetClock Clock { get; } =
            new(NorwegianDates.StartOfDay(monday.ToDateTime(default)).AddHours(7).ToUniversalTime());

        internal override GatewayOptions Options =>
            new()
            {
                ReadsPerMinute = 0,
                WritesPerMinute = 0,
                RejectionsPerMinute = 0,
            };

        protected override SiloSettings Settings(SiloSettings usual) =>
            usual with
            {
                PostgresConnectionString = database.Options.PostgresConnectionString,
            };

        protected override void Add(IServiceCollection services) => Clock.Set(services);
    }
}
