using System.Text;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Agendas;

[Collection("desk")]
[Trait("Size", "rest")]
public class LendingAHouse(RunningGateway gateway)
{
    private const string Title = "Kveldskafé";
    private const string Day = "2099-03-03";

    [Theory, OnDatabases]
    public Task the_hosts_decline_or_acceptance_shows_on_the_page_agenda_calendar_and_owners_desk(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async on =>
        {
            foreach (var isOffering in new[] { false, true })
            {
                var owner = await on.CreateCentre();
                var centre = await on.CreateCentre();
                var id = isOffering
                    ? await Offering(on, owner, centre)
                    : await Activity(on, owner, centre, listed: true);
                using var staff = await Visitor.SignInAt(on, owner);
                using var host = await Visitor.SignInAt(on, centre);
                host.Shows("Andre inviterer folk til huset deres");

                foreach (var (button, isDeclined) in new[] { ("Vi sier nei", true), ("Vi sier ja likevel", false) })
                {
                    await host.Press(button);

                    using var visitor = await on.Visit(host.Page.QuerySelector(".tasks h2 a")!.GetAttribute("href")!);
                    var calendar = await on.Public.Get(
                        $"/calendars/{(isOffering ? "offerings" : "appointments")}/{id}.ics"
                    );
                    var agenda = await on.Public.Get($"/v1/agenda?centre={owner}&from={Day}");
                    await staff.Open($"/desk/{owner}");
                    Assert.Equal(isDeclined, visitor.Text.Contains("Stedet er ikke avklart", StringComparison.Ordinal));
                    Assert.Equal(
                        isDeclined,
                        agenda.Json.ToString().Contains("host-declined", StringComparison.Ordinal)
                    );
                    var task = isOffering ? "nei til å låne huset" : "om det blir noe av";
                    Assert.Equal(isDeclined, staff.Text.Contains(task, StringComparison.Ordinal));
                    Assert.Equal(isDeclined, staff.Text.Contains("Dere har fått nei", StringComparison.Ordinal));
                    Assert.Equal(
                        !isDeclined,
                        Encoding.UTF8.GetString(calendar.Body).Contains("CONFIRMED", StringComparison.Ordinal)
                    );
                }
            }
        });

    [Fact]
    public async Task the_host_sees_neither_title_nor_link_of_an_unlisted_activity()
    {
        var centre = await gateway.CreateCentre();
        var id = await Activity(gateway, await gateway.CreateCentre(), centre, listed: false);
        var leader = await gateway.IssueKeyFor(centre, "leader");
        using var host = await Visitor.SignInAt(gateway, centre, "leader");
        var tasks = await leader.Get($"/v1/centres/{centre}/waiting");
        var firstPage = host.Page.DocumentElement.OuterHtml;

        await host.Press("Vi sier nei");

        Reply[] replies =
        [
            tasks,
            await leader.Get($"/v1/centres/{centre}/notices"),
            await leader.Get("/v1/audit?limit=100"),
        ];
        string[] seen =
        [
            firstPage,
            host.Page.DocumentElement.OuterHtml,
            .. replies.Select(it => it.IsStatus(200).Json.ToString()),
        ];
        Assert.All(seen, it => Assert.DoesNotMatch($"{id}|Kveldskaf", it));
        using var visitor = await gateway.Visit($"/pamelding/{id}");
        visitor.Shows("Stedet er ikke avklart");
    }

    [Theory]
    [InlineData("postponed", "Utsatt"), InlineData("cancelled", "Avlyst")]
    [InlineData("digital", "ikke lenger være hos dere")]
    public async Task the_host_gets_one_notice_when_its_premises_are_no_longer_needed(string to, string notice)
    {
        var centre = await gateway.CreateCentre();
        var id = await Activity(gateway, await gateway.CreateCentre(), centre, listed: true);
        var change = new { to, reason = "Sykdom" };

        await gateway.Operator.Post($"/v1/activities/{id}/shape", change, IfMatch.Any).IsStatus(200);

        using var host = await Visitor.SignInAt(gateway, centre);
        host.Shows(notice);
        await host.Press("Greit");
        host.ShowsNo(Title);
    }

    [Fact]
    public async Task a_hosts_acceptance_of_outdated_days_is_refused_and_the_unlisted_title_stays_hidden()
    {
        var centre = await gateway.CreateCentre();
        var id = await Activity(gateway, await gateway.CreateCentre(), centre, listed: false);
        using var host = await Visitor.SignInAt(gateway, centre, "leader");
        host.Shows("3. mars 2099 kl. 12–14");
        var move = new
        {
            to = "physical",
            starts = "2099-03-08T19:00",
            reason = $"{Title} flytter",
            reasonIsPublic = true,
        };
        await gateway.Operator.Post($"/v1/activities/{id}/shape", move, IfMatch.Any).IsStatus(200);

        await host.Press("Det er i orden");

        Assert.Matches("(?s)endret mens du leste.*8. mars 2099 kl. 19–21", host.Text);
        var leader = await gateway.IssueKeyFor(centre, "leader");
        foreach (var path in new[] { $"centres/{centre}/waiting", $"centres/{centre}/notices", "audit?limit=100" })
        {
            Assert.DoesNotMatch($"{id}|Kveldskaf", (await leader.Get($"/v1/{path}")).IsStatus(200).Json.ToString());
        }

        Assert.DoesNotMatch($"{id}|Kveldskaf", host.Page.DocumentElement.OuterHtml);
        await host.Press("Det er i orden");
        host.Shows("Dere har svart ja");
    }

    [Theory, InlineData("aktiviteter"), InlineData("tilbud")]
    public async Task meeting_at_a_closed_host_needs_the_owners_confirmation_and_the_host_can_decline(string section)
    {
        var owner = await gateway.CreateCentre();
        var centre = await gateway.CreateCentre();
        var date = $"{ComingNonHoliday():O}";
        var id =
            section == "tilbud"
                ? await Offering(gateway, owner, centre)
                : await Activity(gateway, owner, centre, listed: true, date);
        using var host = await Visitor.SignInAt(gateway, centre);
        await host.Press("Det er i orden");
        var hours = new
        {
            visits = "walk-in",
            times = RestartedServer.Daily,
            exceptions = new[] { new { date } },
        };
        await gateway.Operator.Put($"/v1/centres/{centre}/hours", hours, ("If-None-Match", "*"));
        await host.Open($"/desk/{centre}/apningstider/stengt/{date}/{date}");
        host.Shows(Title);
        using var staff = await Visitor.SignInAt(gateway, owner);
        await staff.Open($"/desk/{owner}/{section}/{id}");

        await staff.Press("Det går likevel");
        Assert.NotEqual("on", await State());
        await staff.Press("Ja, de har sagt ja");
        Assert.Equal("on", await State());

        await host.Open($"/desk/{centre}");
        host.Shows("Går selv om dere har stengt");
        await host.Press("Vi sier nei");
        Assert.Equal("ring-first", await State());

        async Task<string?> State()
        {
            var agenda = await gateway.Public.Get($"/v1/agenda?centre={owner}&from={date}");
            return agenda.Json.GetProperty("items")[0].GetProperty("state").GetString();
        }
    }

    [Fact]
    public async Task the_host_of_an_offering_is_notified_of_changed_times_but_not_of_changed_texts()
    {
        var centre = await gateway.CreateCentre();
        var path = $"/v1/offerings/{await Offering(gateway, await gateway.CreateCentre(), centre)}";
        using var host = await Visitor.SignInAt(gateway, centre);
        await host.Press("Det er i orden");

        await gateway.Operator.Patch(path, new { price = "Gratis" }, IfMatch.Any).IsStatus(200);
        await host.Open($"/desk/{centre}");
        host.Shows("Ingenting venter");

        var times = new[]
        {
            new
            {
                days = new[] { "sun" },
                starts = "21:00",
                ends = "23:00",
            },
        };
        await Hears(gateway.Operator.Patch(path, new { times }, IfMatch.Any), "Søndager 21–23", "Det er i orden");
        await Hears(gateway.Operator.Post($"{path}/pause", null, IfMatch.Any), "inntil videre", "Greit");
        await Hears(gateway.Operator.Post($"{path}/publish", null, IfMatch.Any), "Nå gjelder", "Det er i orden");
        await Hears(gateway.Operator.Post($"{path}/end", null, IfMatch.Any), "ikke lenger være hos", "Greit");

        async Task Hears(Task<Reply> change, string text, string answer)
        {
            await change.IsStatus(200);
            await host.Open($"/desk/{centre}");
            host.Shows(text);
            await host.Press(answer);
        }
    }

    [Fact]
    public async Task the_host_is_notified_when_a_paused_offering_ends()
    {
        var centre = await gateway.CreateCentre();
        var path = $"/v1/offerings/{await Offering(gateway, await gateway.CreateCentre(), centre)}";
        await gateway.Operator.Post($"{path}/pause", null, IfMatch.Any).IsStatus(200);
        using var host = await Visitor.SignInAt(gateway, centre);
        await host.Press("Greit");

        await gateway.Operator.Post($"{path}/end", null, IfMatch.Any).IsStatus(200);

        await host.Open($"/desk/{centre}");
        host.Shows("ikke lenger være hos");
    }

    [Fact]
    public async Task a_past_activity_gives_the_host_no_task()
    {
        var centre = await gateway.CreateCentre();
        await Activity(gateway, await gateway.CreateCentre(), centre, listed: true, day: "2020-03-03");

        using var host = await Visitor.SignInAt(gateway, centre);

        host.ShowsNo(Title);
    }

    [Fact]
    public async Task the_owner_gets_403_for_answering_in_place_of_the_host()
    {
        var owner = await gateway.CreateCentre();
        var centre = await gateway.CreateCentre();
        var id = await Offering(gateway, owner, centre);
        var editor = await gateway.IssueKeyFor(owner, "editor");

        await editor
            .Post($"/v1/offerings/{id}/hosts/{centre}", new { agrees = true })
            .IsProblem(403, "offering.not_the_host");
    }

    private static async Task<string> Activity(
        RunningGateway host,
        string owner,
        string centre,
        bool listed,
        string day = Day
    )
    {
        var created = await host.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                $"{day}T12:00",
                $"{day}T14:00",
                Title,
                kind: "gathering",
                location: new { kind = "house", centre },
                listed: listed
            )
        );
        var id = created.IsStatus(201).Text("id");
        await host.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        return id;
    }

    private static DateOnly ComingNonHoliday() =>
        Enumerable
            .Range(2, 7)
            .Select(Oslo.DayOf(TestClock.Now).AddDays)
            .First(day => PublicHolidays.On(day) is null && PublicHolidays.EveOn(day) is null);

    private static async Task<string> Offering(RunningGateway host, string owner, string centre)
    {
        var created = await host.Operator.Post(
            "/v1/offerings",
            new
            {
                owner,
                kind = "drop-in",
                access = "walk-in",
                town = "Vadsø",
                publish = true,
                location = new { kind = "house", centre },
                texts = ExampleItems.InBokmal(Title, "Velkommen."),
                times = RestartedServer.Daily,
            }
        );
        return created.IsStatus(201).Text("id");
    }
}
