using NetworkBackend.Tests.Agendas.Desk;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>Per has the only seat, and Liv waits. Both have only a telephone.</summary>
[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class CallingOnTheDay(FailingCommands gateway) : IAsyncLifetime
{
    private const string CallTask = "Ring og si fra";

    private StagedDay _day = null!;

    private Visitor Staff => _day.Staff;

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Theory, InlineData(16, false), InlineData(16, true), InlineData(19, false)]
    public async Task a_late_caller_joins_the_end_of_the_waiting_list(int hour, bool isCourse)
    {
        var activity = await AddFullActivity(isCourse ? [0, 7] : [0]);
        await _day.SetClockTo(hour);

        await _day.AddParticipant(activity, "Ola", "400 00 012");
        await Staff.Press("Legg til og kryss av", ("navn", "Ida"));

        var list = await gateway.Operator.Get($"/v1/activities/{activity}/registrations").IsStatus(200);
        Assert.Equal(
            ["Per registered ", "Liv waitlisted 1", "Ola waitlisted 2", "Ida attended "],
            list.Items.Select(it => $"{it.GetProperty("name")} {it.GetProperty("state")} {it.GetProperty("place")}")
        );
    }

    [Fact]
    public async Task only_the_text_message_to_somebody_who_waits_names_the_waiting_list()
    {
        await AddFullActivity([0, 7, 14]);

        await CancelToday();

        var texts = Staff.Page.QuerySelectorAll("#ring a[href^='sms:']").Select(it => it.GetAttribute("href")!);
        Assert.Equal([false, true], texts.Select(it => it.Contains("venteliste", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task the_calls_about_an_evening_end_with_it()
    {
        var course = await AddFullActivity([0, 7, 14]);
        await CancelToday();

        await OpenTasksAt(19);
        Staff.Shows(CallTask);
        await OpenTasksAt(20);

        Staff.ShowsNo(CallTask);
        await _day.OpenList(course);
        Assert.Null(Staff.Page.QuerySelector("#ring"));
    }

    [Fact]
    public async Task the_calls_about_an_earlier_date_stay_until_the_old_one_is_over()
    {
        var activity = await AddFullActivity([3]);
        var move = new { starts = _day.TimeOn(1, 18), reason = "Ny dag" };
        await gateway.Operator.Post($"/v1/activities/{activity}/shape", move, IfMatch.Any).IsStatus(200);

        await OpenTasksAt(10, daysLater: 3);
        Staff.Shows(CallTask);
        await _day.OpenList(activity);
        Staff.Shows("2 igjen");
        await OpenTasksAt(10, daysLater: 4);

        Staff.ShowsNo(CallTask);
    }

    private async Task<string> AddFullActivity(int[] days)
    {
        var activity = await _day.AddActivity("Kurs", 18, days);
        var oneSeat = new { pools = new { physical = new { capacity = 1 } } };
        await gateway.Operator.Patch($"/v1/activities/{activity}", oneSeat, IfMatch.Any).IsStatus(200);
        await _day.AddParticipant(activity, "Per", "400 00 010");
        await _day.AddParticipant(activity, "Liv", "400 00 011");
        return activity;
    }

    private async Task CancelToday()
    {
        await _day.FollowFromFirstPage("Avlys i dag");
        await Staff.Press("Avlys og gi beskjed");
    }

    private async Task OpenTasksAt(int hour, int daysLater = 0)
    {
        await _day.SetClockTo(hour, daysLater);
        await Staff.Open(_day.Home);
    }
}
