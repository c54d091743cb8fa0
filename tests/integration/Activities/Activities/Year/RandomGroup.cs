using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Agendas;

namespace NetworkBackend.Tests.Activities.Year;

/// <summary>A weekly walk-in group in a house that is open only in the morning. Its steps are taken at noon.</summary>
internal sealed class RandomGroup(RunningGateway gateway, CalendarSubscriber subscriber, Random random)
{
    private static readonly (string, string) isNew = ("If-None-Match", "*");
    private static readonly string[] weekdays = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];

    private readonly AgendaOutputs _outputs = new(gateway);
    private readonly string _network = gateway.UniqueName("nett");
    private Queue<Func<Task>> _steps = [];
    private string _centre = "";
    private string _id = "";
    private DateOnly _today;

    private string Path => $"/v1/offerings/{_id}";

    public async Task Open()
    {
        _centre = await gateway.CreateCentre();
        var profile = new { kind = "regional", name = _network };
        await gateway.Operator.Put($"/v1/networks/{_network}", profile, isNew).IsStatus(201);
        var membership = gateway.Services.GetRequiredService<IGrainFactory>().Membership(new(_network), new(_centre));
        Assert.Null((await membership.InviteOrganisation(new(Caller.System, "invite", ""), "member", default)).Refusal);
        Assert.Null((await membership.Accept(new(Caller.System, "accept", ""), null, default)).Refusal);
        var hours = new
        {
            visits = "walk-in",
            holidays = "open",
            times = new[]
            {
                new
                {
                    days = weekdays,
                    starts = "09:00",
                    ends = "11:00",
                },
            },
        };
        await gateway.Operator.Put($"/v1/centres/{_centre}/hours", hours, isNew).IsStatus(201);
    }

    /// <summary>
    /// Replaces the group, and changes the new one. Every kind of change comes before any comes again.
    /// </summary>
    public async Task Step(DateOnly day)
    {
        _today = day;
        if (_id.Length > 0)
        {
            await Post($"{Path}/end");
            await subscriber.Check([], _today, _today.AddYears(1), $"/calendars/offerings/{_id}.ics");
        }

        await Begin();
        await Check();
        if (_steps.Count == 0)
        {
            Func<Task>[] all =
            [
                () => Post($"{Path}/pause"),
                () => Patch(new { audience = "members", networks = new[] { _network } }),
                () => Patch(new { until = _today.AddDays(-1) }),
                () => Patch(new { access = "contact-first" }),
                () => Patch(new { exceptions = new[] { new { date = _today, times = Array.Empty<object>() } } }),
                () => Patch(new { times = Weekly(_today, hour: 8) }),
                () => Patch(new { times = Weekly(_today.AddDays(2), hour: 18) }),
            ];
            random.Shuffle(all);
            _steps = new(all);
        }

        await _steps.Dequeue()();
        await Check();
    }

    private static object[] Weekly(DateOnly day, int hour) =>
        [
            new
            {
                days = new[] { weekdays[(int)day.DayOfWeek] },
                starts = $"{hour:00}:00",
                ends = $"{hour + 2}:00",
            },
        ];

    private async Task Begin()
    {
        await gateway
            .Operator.Patch($"/v1/centres/{_centre}/hours", new { @checked = _today }, IfMatch.Any)
            .IsStatus(200);
        var created = await gateway.Operator.Post(
            "/v1/offerings",
            new
            {
                owner = _centre,
                kind = "open-group",
                access = "walk-in",
                town = "Hamar",
                holidays = "open",
                publish = true,
                location = new { kind = "house", centre = _centre },
                times = Weekly(_today, random.Next(11, 20)),
                texts = ExampleItems.InBokmal("Vaffelkafé", ""),
            }
        );
        _id = created.IsStatus(201).Text("id");
    }

    private async Task Check()
    {
        var until = _today.AddDays(10);
        var agenda = await _outputs.ReadApi($"/v1/agenda?centre={_centre}&from={_today:O}&to={until:O}");
        await subscriber.Check(
            agenda,
            _today,
            until,
            $"/calendars/offerings/{_id}.ics",
            $"/calendars/centres/{_centre}/offerings.ics",
            $"/calendars/agenda.ics?centre={_centre}"
        );

        var noon = Oslo.InstantOfLocalTime(_today.ToDateTime(new(12, 0)));
        var inviting = agenda.Where(it => it is { State: "on", Join: "walk-in" } && it.Ends > noon).ToArray();
        var page = await gateway.Public.Get($"/tilbud/{_id}", ("Accept", "text/html"));
        Assert.Equal(inviting.Length > 0, page.Body.AsSpan().IndexOf("Bare kom"u8) >= 0);

        var isOnToday = inviting.Any(it => it.Day == _today);
        var top = (await _outputs.ReadPage($"/sentre/{_centre}")).QuerySelector("main .night")!;
        var row = (await _outputs.ReadPage("/sentre")).QuerySelector($".doors a[href$='/{_centre}']")!.Closest("li")!;
        Assert.All([top, row], it => Assert.Equal(isOnToday, it.TextContent.Contains("Bare kom Vaffelkafé")));
        var isOnNow = inviting.Any(it => it.Starts <= noon);
        Assert.All([top, row], it => Assert.Equal(isOnNow, it.TextContent.Contains("Vaffelkafé nå, til")));
        Assert.Equal(isOnNow, row.ClassList.Contains("open"));

        // Nobody has said whether the house is open on an eve.
        var week = (await _outputs.ReadPage($"/tilbud?senter={_centre}")).QuerySelectorAll(".days > div");
        Assert.DoesNotContain("Huset er åpent", week[0].TextContent, StringComparison.Ordinal);
        Assert.InRange(week.Count(it => it.TextContent.Contains("Huset er åpent")), 4, 6);
    }

    private async Task Post(string path) => await gateway.Operator.Post(path, null, IfMatch.Any).IsStatus(200);

    private async Task Patch(object fields) => await gateway.Operator.Patch(Path, fields, IfMatch.Any).IsStatus(200);
}
