using System.Text;

namespace NetworkBackend.Tests.Activities;

/// <summary>What programs subscribe to.</summary>
[Collection("site")]
public class InCalendars(RunningGateway gateway)
{
    private static readonly DateTimeOffset starts = new(2099, 9, 15, 7, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task a_confirmed_activity_is_only_in_the_calendars_of_organisers_that_accepted()
    {
        var (owner, other, third) = (await Centre(), await Centre(), await Centre());
        var path = await Propose(owner, other, third);
        await Done($"{path}/organisers/{other}/accept");
        Assert.DoesNotContain("SUMMARY", await Calendar($"centres/{owner}"));

        await Done($"{path}/confirm");
        Assert.Contains("SUMMARY;LANGUAGE=nb:Fagdag\r\n", await Calendar($"centres/{owner}"));
        Assert.Contains("SUMMARY;LANGUAGE=nb:Fagdag\r\n", await Calendar($"centres/{other}"));
        Assert.DoesNotContain("SUMMARY", await Calendar($"centres/{third}"));
        Assert.Contains($"UID:{Id(path)}@", await Calendar("all"));
    }

    [Fact]
    public async Task a_cancelled_activity_keeps_its_calendar_uid_and_gets_a_higher_sequence()
    {
        var owner = await Centre();
        var path = await Propose(owner);
        await Done($"{path}/confirm");
        Assert.Contains("SEQUENCE:2\r\n", await Calendar($"activities/{Id(path)}"));

        await Done($"{path}/shape", new { to = "cancelled", reason = "Ingen penger" });
        var calendar = await Calendar($"activities/{Id(path)}");
        Assert.Contains("STATUS:CANCELLED\r\n", calendar);
        Assert.Contains("SEQUENCE:3\r\n", calendar);
        Assert.Contains("SUMMARY;LANGUAGE=nb:AVLYST: Fagdag\r\n", calendar);
        Assert.Contains($"UID:{Id(path)}@", calendar);
    }

    [Fact]
    public async Task the_moved_and_dropped_evenings_of_a_course_are_cancelled_in_calendars_but_not_in_the_agenda()
    {
        var owner = await Centre();
        string[] dates = ["2099-09-01", "2099-09-08", "2099-09-15", "2099-09-22"];
        var course = new
        {
            owner,
            kind = "course",
            title = "Mestringskurs",
            format = "physical",
            place = "Hamar",
            publish = true,
            starts = $"{dates[0]}T18:00",
            ends = $"{dates[^1]}T20:00",
            programme = dates.Select(it => new
            {
                starts = $"{it}T18:00",
                ends = $"{it}T20:00",
                title = "Kveld",
            }),
        };
        var path = (await gateway.Operator.Post("/v1/activities", course).IsStatus(201)).Header("Location")!;
        var firstUids = ParseEntries(await Calendar($"centres/{owner}")).Select(it => it.Uid).ToHashSet();

        object[] moved = [new { day = dates[1], starts = "2099-09-09T18:00" }];
        object[] dropped = [new { day = dates[3] }];
        await Done($"{path}/shape", new { days = moved, reason = "Kurslederen er borte" });
        await Done($"{path}/shape", new { days = dropped, reason = "Kurslederen er borte" });

        string[] addresses =
        [
            $"centres/{owner}.ics",
            $"activities/{Id(path)}.ics",
            $"appointments/{Id(path)}.ics",
            $"agenda.ics?centre={owner}",
        ];
        foreach (var address in addresses)
        {
            var file = await gateway.Public.Get($"/calendars/{address}").IsStatus(200);
            Assert.Equal(
                ["0901 CONFIRMED", "0908 CANCELLED", "0909 CONFIRMED", "0915 CONFIRMED", "0922 CANCELLED"],
                ParseEntries(Encoding.UTF8.GetString(file.Body)).Select(it => it.DayAndStatus).Order()
            );
        }

        Assert.Superset(firstUids, ParseEntries(await Calendar($"centres/{owner}")).Select(it => it.Uid).ToHashSet());
        var lastWeek = await gateway.Public.Get($"/calendars/agenda.ics?centre={owner}&from=2099-09-20&to=2099-09-27");
        Assert.Equal(
            "0922 CANCELLED",
            Assert.Single(ParseEntries(Encoding.UTF8.GetString(lastWeek.Body))).DayAndStatus
        );
        var agenda = await gateway.Public.Get($"/v1/agenda?centre={owner}&from={dates[0]}&to={dates[3]}");
        Assert.Equal(3, agenda.Items.Count(it => !it.GetProperty("state").ValueEquals("cancelled")));
    }

    [Fact]
    public async Task a_registration_does_not_change_the_calendars_etag()
    {
        var path = await Propose(await Centre());
        await Done($"{path}/confirm");
        await Done($"{path}/open");
        var before = await gateway.Public.Get($"/calendars/activities/{Id(path)}.ics", ("Accept", "text/calendar"));
        await Done(
            $"{path}/registrations",
            new { mode = "physical" },
            await gateway.CreatePersonFor(await Centre(), "reader")
        );
        var after = await gateway.Public.Get($"/calendars/activities/{Id(path)}.ics", ("If-None-Match", before.Tag!));
        Assert.Equal((200, 304), (before.Status, after.Status));
    }

    [Theory]
    [InlineData("https://senteret.example/program")]
    [InlineData(null)]
    public async Task a_calendar_entry_links_to_the_activity_page_with_the_sign_up(string? url)
    {
        var itemPath = await Propose(await Centre(), url, []);
        await Done($"{itemPath}/confirm");
        await Done($"{itemPath}/open");
        var path = (await gateway.Public.Get(itemPath)).Text("page");
        Assert.Equal($"/aktiviteter/{Id(itemPath)}", path);
        var calendar = (await Calendar($"activities/{Id(itemPath)}")).Replace("\r\n ", "", StringComparison.Ordinal);
        Assert.Contains($"URL:{new Uri(gateway.Public.Http.BaseAddress!, path)}\r\n", calendar);
        Assert.Equal(
            url is not null,
            calendar.Contains($"DESCRIPTION;LANGUAGE=nb:{url}\r\n", StringComparison.Ordinal)
        );
        var page = await gateway.Public.Get(path);
        Assert.Equal((200, "text/html; charset=utf-8"), (page.Status, page.Header("Content-Type")));
        Assert.Equal(page.Body, (await gateway.Public.Get($"/activities/{Id(itemPath)}.html")).Body);
        var text = Encoding.UTF8.GetString(page.Body);
        Assert.Contains($"href=\"/pamelding/{Id(itemPath)}?", text);
        Assert.Contains("<h1 lang=\"nb\">Fagdag</h1>", text);
        Assert.Contains("15. september 2099 kl. 9", text);
        Assert.Equal(url is not null, text.Contains($"href=\"{url ?? "none"}\"", StringComparison.Ordinal));
    }

    [Fact]
    public async Task the_location_of_a_trip_in_the_agenda_calendar_has_no_date()
    {
        var centre = await gateway.CreateCentre();
        var trip = ExampleItems.Activity(centre, "2099-01-06T10:00", "2099-01-08T15:00", place: "Fjellstua");
        var proposed = await gateway.Operator.Post("/v1/activities", trip).IsStatus(201);
        await gateway.Operator.Post($"{proposed.Header("Location")}/confirm", null, IfMatch.Any).IsStatus(200);

        var calendar = await gateway.Public.Get($"/calendars/agenda.ics?centre={centre}");
        var feed = await gateway.Public.Get($"/feeds/activities.rss?centre={centre}");

        Assert.Contains("LOCATION;LANGUAGE=nb:Fjellstua\r\n", Encoding.UTF8.GetString(calendar.Body));
        Assert.Contains("Fjellstua, til 8.", Encoding.UTF8.GetString(feed.Body));
    }

    [Fact]
    public async Task a_personal_appointment_file_reveals_no_title_description_or_url()
    {
        var path = await Propose(await Centre());
        Assert.Equal(404, (await gateway.Public.Get($"/calendars/appointments/{Id(path)}.ics")).Status);
        await Done($"{path}/confirm");
        var file = await gateway.Public.Get($"/calendars/appointments/{Id(path)}.ics").IsStatus(200);
        var calendar = Encoding.UTF8.GetString(file.Body);
        Assert.Contains("SUMMARY;LANGUAGE=nb:Avtale\r\n", calendar);
        Assert.Contains("LOCATION;LANGUAGE=nb:Hamar\r\n", calendar);
        Assert.Contains("avtale.ics", file.Header("Content-Disposition"));
        Assert.All(new[] { "Fagdag", "SEMINAR", "\r\nURL", "DESCRIPTION" }, it =>
            Assert.DoesNotContain(it, calendar, StringComparison.Ordinal)
        );
        var page = Encoding.UTF8.GetString((await gateway.Public.Get($"/aktiviteter/{Id(path)}")).Body);
        Assert.Contains($"/calendars/appointments/{Id(path)}.ics", page);
    }

    [Fact]
    public async Task the_page_of_an_unconfirmed_activity_gets_404() =>
        await gateway
            .Public.Get($"/activities/{Id(await Propose(await Centre()))}.html")
            .IsProblem(404, "activity.not_found");

    [
        Theory,
        InlineData("centres/nobody", "centre.not_found"),
        InlineData("networks/nobody", "network.not_found"),
        InlineData("activities/act-aaaaaaaaaaaa", "activity.not_found")
    ]
    public async Task a_calendar_of_an_unknown_id_gets_404(string of, string code) =>
        await gateway.Public.Get($"/calendars/{of}.ics").IsProblem(404, code);

    private static IEnumerable<(string Uid, string DayAndStatus)> ParseEntries(string calendar)
    {
        var unfolded = calendar.Replace("\r\n ", "", StringComparison.Ordinal);
        foreach (var entry in unfolded.Split("BEGIN:VEVENT")[1..])
        {
            var lines = entry.Split("\r\n");
            yield return (Field("UID"), $"{Field("DTSTART")[4..8]} {Field("STATUS")}");

            string Field(string name) => lines.First(it => it.StartsWith(name, StringComparison.Ordinal)).Split(':')[1];
        }
    }

    private static string Id(string there) => there["/v1/activities/".Length..];

    private Task<string> Centre() => gateway.CreateCentre();

    private async Task<string> Calendar(string of)
    {
        var answer = await gateway.Public.Get($"/calendars/{of}.ics");
        Assert.Equal(200, answer.Status);
        return Encoding.UTF8.GetString(answer.Body);
    }

    private Task<string> Propose(string owner, params string[] organisers) => Propose(owner, null, organisers);

    private async Task<string> Propose(string owner, string? url, string[] organisers)
    {
        var answer = await gateway.Operator.Post(
            "/v1/activities",
            new
            {
                owner,
                kind = "seminar",
                title = "Fagdag",
                format = "physical",
                place = "Hamar",
                starts,
                ends = starts.AddHours(7),
                url,
                organisers,
                pools = new { physical = new { capacity = 10 } },
            }
        );
        Assert.Equal(201, answer.Status);
        return $"/v1/activities/{answer.Text("id")}";
    }

    private async Task Done(string address, object? body = null, Client? by = null)
    {
        var answer = await (by ?? gateway.Operator).Post(address, body, IfMatch.Any);
        Assert.InRange(answer.Status, 200, 201);
    }
}
