using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Offerings;
using static NetworkBackend.Tests.Offerings.Desk.ListDesk;

namespace NetworkBackend.Tests.Offerings.Desk;

/// <summary>A centre has its programme on the site, and pastes a corrected list.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class UpdatingGroupsFromAList(RunningGateway gateway) : IAsyncLifetime
{
    private const string Headings = "Navn;Når;Sted;Pris\n";

    private ListDesk _desk = null!;

    public async Task InitializeAsync()
    {
        _desk = await Open(gateway);
        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13\nMiddag;onsdag 15-17;;40");
    }

    public Task DisposeAsync()
    {
        _desk.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task new_times_apply_from_the_chosen_day_and_pasting_again_does_not_bring_them_forward()
    {
        const string List = $"{Headings}Tur;torsdag 12-14\nMiddag;onsdag 15-17;;50";
        await _desk.Paste(List);
        _desk.Editor.Shows("Tirsdager 11–13");
        await _desk.Save(("gjelder-fra", Day(7)));

        await _desk.Paste(List);
        _desk.Editor.Shows("Uendret (2)");
        await _desk.Save();

        Assert.Equal(["1 11 Tur", "2 15 Middag", "9 15 Middag", "10 12 Tur"], await _desk.Agenda(weeks: 2));
        Assert.Equal("50 kr", (await _desk.Group("Middag")).Text("price"));
    }

    [Theory]
    [InlineData(7, 14, new[] { "1 11 Tur", "8 11 Tur", "17 12 Tur" })]
    [InlineData(14, 7, new[] { "1 11 Tur", "10 12 Tur", "17 12 Tur" })]
    [InlineData(null, 14, new[] { "1 11 Tur", "8 11 Tur", "17 12 Tur" })]
    public async Task the_same_list_with_the_right_day_corrects_a_wrong_one(int? wrong, int right, string[] walks)
    {
        const string List = $"{Headings}Tur;torsdag 12-14\nMiddag;onsdag 15-17";
        await _desk.Paste(List);
        await (wrong is { } day ? _desk.Save(("gjelder-fra", Day(day))) : _desk.Save());

        await _desk.Paste(List);
        await _desk.Editor.Press("Les på nytt", ("gjelder-fra", Day(right)));
        _desk.Editor.Shows("Uendret (1)");
        await _desk.Save();

        Assert.Equal(walks, (await _desk.Agenda(weeks: 3)).Where(it => it.EndsWith("Tur", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task a_corrected_day_leaves_a_group_whose_new_times_have_begun()
    {
        const string List = $"{Headings}Tur;torsdag 12-14\nMiddag;fredag 15-17";
        await _desk.PasteAndSave($"{Headings}Tur;torsdag 12-14");
        await _desk.Paste(List);
        await _desk.Save(("gjelder-fra", Day(7)));

        await _desk.Paste(List);
        await _desk.Editor.Press("Les på nytt", ("gjelder-fra", Day(14)));
        await _desk.Save();

        Assert.Equal(["2 15 Middag", "3 12 Tur", "9 15 Middag", "10 12 Tur"], await _desk.Agenda(weeks: 2));
    }

    [Fact]
    public async Task the_day_of_other_new_times_does_not_put_off_an_earlier_change()
    {
        await _desk.PasteAndSave($"{Headings}Tur;torsdag 12-14");

        await _desk.Paste($"{Headings}Tur;torsdag 12-14\nMiddag;fredag 15-17");
        await _desk.Save(("gjelder-fra", Day(7)));

        Assert.Equal(["2 15 Middag", "3 12 Tur", "10 12 Tur", "11 15 Middag"], await _desk.Agenda(weeks: 2));
    }

    [Fact]
    public async Task next_terms_dates_leave_a_gap_after_this_terms_last_day()
    {
        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13 til {Day(1)}");

        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13 fra {Day(14)} til {Day(16)}");

        var walks = (await _desk.Agenda(weeks: 4)).Where(it => it.EndsWith("Tur", StringComparison.Ordinal));
        Assert.Equal(["1 11 Tur", "15 11 Tur"], walks);
    }

    [Fact]
    public async Task correcting_next_terms_list_keeps_this_terms_times()
    {
        await _desk.Paste($"{Headings}Tur;torsdag 10-12");
        await _desk.Save(("gjelder-fra", Day(7)));

        await _desk.PasteAndSave($"{Headings}Tur;torsdag 12-14");

        Assert.Equal(["1 11 Tur", "2 15 Middag", "9 15 Middag", "10 12 Tur"], await _desk.Agenda(weeks: 2));
    }

    [Fact]
    public async Task an_unchanged_group_with_a_last_day_continues_from_a_later_day()
    {
        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13 til {Day(1)}");

        await _desk.Paste($"{Headings}Tur;tirsdag 11-13");
        _desk.Editor.Shows("Noen grupper har en siste dag.");
        await _desk.Editor.Press("Les på nytt", ("gjelder-fra", Day(14)));
        await _desk.Save();

        var walks = (await _desk.Agenda(weeks: 3)).Where(it => it.EndsWith("Tur", StringComparison.Ordinal));
        Assert.Equal(["1 11 Tur", "15 11 Tur"], walks);
    }

    [Theory]
    [InlineData("Tur;tirsdag 11-13\nTur;torsdag 11-13;Hemmeligveien 7"), InlineData("Tur;tirsdag 11-13\nTur;;;50")]
    public async Task a_second_group_with_a_stored_name_starts_unticked(string rows)
    {
        await _desk.Paste(Headings + rows);

        Assert.False(Assert.Single(_desk.Ticks("Dette blir en til")).IsChecked);
    }

    [Fact]
    public async Task the_price_of_one_weekday_starts_unticked()
    {
        await _desk.PasteAndSave($"{Headings}Tur;tirsdag og torsdag 11-13");

        await _desk.Paste($"{Headings}Tur;tirsdag 11-13\nTur;torsdag 11-13;;50");

        Assert.False(Assert.Single(_desk.Ticks("50 kr")).IsChecked);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_new_weekday_names_the_note_that_stays_behind_and_not_the_cancellation_that_moves(
        bool isFromList
    )
    {
        var path = await _desk.GroupPath("Tur");
        await gateway.Operator.Put($"{path}/dates/{Day(8)}", new { times = Array.Empty<object>() }).IsStatus(200);
        await gateway.Operator.Put($"{path}/dates/{Day(15)}", new { note = "Ta med niste" }).IsStatus(200);

        if (isFromList)
        {
            await _desk.Paste($"{Headings}Tur;torsdag 11-13");
        }
        else
        {
            await _desk.Editor.Open($"/desk/{_desk.Centre}/tilbud/{path.Split('/')[^1]}");
            await _desk.Editor.Press("Lagre", ("dag-0", "torsdag"));
        }

        Assert.Matches($@"nye dagene: {Monday.AddDays(15).Day}\.[^:]+: «Ta med niste»", _desk.Editor.Text);
    }

    [Fact]
    public async Task a_new_hour_on_the_same_weekday_leaves_no_cancellation_behind()
    {
        var path = await _desk.GroupPath("Tur");
        await gateway.Operator.Put($"{path}/dates/{Day(8)}", new { times = Array.Empty<object>() }).IsStatus(200);

        await _desk.Paste($"{Headings}Tur;tirsdag 12-14");

        _desk.Editor.ShowsNo("blir ikke flyttet");
    }

    [Fact]
    public async Task a_missing_group_stays_until_staff_end_it()
    {
        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13");
        Assert.Equal(["1 11 Tur", "2 15 Middag"], await _desk.Agenda());

        await _desk.Paste($"{Headings}Tur;tirsdag 11-13");
        _desk.Ticks("Middag")[0].IsChecked = true;
        await _desk.Save();

        Assert.Equal(["1 11 Tur"], await _desk.Agenda());
    }

    [Fact]
    public async Task an_ended_group_meets_until_the_chosen_day_and_a_later_list_can_continue_it()
    {
        await _desk.Paste($"{Headings}Tur;torsdag 12-14");
        _desk.Ticks("Middag")[0].IsChecked = true;
        await _desk.Save(("gjelder-fra", Day(7)));
        Assert.Equal(["1 11 Tur", "2 15 Middag", "10 12 Tur"], await _desk.Agenda(weeks: 2));

        await _desk.Paste($"{Headings}Middag;onsdag 15-17");
        await _desk.Editor.Press("Les på nytt", ("gjelder-fra", Day(14)));
        _desk.Ticks("Middag")[0].IsChecked = true;
        await _desk.Save();

        Assert.Equal(["16 15 Middag", "17 12 Tur"], await _desk.Agenda(firstWeek: 2));
    }

    [Theory]
    [InlineData(null, new[] { "2 15 Middag", "9 15 Middag", "16 15 Middag" })]
    [InlineData(9, new[] { "2 15 Middag", "9 15 Middag" })]
    public async Task ending_a_group_again_from_a_later_day_extends_it_up_to_its_own_last_day(
        int? lastDay,
        string[] dinners
    )
    {
        var until = lastDay is { } last ? $" til {Day(last)}" : "";
        await _desk.PasteAndSave($"{Headings}Middag;onsdag 15-17{until}");

        foreach (var day in new[] { 7, 14, 21 })
        {
            await _desk.Paste($"{Headings}Tur;torsdag 12-14");
            if (day > 7)
            {
                await _desk.Editor.Press("Les på nytt", ("gjelder-fra", Day(day)));
            }

            _desk.Ticks("Middag")[0].IsChecked = true;
            await _desk.Save(("gjelder-fra", Day(day)));
        }

        var agenda = await _desk.Agenda(weeks: 4);
        Assert.Equal(dinners, agenda.Where(it => it.EndsWith("Middag", StringComparison.Ordinal)));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task a_later_last_day_in_its_row_extends_a_group(bool wasEndedByTick)
    {
        if (wasEndedByTick)
        {
            await _desk.Paste($"{Headings}Middag;fredag 15-17");
            _desk.Ticks("Tur")[0].IsChecked = true;
            await _desk.Save(("gjelder-fra", Day(7)));
        }
        else
        {
            await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13 til {Day(1)}");
        }

        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13 til {Day(8)}");

        var walks = (await _desk.Agenda(weeks: 3)).Where(it => it.EndsWith("Tur", StringComparison.Ordinal));
        Assert.Equal(["1 11 Tur", "8 11 Tur"], walks);
    }

    [Fact]
    public async Task an_ended_group_that_begins_after_the_chosen_day_leaves_the_site()
    {
        await _desk.PasteAndSave($"{Headings}Kor;fredag 18-20 fra {Day(14)}");

        await _desk.Paste($"{Headings}Tur;torsdag 12-14\nMiddag;onsdag 15-17");
        _desk.Ticks("Kor")[0].IsChecked = true;
        await _desk.Save(("gjelder-fra", Day(7)));

        Assert.Equal(2, (await gateway.Public.Get($"/v1/offerings?centre={_desk.Centre}")).Items.Count());
    }

    [Fact]
    public async Task an_emptied_day_ends_no_group()
    {
        await _desk.Paste($"{Headings}Tur;torsdag 12-14");
        _desk.Ticks("Tur")[0].IsChecked = false;
        _desk.Ticks("Middag")[0].IsChecked = true;

        await _desk.Submit(("gjelder-fra", ""));

        _desk.Editor.Shows("Velg datoen");
        Assert.Equal(["1 11 Tur", "2 15 Middag"], await _desk.Agenda());
    }

    [Fact]
    public async Task an_outdated_list_does_not_bring_back_a_group_that_staff_have_ended()
    {
        await gateway.Operator.Post($"{await _desk.GroupPath("Middag")}/end", null, IfMatch.Any).IsStatus(200);

        await _desk.PasteAndSave($"{Headings}Tur;tirsdag 11-13\nMiddag;onsdag 15-17;;40");

        Assert.Equal(["1 11 Tur"], await _desk.Agenda());
    }

    [Fact]
    public async Task a_list_without_times_changes_only_the_price()
    {
        await _desk.PasteAndSave("Navn;Pris\nMiddag;gratis\nTur;20");

        Assert.Equal(["1 11 Tur", "2 15 Middag"], await _desk.Agenda());
        Assert.Equal("20 kr", (await _desk.Group("Tur")).Text("price"));
        Assert.DoesNotContain("40 kr", (await _desk.Group("Middag")).Json.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_edit_by_staff_an_audience_and_a_withheld_address_do_not_follow_a_new_time()
    {
        OfferingId id = new((await _desk.Group("Middag")).Text("id"));
        var dinner = gateway.Services.GetRequiredService<IGrainFactory>().Offering(id);
        var facts = (await dinner.Get(Caller.System, default)).Value!.Facts;
        var edited = facts with { Price = "60 kr", Place = facts.Place with { Address = null } };
        await dinner
            .Edit(new(Caller.System, gateway.UniqueName("edit"), ""), edited, OfferingEditOptions.None, default)
            .Succeeds();

        await _desk.PasteAndSave("Navn;Når;Sted;Pris;For hvem\nMiddag;onsdag 16-18;Loftet, Prøvegata 1;40;unge");

        var group = await _desk.Group("Middag");
        Assert.Contains("2 16 Middag", await _desk.Agenda());
        Assert.Equal("60 kr", group.Text("price"));
        Assert.Empty(group.Json.GetProperty("forWhom").EnumerateArray());
        Assert.DoesNotContain("gata 1", group.Json.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task each_unknown_place_is_asked_about_once_and_remembered()
    {
        await _desk.Paste(
            $"{Headings}Yoga;fredag 10-11;Storstua\nSang;mandag 13-14;storstua\nBowling;{Day(2)} 17-19;Kjeglehallen;80"
        );
        Assert.Equal(2, _desk.Editor.Page.QuerySelectorAll(".place").Length);
        _desk.Answer("Storstua");
        await _desk.Submit();
        _desk.Editor.Shows("Er «Kjeglehallen» i huset?");
        Assert.Equal(2, (await _desk.Agenda()).Length);

        _desk.Answer("Kjeglehallen", "Banevegen 3");
        await _desk.Save();
        await _desk.PasteAndSave($"{Headings}Quiz;fredag 12-14;Storstua\nKast;lørdag 12-14;Kjeglehallen");

        Assert.Equal(Address, (await _desk.Group("Sang")).Text("address"));
        Assert.Equal(Address, (await _desk.Group("Quiz")).Text("address"));
        Assert.StartsWith("Banevegen 3", (await _desk.Group("Kast")).Text("address"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_dated_row_becomes_one_walk_in_activity_and_another_date_is_a_question()
    {
        await _desk.PasteAndSave($"{Headings}Bowling;{Day(3)} 17-19");
        await _desk.PasteAndSave($"{Headings}Bowling;{Day(3)} 18-20");
        var activity = Assert.Single((await gateway.Public.Get($"/v1/activities?centre={_desk.Centre}")).Items);
        Assert.Equal("walk-in", activity.GetProperty("access").GetString());

        await _desk.Paste($"{Headings}Bowling;{Day(4)} 18-20");
        _desk.Editor.Shows("Skal raden endre det, eller er dette noe nytt?");
        await _desk.Editor.Press("Les på nytt", ("gjelder-2", activity.GetProperty("id").GetString()));
        await _desk.Save();

        Assert.Equal(["1 11 Tur", "2 15 Middag", "4 18 Bowling"], await _desk.Agenda());
    }

    [Fact]
    public async Task a_row_moves_one_day_of_a_course_with_sign_ups_only_when_ticked()
    {
        int[] days = [3, 10, 17];
        var programme = days.Select(it => new
        {
            starts = $"{Day(it)}T18:00",
            ends = $"{Day(it)}T20:00",
            title = "Samling",
        });
        var course = await _desk.OpenActivity(
            ExampleItems.Activity(
                _desk.Centre,
                $"{Day(3)}T18:00",
                $"{Day(17)}T20:00",
                seats: 10,
                place: Address,
                programme: programme
            )
        );
        var registration = await _desk.SignUp(course);
        var notices = await _desk.CountNotices(registration);

        await _desk.Paste($"{Headings}Kurs;torsdag 17-19");
        _desk.Editor.Shows("ikke kan flytte eller avlyse");
        await _desk.Paste($"{Headings}Kurs;{Day(10)} 17-19");
        _desk.Editor.Shows("Én påmeldt må få beskjed");
        Assert.False(_desk.Ticks("Kurs")[0].IsChecked);
        _desk.Ticks("Kurs")[0].IsChecked = true;
        await _desk.Save();

        var meetings = (await _desk.Agenda(weeks: 3)).Where(it => it.EndsWith("Kurs", StringComparison.Ordinal));
        Assert.Equal(["3 18 Kurs", "10 17 Kurs", "17 18 Kurs"], meetings);
        Assert.Equal(notices + 1, await _desk.CountNotices(registration));
    }

    [Theory]
    [InlineData("Tur;tirsdag 12-14\nMiddag;onsdag 15-17;;40")]
    [InlineData("Middag;onsdag 15-17;;40")]
    public async Task moving_or_ending_a_group_with_seats_says_that_participants_are_notified(string rows)
    {
        var walk = (await _desk.Group("Tur")).Text("id");
        var date = await _desk.OpenActivity(
            ExampleItems.Activity(
                _desk.Centre,
                $"{Day(1)}T11:00",
                $"{Day(1)}T13:00",
                "Fjellvandring",
                kind: "gathering",
                seats: 10,
                place: Address,
                offering: walk
            )
        );
        await _desk.SignUp(date);

        await _desk.Paste($"{Headings}{rows}");

        _desk.Editor.Shows("Disse får beskjed");
        _desk.Editor.ShowsNo("Ingen får e-post");
    }

    [Fact]
    public async Task a_higher_price_says_that_participants_are_notified()
    {
        var course = await _desk.OpenActivity(
            ExampleItems.Activity(_desk.Centre, $"{Day(3)}T18:00", $"{Day(3)}T20:00", seats: 10, place: Address)
        );
        await _desk.SignUp(course);

        await _desk.Paste($"{Headings}Kurs;{Day(3)} 18-20;;200");

        _desk.Editor.Shows("Én påmeldt må få beskjed");
        _desk.Editor.ShowsNo("De får ikke beskjed");
    }

    [Fact]
    public async Task a_colleagues_change_shows_the_preview_again_with_its_ticks()
    {
        await _desk.Paste($"{Headings}Tur;torsdag 12-14\nMiddag;onsdag 15-17;;50");
        _desk.Ticks("Tur")[0].IsChecked = false;
        await gateway
            .Operator.Patch(await _desk.GroupPath("Middag"), new { price = "45 kr" }, IfMatch.Any)
            .IsStatus(200);

        await _desk.Submit();

        _desk.Editor.Shows("ikke lagret noe ennå");
        Assert.False(_desk.Ticks("Tur")[0].IsChecked);
        Assert.Equal("45 kr", (await _desk.Group("Middag")).Text("price"));
    }

    [Fact]
    public async Task new_rows_can_be_saved_as_drafts()
    {
        await _desk.Paste($"{Headings}Kor;mandag 18-20\nBowling;{Day(3)} 17-19");

        await _desk.Editor.Press("Lagre, med de nye som utkast");

        _desk.Editor.Shows("De nye er lagret som utkast.");
        Assert.Equal(["1 11 Tur", "2 15 Middag"], await _desk.Agenda());
    }
}
