using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Agendas;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Offerings.Desk;
using static NetworkBackend.Tests.Offerings.Desk.ListDesk;

namespace NetworkBackend.Tests.Agendas;

/// <summary>A walk is on Tuesdays from 11 to 13. Its first date has seats, and Per has one.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class ChangingADateWithSeats(RunningGateway gateway) : IAsyncLifetime
{
    private const string Headings = "Navn;Når\n";

    private ListDesk _desk = null!;
    private string _group = "";
    private string _activity = "";
    private string _seat = "";

    private Client Staff => gateway.Operator;

    private string GroupId => _group.Split('/')[^1];

    public async Task InitializeAsync()
    {
        _desk = await Open(gateway);
        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13");
        _group = await _desk.GroupPath("Tur");
        await CatchUp();
        _activity = await _desk.OpenActivity(
            ExampleItems.Activity(_desk.Centre, $"{Day(1)}T11:00", $"{Day(1)}T13:00", "Plasser", offering: GroupId)
        );
        _seat = await _desk.SignUp(_activity);
    }

    public Task DisposeAsync()
    {
        _desk.Dispose();
        return Task.CompletedTask;
    }

    [Theory, InlineData("tue", "1 15 Plasser"), InlineData("thu", "3 15 Plasser")]
    public async Task new_times_by_the_api_move_the_activity(string weekday, string date)
    {
        await Staff.Patch(_group, new { times = At15(weekday) }, IfMatch.Any).IsStatus(200);

        await AssertAgendaAndNotices([date], notices: 1);
    }

    [Fact]
    public async Task new_times_in_a_list_move_the_activity()
    {
        await _desk.Paste($"{Headings}Tur;torsdag 15-17");
        Assert.Single(_desk.Ticks("sammen med tilbudet")).IsChecked = true;
        await _desk.Save();

        await AssertAgendaAndNotices(["3 15 Plasser"], notices: 1);
    }

    [Fact]
    public async Task the_form_names_the_participant_before_it_moves_the_activity()
    {
        await _desk.Editor.Open($"/desk/{_desk.Centre}/tilbud/{GroupId}");
        await _desk.Editor.Press("Lagre", ("kl-fra-0", "15:00"), ("kl-til-0", "17:00"));
        _desk.Editor.Shows("Plasser (1)");
        await AssertAgendaAndNotices(["1 11 Plasser"], notices: 0);

        await _desk.Editor.Press("Lagre og gi beskjed");

        await AssertAgendaAndNotices(["1 15 Plasser"], notices: 1);
    }

    [Fact]
    public async Task a_new_place_by_the_api_moves_the_activity()
    {
        var place = new
        {
            town = "Elverum",
            address = "Storgata 9",
            location = new { kind = "elsewhere" },
        };

        await Staff.Patch(_group, place, IfMatch.Any).IsStatus(200);

        await AssertAgendaAndNotices(["1 11 Plasser"], notices: 1);
        Assert.Equal("Storgata 9, Elverum", (await Staff.Get(_activity)).Text("place"));
    }

    [Fact]
    public async Task the_form_names_the_participant_before_it_gives_the_activity_another_room()
    {
        await _desk.Editor.Open($"/desk/{_desk.Centre}/tilbud/{GroupId}");
        await _desk.Editor.Press("Lagre", ("hus", "Kjelleren"));
        _desk.Editor.Shows("Plasser (1)");

        await _desk.Editor.Press("Lagre og gi beskjed");

        await AssertAgendaAndNotices(["1 11 Plasser"], notices: 1);
        Assert.StartsWith("Kjelleren", (await Staff.Get(_activity)).Text("place"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_page_of_the_activity_shows_the_price_of_the_offering()
    {
        await Staff.Patch(_group, new { price = "80 kr" }, IfMatch.Any).IsStatus(200);

        using var visitor = await gateway.Visit($"/aktiviteter/{_activity.Split('/')[^1]}");

        visitor.Shows("80 kr");
    }

    [Fact]
    public async Task a_cancelled_date_cancels_the_activity_with_its_reason_until_that_is_undone()
    {
        var cancellation = new { reason = "Glatt", reasonIsPublic = true };
        await Staff.Put($"{_group}/dates/{Day(1)}", cancellation, IfMatch.Any).IsStatus(200);
        var agenda = await gateway.Public.Get($"/v1/agenda?centre={_desk.Centre}&from={Day(1)}&to={Day(1)}");
        Assert.Equal("Glatt", Assert.Single(agenda.Items).GetProperty("reason").GetString());
        Assert.Equal("cancelled", (await Staff.Get(_activity)).Text("state"));

        await Staff.Delete($"{_group}/dates/{Day(1)}", IfMatch.Any).IsStatus(200);

        await AssertAgendaAndNotices(["1 11 Plasser"], notices: 2);
    }

    [Fact]
    public async Task a_program_ends_the_activity_with_the_offering_and_brings_it_back()
    {
        var path = $"/v1/external-offerings/{_desk.Centre}/G-1";
        var texts = ExampleItems.InBokmal("Tur", "Vi går.");
        await Staff.Put(path, new { adopt = GroupId, texts }).IsStatus(200);

        await Staff.Delete(path).IsStatus(204);
        await AssertAgendaAndNotices([], notices: 1);

        await Staff.Put(path, new { texts, times = At15("tue") }).IsStatus(200);
        await AssertAgendaAndNotices(["1 15 Plasser"], notices: 2);
    }

    [Fact]
    public async Task a_cancelled_activity_does_not_hide_the_time_that_is_left_on_its_day()
    {
        var both = At15("tue")
            .Append(
                new
                {
                    days = (string[])["tue"],
                    starts = "11:00",
                    ends = "13:00",
                }
            );
        await Staff.Patch(_group, new { times = both }, IfMatch.Any).IsStatus(200);

        await Staff.Patch(_group, new { times = At15("tue") }, IfMatch.Any).IsStatus(200);

        await AssertAgendaAndNotices(["1 15 Tur"], notices: 1);
    }

    [Fact]
    public async Task an_evening_of_a_course_is_cancelled_and_returns_with_its_date()
    {
        int[] days = [8, 15];
        var programme = days.Select(it => new
        {
            starts = $"{Day(it)}T11:00",
            ends = $"{Day(it)}T13:00",
            title = "Økt",
        });
        await _desk.OpenActivity(
            ExampleItems.Activity(
                _desk.Centre,
                $"{Day(8)}T11:00",
                $"{Day(15)}T13:00",
                "Kurs",
                offering: GroupId,
                programme: programme
            )
        );

        await Staff.Put($"{_group}/dates/{Day(8)}", new { reason = "Glatt" }, IfMatch.Any).IsStatus(200);
        Assert.Equal(["15 11 Kurs"], await _desk.Agenda(firstWeek: 1, weeks: 2));

        await Staff.Delete($"{_group}/dates/{Day(8)}", IfMatch.Any).IsStatus(200);
        Assert.Equal(["8 11 Kurs", "15 11 Kurs"], await _desk.Agenda(firstWeek: 1, weeks: 2));
    }

    [Fact]
    public async Task an_offering_that_only_members_see_keeps_its_activity_and_still_moves_it()
    {
        await RestrictToMembers();
        await AssertAgendaAndNotices(["1 11 Plasser"], notices: 0);

        await Staff.Patch(_group, new { times = At15("tue") }, IfMatch.Any).IsStatus(200);

        await AssertAgendaAndNotices(["1 15 Plasser"], notices: 1);
    }

    [Fact]
    public async Task pausing_an_offering_that_only_members_see_names_the_participant_first()
    {
        await RestrictToMembers();
        await _desk.Editor.Open($"/desk/{_desk.Centre}/tilbud/{GroupId}");

        await _desk.Editor.Press("Ta en pause");

        _desk.Editor.Shows("Plasser (1)");
        await AssertAgendaAndNotices(["1 11 Plasser"], notices: 0);
    }

    [Fact]
    public async Task a_list_without_the_offering_warns_that_ending_it_cancels_seats()
    {
        await _desk.Paste($"{Headings}Middag;onsdag 15-17");

        Assert.False(Assert.Single(_desk.Ticks("sammen med tilbudet")).IsChecked);
    }

    [Fact]
    public async Task only_a_higher_price_of_the_offering_notifies()
    {
        await Staff.Patch(_group, new { price = "80 kr" }, IfMatch.Any).IsStatus(200);
        await Staff.Patch(_group, new { price = "50 kr" }, IfMatch.Any).IsStatus(200);

        await AssertAgendaAndNotices(["1 11 Plasser"], notices: 1);
    }

    private static object[] At15(string weekday) =>
        [
            new
            {
                days = new[] { weekday },
                starts = "15:00",
                ends = "17:00",
            },
        ];

    private async Task RestrictToMembers()
    {
        string[] networks = [await gateway.CreateNetwork()];
        var members = new[] { new { member = _desk.Centre, role = "coordinator" } };
        await Staff.Put($"/v1/networks/{networks[0]}/members:sync", new { members }).IsStatus(200);
        await Staff.Patch(_group, new { audience = "members", networks }, IfMatch.Any).IsStatus(200);
    }

    private Task CatchUp() => DependentItems.CatchUp(gateway.Services.GetRequiredService<IGrainFactory>());

    private async Task AssertAgendaAndNotices(string[] dates, int notices)
    {
        await CatchUp();
        Assert.Equal(dates, await _desk.Agenda());
        Assert.Equal(notices, await _desk.CountNotices(_seat));
    }
}
