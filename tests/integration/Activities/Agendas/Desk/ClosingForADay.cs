using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Desk;

[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class ClosingForADay(FailingCommands gateway) : IAsyncLifetime
{
    private const string Close = "Steng";
    private const string CloseAndNotify = "Steng og gi beskjed";
    private const string Reopen = "Åpne likevel";

    private StagedDay _day = null!;

    private Visitor Staff => _day.Staff;

    private string CallsHeading => Staff.Page.QuerySelector("#ring h2")!.TextContent;

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task only_rows_in_the_house_are_preselected_and_an_unanswered_row_does_not_stop_the_closing()
    {
        var group = await _day.AddGroup("Kafé", 12);
        var course = await _day.AddActivity("Kurs", 18, [0, 7]);
        var online = await _day.AddActivity("Nettmøte", 14, isOnline: true);
        await _day.AddActivity("Gjestekveld", 19, owner: await gateway.CreateCentre(), partner: _day.Centre);
        await _day.FollowFromFirstPage("Steng i dag");
        Assert.Equal([$"valg-{group}", $"valg-{course}"], Preselected());
        Assert.Equal(3, Staff.Page.QuerySelectorAll("[value=avlys]").Length);
        Staff.Shows("Gjestekveld");

        await Staff.Press(Close, ($"valg-{course}", null));

        Assert.Equal(
            ("cancelled", "ring-first", "on"),
            (await _day.StateOf(group), await _day.StateOf(course), await _day.StateOf(online))
        );
    }

    [Fact]
    public async Task an_overtaken_form_changes_nothing_and_is_shown_again_with_the_colleagues_choice()
    {
        var film = await _day.AddActivity("Kino", 18);
        await _day.FollowFromFirstPage("Steng i dag");
        var older = Staff.Page;
        await Staff.Press(Close, ($"valg-{film}", "likevel"));
        Staff.Page = older;

        await Staff.Press(Close, ("grunn", "Vannlekkasje"));

        Staff.Shows("Noen har endret dette");
        Staff.Shows("Dere har valgt at det går likevel.");
        Assert.Equal("Vannlekkasje", Staff.Page.QuerySelector("[name=grunn]")!.TextContent.Trim());
        Assert.Equal("on", await _day.StateOf(film));
        Assert.Equal("likevel", Staff.Page.QuerySelector("[type=radio][checked]")!.GetAttribute("value"));
        await Staff.Press(Close, ($"valg-{film}", "avlys"));
        Assert.Equal("cancelled", await _day.StateOf(film));
    }

    [Fact]
    public async Task a_closing_that_is_sent_again_after_a_reopening_is_asked_again()
    {
        await _day.FollowFromFirstPage("Steng i dag");
        var older = Staff.Page;
        await Staff.Press(Close);
        await Staff.Follow(Reopen);
        await Staff.Press(Reopen);
        Staff.Page = older;

        await Staff.Press(Close);

        Staff.Shows("Noen har endret dette");
        await Staff.Press(Close);
        Staff.Shows("Stengt i dag");
    }

    [Fact]
    public async Task a_reopening_ends_the_choice_to_go_ahead()
    {
        var group = await _day.AddGroup("Kafé", 12);
        var film = await _day.AddActivity("Kino", 18);
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press(Close, ($"valg-{group}", "likevel"), ($"valg-{film}", "likevel"));
        await Staff.Follow(Reopen);
        await Staff.Press(Reopen);

        await Staff.Follow("Steng i dag");

        Assert.Equal(2, Staff.Page.QuerySelectorAll("[value=avlys][checked]").Length);
    }

    [Fact]
    public async Task cancelling_one_time_of_a_group_leaves_its_other_time_and_can_be_undone()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await _day.AddTimeToGroup(group, 12, 18);
        await Staff.Open(_day.Home);
        await Staff.Open(Staff.Page.QuerySelector("a[href$='~1800']")!.GetAttribute("href")!);

        await Staff.Press("Avlys");

        Assert.Equal(["on", "cancelled"], await _day.StatesOf(group));
        await UndoCancellation();
        Assert.Equal(["on", "on"], await _day.StatesOf(group));
    }

    [Fact]
    public async Task a_closing_writes_nothing_to_a_group_in_the_house_and_keeps_the_other_days_of_a_course()
    {
        var group = await _day.AddGroup("Kafé", 12);
        var course = await _day.AddActivity("Kurs", 18, [0, 7, 14]);
        await _day.FollowFromFirstPage("Steng i dag");

        await Staff.Press(Close);

        var stored = await gateway.Public.Get($"/v1/offerings/{group}");
        Assert.Empty(stored.Json.GetProperty("exceptions").EnumerateArray());
        Assert.Equal(
            ("cancelled", "cancelled", "on"),
            (await _day.StateOf(group), await _day.StateOf(course), await _day.StateOf(course, 7))
        );
    }

    [Fact]
    public async Task a_closing_of_several_days_preselects_no_activity_and_cancels_each_of_its_days()
    {
        var online = await _day.AddGroup("Nettgruppe", 12, isOnline: true);
        var course = await _day.AddActivity("Kurs", 18, [0, 7, 14]);
        await Staff.Open($"{_day.Home}/apningstider");
        await Staff.Press("Stengt", ("dag-fra", $"{_day.Today:O}"), ("dag-til", $"{_day.Today.AddDays(8):O}"));
        Assert.Empty(Preselected());

        await Staff.Press(Close, ($"valg-{online}", "avlys"), ($"valg-{course}", "avlys"));

        foreach (var id in new[] { online, course })
        {
            Assert.Equal(("cancelled", "on"), (await _day.StateOf(id, 7), await _day.StateOf(id, 14)));
        }

        await _day.FollowFromFirstPage(Reopen);
        Assert.Empty(Preselected());
        await Staff.Press(Reopen, ($"valg-{online}", "avlys"));
        Staff.Shows("Velg for hver avlysning");
        await Staff.Press(Reopen, ($"valg-{course}", "avlys"));
        Staff.Shows("Åpent 10–15");
        await _day.SetClockTo(8, daysLater: 1);
        Staff.Shows("Stengt i dag");
    }

    [Fact]
    public async Task an_activity_with_ticks_is_not_offered_and_its_participants_are_not_asked_to_ring()
    {
        var course = await _day.AddActivity("Kurs", 12, [0, 7]);
        await _day.AddParticipant(course, "Per Prøve", "400 00 010");
        await _day.SetClockTo(13);
        await _day.OpenList(course);
        await Staff.Press("Kryss av");
        await _day.FollowFromFirstPage("Steng i dag");
        Assert.Null(Staff.Page.QuerySelector("[type=radio]"));

        await Staff.Press(Close);

        Assert.Equal("on", await _day.StateOf(course));
        Staff.Shows("1 kom");
        Staff.ShowsNo("Per Prøve");
    }

    [Fact]
    public async Task somebody_who_came_to_the_first_of_two_evenings_is_called_about_the_second()
    {
        var course = await _day.AddActivity("Kurs", 12, [0, 7]);
        await _day.AddParticipant(course, "Per Prøve", "400 00 010");
        await _day.SetClockTo(13);
        await _day.OpenList(course);
        await Staff.Press("Kryss av");
        await _day.SetClockTo(11, daysLater: 7);
        await _day.FollowFromFirstPage("Steng i dag");

        await Staff.Press(CloseAndNotify);

        await Staff.Open(_day.Home);
        Staff.Shows("Avlyst");
        Staff.ShowsNo("1 kom");
        await Staff.Follow("Åpne listen");
        Assert.Single(Staff.Page.QuerySelectorAll(".to-tell li"));
    }

    [Fact]
    public async Task hours_that_the_site_no_longer_shows_are_not_promised_for_a_reopening()
    {
        var outdated = new { @checked = $"{_day.Today.AddDays(-60):O}" };
        await gateway.Operator.Patch($"/v1/centres/{_day.Centre}/hours", outdated, IfMatch.Any).IsStatus(200);
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press(Close);

        await Staff.Follow(Reopen);

        Staff.Shows("Nettsiden sier «Ring før du kommer»");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_closing_in_the_afternoon_leaves_a_group_that_has_met_to_be_counted(bool usesHoursForm)
    {
        var group = await _day.AddGroup("Kafé", 10);
        await _day.SetClockTo(13);

        await Staff.Open($"{_day.Home}/{(usesHoursForm ? "apningstider" : "i-dag/steng")}");
        var date = $"{_day.Today:O}";
        await (usesHoursForm ? Staff.Press("Stengt", ("dag-fra", date), ("dag-til", date)) : Staff.Press(Close));

        await Staff.Open(_day.Home);
        Staff.Shows("Stengt i dag");
        Assert.Equal("on", await _day.StateOf(group));
        await _day.SetClockTo(8, daysLater: 1);
        Staff.Shows("Mangler tall");
    }

    [Fact]
    public async Task a_cancelled_evening_is_named_also_among_other_changes()
    {
        var course = await _day.AddActivity("Kurs", 18, [0, 7, 14]);
        await _day.AddParticipant(course, "Per Prøve", "400 00 010");
        await gateway.Operator.Patch($"/v1/activities/{course}", new { place = "Loftet" }, IfMatch.Any).IsStatus(200);

        await CancelToday();

        Assert.StartsWith("Si at dette er endret", CallsHeading, StringComparison.Ordinal);
        Assert.Contains(Staff.Page.QuerySelectorAll("#ring p > b"), it => it.TextContent == "Utgår:");
        Staff.Shows(FormattableString.Invariant($"). Utgår: {_day.Today:d.M.yyyy}. Neste gang"));
    }

    [Fact]
    public async Task a_cancelled_last_evening_leaves_no_past_time_in_the_mail_and_no_reason_on_the_next_day()
    {
        var mailbox = gateway.Mailbox("liv");
        await _day.AddParticipant(await _day.AddActivity("Kurs", 18, [-7, 0]), "Liv Prøve", mailbox);
        var link = await gateway.WaitForMailedLink(mailbox);

        await CancelToday();

        var mail = await gateway.WaitForMail(mailbox, 2);
        Assert.Contains("Dette gjelder nå:\nDet er ingen flere ganger.", mail.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Tid:", mail.Text, StringComparison.Ordinal);
        Assert.Contains("denne gangen", await gateway.ReadPageBehind(link), StringComparison.Ordinal);
        await _day.SetClockTo(8, daysLater: 1);
        Assert.DoesNotContain("denne gangen", await gateway.ReadPageBehind(link), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_page_from_yesterday_closes_nothing()
    {
        await _day.FollowFromFirstPage("Steng i dag");
        var yesterdays = Staff.Page;
        await _day.SetClockTo(8, daysLater: 1);
        Staff.Page = yesterdays;

        await Staff.Press(Close);

        Staff.Shows("ingenting er endret");
        await Staff.Open(_day.Home);
        Staff.Shows("Åpent 10–15");
    }

    [Fact]
    public async Task the_address_of_a_programs_shorter_hours_asks_only_about_what_they_affect()
    {
        await _day.AddGroup("Frokost", 10);
        var late = await _day.AddGroup("Kafé", 13);
        var date = $"{_day.Today:O}";
        var hours = await gateway.Operator.Get($"/v1/centres/{_day.Centre}/hours");
        var shorter = new { date, times = new[] { new { starts = "10:00", ends = "12:00" } } };
        var changed = new
        {
            visits = "walk-in",
            times = hours.Json.GetProperty("times"),
            exceptions = new[] { shorter },
        };
        await gateway.Operator.Put($"/v1/centres/{_day.Centre}/hours", changed, IfMatch.Any).IsStatus(200);
        Assert.Equal("ring-first", await _day.StateOf(late));

        await Staff.Open($"{_day.Home}/apningstider/stengt/{date}/{date}");
        Staff.ShowsNo("Frokost");
        await Staff.Press("Lagre", ($"valg-{late}", "avlys"));

        Assert.Equal("cancelled", await _day.StateOf(late));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_restored_evening_has_its_own_words_unless_earlier_texts_were_erased(bool erases)
    {
        var course = await _day.AddActivity("Kurs", 18, [0, 7, 14]);
        await _day.FollowFromFirstPage("Avlys i dag");
        await Staff.Press("Avlys");
        if (erases)
        {
            await gateway
                .Operator.Patch($"/v1/activities/{course}", new { summary = "Ny tekst" }, IfMatch.Any)
                .IsStatus(200);
            await gateway
                .Operator.Post($"/v1/activities/{course}/redactions", new { reason = "Et navn" })
                .IsStatus(200);
        }

        await _day.FollowFromFirstPage("Angre");
        Assert.Equal(erases, Staff.Text.Contains("uten program", StringComparison.Ordinal));
        await Staff.Press("Angre avlysningen");

        var stored = await gateway.Public.Get($"/v1/activities/{course}");
        var titles = stored
            .Json.GetProperty("programme")
            .EnumerateArray()
            .Select(it => it.GetProperty("title").GetString());
        Assert.Equal([erases ? "Kurs" : "Tema10", "Tema17", "Tema24"], titles);
    }

    [Fact]
    public async Task the_calls_about_a_restored_evening_say_that_it_goes_ahead()
    {
        var course = await _day.AddActivity("Kurs", 18, [0, 7, 14]);
        await _day.AddParticipant(course, "Per Prøve", "400 00 010");
        await CancelToday();
        await Staff.Press("Har fått beskjed");

        await UndoCancellation();

        Assert.Equal("Si at det blir noe av likevel", CallsHeading);
        Staff.Shows($"«Det blir noe av likevel {_day.Today.Day}. ");
        var link = Staff.Page.QuerySelector("#ring a[href^='sms:']")!.GetAttribute("href")!;
        Assert.Contains("body=Blir noe av likevel: avtale", Uri.UnescapeDataString(link), StringComparison.Ordinal);

        await CancelToday();
        Assert.Equal("Si at det utgår i dag", CallsHeading);
    }

    [Theory, InlineData(0, false), InlineData(1, true)]
    public async Task an_undone_cancellation_needs_no_call_unless_it_stood_overnight(int daysAhead, bool needsCall)
    {
        var activity = await _day.AddActivity("Kino", 18, [daysAhead]);
        await _day.AddParticipant(activity, "Per Prøve", "400 00 010");
        await gateway
            .Operator.Post($"/v1/activities/{activity}/shape", new { to = "cancelled", reason = "Regn" }, IfMatch.Any)
            .IsStatus(200);
        await _day.SetClockTo(9, daysAhead);

        await UndoCancellation();

        Assert.Equal(needsCall ? "Si at det blir noe av likevel" : "Disse trenger ingen ny beskjed", CallsHeading);
        Staff.Shows("Per Prøve");
        await Staff.Open(_day.Home);
        Assert.Equal(needsCall, Staff.Text.Contains("Ring og si fra", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_place_that_changed_during_the_cancellation_needs_a_call_that_names_it()
    {
        var activity = await _day.AddActivity("Kino", 18);
        await _day.AddParticipant(activity, "Per Prøve", "400 00 010");
        await CancelToday();
        await gateway.Operator.Patch($"/v1/activities/{activity}", new { place = "Loftet" }, IfMatch.Any).IsStatus(200);

        await UndoCancellation();

        Assert.Equal("Si at det blir noe av likevel", CallsHeading);
        Assert.Contains("Loftet", Staff.Page.QuerySelector("#ring .news")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task somebody_who_was_told_of_the_first_cancellation_is_called_after_a_second_is_undone()
    {
        await _day.AddParticipant(await _day.AddActivity("Kino", 18), "Per Prøve", "400 00 010");
        await CancelToday();
        await Staff.Press("Har fått beskjed");
        await UndoCancellation();
        await CancelToday();

        await UndoCancellation();

        Assert.Equal("Si at det blir noe av likevel", CallsHeading);
    }

    [Theory, InlineData(0, 7), InlineData(-7, 0)]
    public async Task the_agenda_and_the_sites_lists_show_a_cancelled_evening_as_cancelled(int firstDay, int lastDay)
    {
        var course = await _day.AddActivity("Kurs", 18, [firstDay, lastDay]);
        await _day.FollowFromFirstPage("Avlys i dag");

        await Staff.Press("Avlys");

        Assert.Equal(["cancelled"], await _day.StatesOf(course));
        foreach (var path in new[] { "/sentre/", "/tilbud?senter=", "/aktiviteter?senter=" })
        {
            using var visitor = await gateway.Visit($"{path}{_day.Centre}");
            var evening = Assert.Single(visitor.Page.QuerySelectorAll(".days li.off"));
            Assert.Contains("Avlyst", evening.TextContent, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task reopening_says_that_an_activity_cannot_return_after_its_start()
    {
        await _day.AddActivity("Kino", 12);
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press(Close);
        await _day.SetClockTo(13);

        await Staff.Follow(Reopen);

        Staff.Shows("kan ikke hentes tilbake");
        Assert.Null(Staff.Page.QuerySelector("[name^=valg-]"));
    }

    [Fact]
    public async Task a_co_organiser_cannot_cancel_a_day_with_this_command()
    {
        var partner = await gateway.CreateCentre();
        var id = await _day.AddActivity("Felleskveld", 18, partner: partner);
        var activity = gateway.Services.GetRequiredService<IGrainFactory>().Activity(new ActivityId(id));

        var refusal = await activity.CancelOrRestoreDays(
            new(TestCaller.Editor(new(partner)), "cancel", ""),
            new([_day.Today], IsCancelled: true, "Stengt"),
            default
        );

        Assert.Equal(RefusalKind.Forbidden, refusal?.Kind);
    }

    [Fact]
    public async Task a_text_message_has_only_the_subject_of_the_email_the_next_time_and_a_first_name()
    {
        var course = await _day.AddActivity("Mestringskurs", 18, [0, 7, 14]);
        var mailbox = gateway.Mailbox("liv");
        await _day.AddParticipant(course, "Liv Prøve", mailbox);
        await _day.AddParticipant(course, "Per Prøve", "400 00 010");
        await _day.AddParticipant(course, "Ida Prøve", "62 00 00 00");
        await gateway.WaitForMail(mailbox);
        await _day.FollowFromFirstPage("Steng i dag");
        Staff.Shows("1 får e-post. 2 må få beskjed");

        await Staff.Press(CloseAndNotify, ("grunn", "Vannlekkasje"));

        Assert.Equal("Si at det utgår i dag", CallsHeading);
        Staff.Page.QuerySelector(".sharing")!.Remove();
        Assert.Equal(2, Staff.Text.Split("Vannlekkasje").Length);
        var mail = await gateway.WaitForMail(mailbox, 2);
        var link = Assert.Single(Staff.Page.QuerySelectorAll("#ring a[href^='sms:']")).GetAttribute("href")!;
        var next = FormattableString.Invariant($"{_day.Today.AddDays(7):d.M.yyyy}");
        var parts = Uri.UnescapeDataString(link).Split(" Hilsen ");
        Assert.Equal($"sms:+4740000010?&body={mail.Subject}. Neste gang: {next} kl. 18.00–20.00.", parts[0]);
        Assert.Matches(@"^Kari-\d+$", parts[1]);
    }

    [Fact]
    public async Task undoing_the_latest_tick_lists_the_person_again_with_the_change_and_the_message()
    {
        var course = await _day.AddActivity("Kurs", 18, [0, 7, 14]);
        await _day.AddParticipant(course, "Per Prøve", "400 00 010");
        await Staff.Press("Send til alle", ("beskjed", "Ta med permen."), ("lesere", "Current"));
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press(CloseAndNotify);
        Staff.Shows("Ring meg, så får du hele beskjeden.");
        var before = Staff.Page.QuerySelector("#ring")!.TextContent;
        await Staff.Press("Har fått beskjed");
        Assert.Equal($"#{Staff.Page.QuerySelector(".told")!.Id}", Staff.Fragment);

        await Staff.Press("Angre");

        Assert.Equal(before, Staff.Page.QuerySelector("#ring")!.TextContent);
        await Staff.Open(_day.Home);
        Staff.Shows("Ring og si fra");
    }

    private async Task CancelToday()
    {
        await _day.FollowFromFirstPage("Avlys i dag");
        await Staff.Press("Avlys og gi beskjed");
    }

    private async Task UndoCancellation()
    {
        await _day.FollowFromFirstPage("Angre");
        await Staff.Press("Angre avlysningen");
    }

    private IEnumerable<string?> Preselected() =>
        Staff.Page.QuerySelectorAll("[type=radio][checked]").Select(it => it.GetAttribute("name"));
}
