using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Tests.Agendas;

namespace NetworkBackend.Tests.Activities.Year;

/// <summary>A weekly walk-in group in a house that is open only in the morning. Its steps are taken at noon.</summary>
internal sealed class RandomGroup(RunningGateway gateway, CalendarSubscriber subscriber, Random random)
{
    private static readonly (string, string) isNew = ("If-None-Match", "*");
    private static readonly string[] weekdays = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];

    private readonly AgendaOutputs outputs = new(gateway);
    private readonly string network = gateway.Name("nett");
    private Queue<Func<Task>> steps = [];
    private string centre = "";
    private string id = "";
    private DateOnly today;

    private string Path => $"/v1/offerings/{id}";

    public async Task Open()
    {
        centre = await gateway.Centre();
        var profile = new { kind = "regional", name = network };
        await gateway.Operator.Put($"/v1/networks/{network}", profile, isNew).IsStatus(201);
        var membership = gateway.Services.GetRequiredService<IGrainFactory>().Membership(new(network), new(centre));
        Assert.Null((await membership.Invite(new(Caller.System, "invite", ""), "member", default)).Refusal);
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
        await gateway.Operator.Put($"/v1/centres/{centre}/hours", hours, isNew).IsStatus(201);
    }

    /// <summary>
    /// Replaces the group, and changes the new one. Every kind of change comes before any comes again.
    /// </summary>
    public async Task Step(DateOnly day)
    {
        today = day;
        if (id.Length > 0)
        {
            await Post($"{Path}/end");
            await subscriber.Check([], today, today.AddYears(1), $"/calendars/offerings/{id}.ics");
        }

        await Begin();
        await Check();
        if (steps.Count == 0)
        {
            Func<Task>[] all =
            [
                () => Post($"{Path}/pause"),
                () => Patch(new { audience = "members", networks = new[] { network } }),
                () => Patch(new { until = today.AddDays(-1) }),
                () => Patch(new { access = "contact-first" }),
                () => Patch(new { exceptions = new[] { new { date = today } } }),
                () => Patch(new { times = Weekly(today, hour: 8) }),
                () => Patch(new { times = Weekly(today.AddDays(2), hour: 18) }),
            ];
            random.Shuffle(all);
            steps = new(all);
        }

        await steps.Dequeue()();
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
            .Operator.Patch($"/v1/centres/{centre}/hours", new { @checked = today }, IfMatch.Any)
            .IsStatus(200);
        var created = await gateway.Operator.Post(
            "/v1/offerings",
            new
            {
                owner = centre,
                kind = "open-group",
                access = "walk-in",
                town = "Hamar",
                holidays = "open",
                publish = true,
                location = new { kind = "house", centre },
                times = Weekly(today, random.Next(11, 20)),
                texts = ExampleItems.InBokmal("Vaffelkafé", ""),
            }
        );
        id = created.IsStatus(201).Text("id");
    }

    private async Task Check()
    {
        var until = today.AddDays(10);
        var agenda = await outputs.Api($"/v1/agenda?centre={centre}&from={today:O}&to={until:O}");
        await subscriber.Check(
            agenda,
            today,
            until,
            $"/calendars/offerings/{id}.ics",
            $"/calendars/centres/{centre}/offerings.ics",
            $"/calendars/agenda.ics?centre={centre}"
        );

        var noon = Oslo.InstantOfLocalTime(today.ToDateTime(new(12, 0)));
        var inviting = agenda.Where(it => it is { State: "on", Join: "walk-in" } && it.Ends > noon).ToArray();
        var page = await gateway.Public.Get($"/tilbud/{id}", ("Accept", "text/html"));
        Assert.Equal(inviting.Length > 0, page.Body.AsSpan().IndexOf("Bare kom"u8) >= 0);

        var isOnToday = inviting.Any(it => it.Day == today);
        var top = (await outputs.Page($"/sentre/{centre}")).QuerySelector("main .night")!;
        var row = (await outputs.Page("/sentre")).QuerySelector($".doors a[href$='/{centre}']")!.Closest("li")!;
        Assert.All([top, row], it => Assert.Equal(isOnToday, it.TextContent.Contains("Bare kom Vaffelkafé")));
        var isOnNow = inviting.Any(it => it.Starts <= noon);
        Assert.All([top, row], it => Assert.Equal(isOnNow, it.TextContent.Contains("Vaffelkafé nå, til")));
        Assert.Equal(isOnNow, row.ClassList.Contains("open"));

        // Nobody has said whether the house is open on an eve.
        var week = (await outputs.Page($"/tilbud?senter={centre}")).QuerySelectorAll(".days > div");
        Assert.DoesNotContain("Huset er åpent", week[0].TextContent, StringComparison.Ordinal);
        Assert.InRange(week.Count(it => it.TextContent.Contains("Huset er åpent")), 4, 6);
    }

    private async Task Post(string path) => await gateway.Operator.Post(path, null, IfMatch.Any).IsStatus(200);

    private async Task Patch(object fields) => await gateway.Operator.Patch(Path, fields, IfMatch.Any).IsStatus(200);
}
