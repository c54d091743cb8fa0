using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Agendas;
using NetworkBackend.Tests.Offerings.Desk;
using static NetworkBackend.Tests.Offerings.Desk.ListDesk;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A walk moves from Tuesdays to Thursdays, and one of its Tuesdays is cancelled.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class MovingACancelledWeek(RunningGateway gateway) : IAsyncLifetime
{
    private static readonly object[] thursdays =
    [
        new
        {
            days = (string[])["thu"],
            starts = "11:00",
            ends = "13:00",
        },
    ];

    private static readonly object texts = ExampleItems.InBokmal("Tur", "Vi går.");

    private ListDesk _desk = null!;
    private string _group = "";

    private Client Staff => gateway.Operator;

    private string GroupId => _group.Split('/')[^1];

    private string ExternalPath => $"/v1/external-offerings/{_desk.Centre}/G-1";

    public async Task InitializeAsync()
    {
        _desk = await Open(gateway);
        await _desk.PasteAndSave("Navn;Når\nTur;tirsdag 11-13");
        _group = await _desk.GroupPath("Tur");
    }

    public Task DisposeAsync()
    {
        _desk.Dispose();
        return Task.CompletedTask;
    }

    [Theory, InlineData("form"), InlineData("list"), InlineData("patch"), InlineData("program")]
    public async Task the_cancellation_moves_with_its_reason(string route)
    {
        await Staff.Put($"{_group}/dates/{Day(8)}", new { reason = "Ferie", reasonIsPublic = true }).IsStatus(200);

        await MoveToThursdays(route);

        Assert.Equal(["3 11 Tur", "17 11 Tur"], await _desk.Agenda(weeks: 3));
        var agenda = await gateway.Public.Get($"/v1/agenda?centre={_desk.Centre}&from={Day(10)}&to={Day(10)}");
        Assert.Equal("Ferie", Assert.Single(agenda.Items).GetProperty("reason").GetString());
    }

    [Fact]
    public async Task a_repeated_move_that_names_the_old_day_keeps_the_week_cancelled()
    {
        await Staff.Put($"{_group}/dates/{Day(8)}", new { reason = "Ferie", reasonIsPublic = true }).IsStatus(200);
        var change = new { times = thursdays, exceptions = (await Staff.Get(_group)).Json.GetProperty("exceptions") };

        await Staff.Patch(_group, change, IfMatch.Any).IsStatus(200);
        await Staff.Patch(_group, change, IfMatch.Any).IsStatus(200);

        Assert.Empty(await _desk.Agenda(firstWeek: 1));
    }

    [Fact]
    public async Task a_program_cannot_take_back_the_moved_cancellation_of_staff()
    {
        await Staff.Put($"{_group}/dates/{Day(8)}", new { reason = "Ferie" }).IsStatus(200);
        await Send(
            new
            {
                texts,
                adopt = GroupId,
                times = thursdays,
                exceptions = Cancelling(Day(17)),
            }
        );

        await Send(new { texts, exceptions = Array.Empty<object>() });

        Assert.Equal(["3 11 Tur", "17 11 Tur"], await _desk.Agenda(weeks: 3));
    }

    [Fact]
    public async Task a_programs_own_cancellation_stays_on_its_day()
    {
        await Send(
            new
            {
                texts,
                adopt = GroupId,
                exceptions = Cancelling(Day(8)),
            }
        );

        await Send(new { texts, times = thursdays });

        Assert.Equal(["10 11 Tur"], await _desk.Agenda(firstWeek: 1));
    }

    [Fact]
    public async Task a_cancellation_on_a_day_when_the_centre_is_closed_stays_on_that_day()
    {
        var hours = new
        {
            times = thursdays,
            visits = "walk-in",
            exceptions = Cancelling(Day(8)),
        };
        await Staff.Put($"/v1/centres/{_desk.Centre}/hours", hours, ("If-None-Match", "*")).IsStatus(201);
        await Staff.Put($"{_group}/dates/{Day(8)}", new { reason = "Stengt" }).IsStatus(200);

        await MoveToThursdays("patch");

        Assert.Equal(["10 11 Tur"], await _desk.Agenda(firstWeek: 1));
    }

    [Fact]
    public async Task a_date_with_seats_moves_while_cancelled_and_returns_on_the_new_day()
    {
        var seats = ExampleItems.Activity(
            _desk.Centre,
            $"{Day(8)}T11:00",
            $"{Day(8)}T13:00",
            seats: 10,
            offering: GroupId
        );
        var date = await _desk.OpenActivity(seats);
        var registration = await _desk.SignUp(date);
        await Staff.Put($"{_group}/dates/{Day(8)}", new { reason = "Ferie", reasonIsPublic = true }).IsStatus(200);
        await CatchUp();

        await MoveToThursdays("patch");
        await CatchUp();

        var week = await gateway.Public.Get($"/v1/agenda?centre={_desk.Centre}&from={Day(7)}&to={Day(13)}");
        Assert.Equal("Ferie", Assert.Single(week.Items).GetProperty("reason").GetString());

        await Staff.Delete($"{_group}/dates/{Day(10)}", IfMatch.Any).IsStatus(200);
        await CatchUp();

        var returned = await Staff.Get(date);
        Assert.Equal("open", returned.Text("state"));
        Assert.StartsWith(Day(10), returned.Text("starts"), StringComparison.Ordinal);
        Assert.Equal("registered", (await Staff.Get(registration)).Text("state"));
    }

    private static object[] Cancelling(string date) => [new { date, times = Array.Empty<object>() }];

    private Task CatchUp() => DependentItems.CatchUp(gateway.Services.GetRequiredService<IGrainFactory>());

    private Task<Reply> Send(object offering) => Staff.Put(ExternalPath, offering).IsStatus(200);

    private async Task MoveToThursdays(string route)
    {
        switch (route)
        {
            case "form":
                await _desk.Editor.Open($"/desk/{_desk.Centre}/tilbud/{GroupId}");
                await _desk.Editor.Press("Lagre", ("dag-0", "torsdag"));
                await _desk.Editor.Press("Lagre, og ta dem bort");
                break;
            case "list":
                await _desk.PasteAndSave("Navn;Når\nTur;torsdag 11-13");
                break;
            case "patch":
                await Staff.Patch(_group, new { times = thursdays }, IfMatch.Any).IsStatus(200);
                break;
            default:
                await Send(
                    new
                    {
                        texts,
                        adopt = GroupId,
                        times = thursdays,
                    }
                );
                break;
        }
    }
}
