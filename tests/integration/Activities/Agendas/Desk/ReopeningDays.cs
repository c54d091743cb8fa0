using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Agendas.Desk;

[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class ReopeningDays(FailingCommands gateway) : IAsyncLifetime
{
    private StagedDay _day = null!;

    private Visitor Staff => _day.Staff;

    private string Hours => $"/v1/centres/{_day.Centre}/hours";

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task opening_after_all_gives_back_the_special_hours_of_the_day()
    {
        var evening = new { date = DateOf(0), times = new[] { new { starts = "12:00", ends = "20:00" } } };
        await gateway.Operator.Post($"{Hours}/close", evening).IsStatus(200);
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press("Steng");

        await Staff.Follow("Åpne likevel");
        Staff.Shows("Åpent 12–20");
        await Staff.Press("Åpne likevel");

        Staff.Shows("Åpent 12–20");
    }

    /// <summary>The closing takes the last evening, two evenings, and the whole course.</summary>
    [Theory, InlineData(new[] { 3, 10 }, 10), InlineData(new[] { 1, 3, 10 }, 3), InlineData(new[] { 3, 10 }, 3)]
    public async Task removing_a_closing_brings_evenings_back_with_one_message_and_no_changed_time(
        int[] days,
        int first
    )
    {
        var course = await _day.AddActivity("Kurs", 18, days);
        var mailbox = gateway.Mailbox("liv");
        await _day.AddParticipant(course, "Liv Prøve", mailbox);
        var link = await gateway.WaitForMailedLink(mailbox);
        await CloseAndCancel(course, first, last: 10);
        await gateway.FinishClosingsOf(_day.Centre);
        await gateway.WaitForMail(mailbox, 2);
        await Staff.Open($"{_day.Home}/apningstider");
        await Staff.Press("Ta bort");

        await Staff.Press("Åpne likevel", ($"valg-{course}", "likevel"));

        Assert.Equal(("on", "on"), (await _day.StateOf(course, first), await _day.StateOf(course, 10)));
        var mail = await gateway.WaitForMail(mailbox, 3);
        Assert.StartsWith("Blir noe av likevel", mail.Subject, StringComparison.Ordinal);
        var ownPage = await gateway.ReadPageBehind(link);
        Assert.Contains("Endret etter påmeldingen: om det blir noe av.", ownPage, StringComparison.Ordinal);
        var news = await gateway.Public.Get($"/v1/feeds/centres/{_day.Centre}");
        var announcement = Assert.Single(news.Items).ToString();
        Assert.DoesNotContain("Tiden er endret", announcement, StringComparison.Ordinal);
        Assert.Contains("Det blir noe av likevel.", announcement, StringComparison.Ordinal);
    }

    [Fact]
    public async Task removing_one_of_two_closings_brings_back_only_what_is_on_an_open_day()
    {
        var course = await _day.AddActivity("Kurs", 18, [5, 7, 14]);
        var group = await _day.AddGroup("Kafé", 12);
        var online = await _day.AddGroup("Nettgruppe", 12, isOnline: true);
        await CloseAndCancel(online, first: 7, last: 8);
        await CloseAndCancel(course, first: 5, last: 7);
        await Staff.Open($"{_day.Home}/apningstider");
        await Staff.Press("Ta bort");
        Staff.Shows("en annen stenging gjelder fortsatt");
        Staff.ShowsNo("Kafé");
        Assert.Null(Staff.Page.QuerySelector($"[name='valg-{online}']"));

        await Staff.Press("Åpne likevel", ($"valg-{course}", "likevel"));

        Assert.Equal("on", await _day.StateOf(course, 5));
        await Assert.AllAsync([course, group, online], async id =>
            Assert.Equal("cancelled", await _day.StateOf(id, 7))
        );
    }

    [Fact]
    public async Task a_wholly_cancelled_course_does_not_return_while_one_of_its_days_stays_closed()
    {
        var course = await _day.AddActivity("Kurs", 18, [5, 7]);
        await CloseAndCancel(course, first: 5, last: 7);
        await gateway.Operator.Post($"{Hours}/close", new { date = DateOf(7), until = DateOf(8) }).IsStatus(200);
        await Staff.Open($"{_day.Home}/apningstider");

        await Staff.Press("Ta bort");

        Assert.Null(Staff.Page.QuerySelector($"[name='valg-{course}']"));
        Assert.Equal("cancelled", await _day.StateOf(course, 7));
    }

    [Fact]
    public async Task an_outdated_page_does_not_remove_a_newer_closing_of_the_same_day()
    {
        var group = await _day.AddGroup("Kafé", 12);
        await gateway.Operator.Post($"{Hours}/close", new { date = DateOf(7), reason = "Møte" }).IsStatus(200);
        await Staff.Open($"{_day.Home}/apningstider");
        await gateway.Operator.Post($"{Hours}/close", ExampleItems.ClosedDay(DateOf(7), "Gasslekkasje")).IsStatus(200);

        await Staff.Press("Ta bort");

        Staff.Shows("Noen har endret dette");
        Staff.Shows("Gasslekkasje");
        Assert.Equal("cancelled", await _day.StateOf(group, 7));
        await Staff.Press("Ta bort");
        Assert.Equal("on", await _day.StateOf(group, 7));
    }

    [Fact]
    public async Task a_program_must_choose_and_an_evening_that_stays_cancelled_can_return_from_the_page_of_its_course()
    {
        var course = await _day.AddActivity("Kurs", 18, [3, 10]);
        await CloseAndCancel(course, first: 10, last: 10);
        var choices = new[] { new { item = course, goesAhead = false } };

        await gateway
            .Operator.Post($"{Hours}/reopen", new { date = DateOf(10) })
            .IsProblem(409, "closing.choice_missing");
        await gateway.Operator.Post($"{Hours}/reopen", new { date = DateOf(10), choices }).IsStatus(200);
        Assert.Equal("cancelled", await _day.StateOf(course, 10));
        await Staff.Open($"{_day.Home}/aktiviteter/{course}");
        await Staff.Open(Staff.Page.QuerySelector("a[href*='/angre/']")!.GetAttribute("href")!);
        await Staff.Press("Angre avlysningen");

        Assert.Equal("on", await _day.StateOf(course, 10));
    }

    [Fact]
    public async Task an_undone_cancellation_goes_ahead_with_one_message_during_shorter_hours()
    {
        var course = await _day.AddActivity("Kurs", 13, [0, 7, 14]);
        var film = await _day.AddActivity("Kino", 14);
        var group = await _day.AddGroup("Kafé", 13);
        var mailbox = gateway.Mailbox("liv");
        await _day.AddParticipant(course, "Liv Prøve", mailbox);
        var link = await gateway.WaitForMailedLink(mailbox);
        await Staff.Open(_day.Home);
        await Staff.Open(Staff.Page.QuerySelector($"a[href$='{group}~1300']")!.GetAttribute("href")!);
        await Staff.Press("Avlys");
        var closing = new
        {
            date = DateOf(0),
            times = new[] { new { starts = "10:00", ends = "12:00" } },
            reason = "Personalmøte",
            choices = new[] { course, film }.Select(item => new { item, goesAhead = false }),
        };
        await gateway.Operator.Post($"{Hours}/close", closing).IsStatus(200);
        await gateway.WaitForMail(mailbox, 2);

        for (var undone = 0; undone < 3; undone++)
        {
            await _day.FollowFromFirstPage("Angre");
            await Staff.Press("Angre avlysningen");
        }

        await Assert.AllAsync([course, film, group], async id => Assert.Equal("on", await _day.StateOf(id)));
        var mail = await gateway.WaitForMail(mailbox, 3);
        Assert.StartsWith("Blir noe av likevel", mail.Subject, StringComparison.Ordinal);
        var ownPage = await gateway.ReadPageBehind(link);
        Assert.Contains("Endret etter påmeldingen: om det blir noe av.", ownPage, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_reopening_that_would_only_leave_shorter_hours_gets_409()
    {
        var shorter = new { date = DateOf(1), times = new[] { new { starts = "10:00", ends = "12:00" } } };
        await gateway.Operator.Post($"{Hours}/close", shorter).IsStatus(200);

        await gateway.Operator.Post($"{Hours}/reopen", new { date = DateOf(1) }).IsProblem(409, "closing.not_closed");
        await gateway.Operator.Post($"{Hours}/reopen", new { date = DateOf(2) }).IsStatus(200);
    }

    [Theory, InlineData(17), InlineData(19)]
    public async Task somebody_who_was_checked_in_hears_that_the_evening_has_moved(int hour)
    {
        var film = await _day.AddActivity("Kino", 18);
        var mailbox = gateway.Mailbox("liv");
        await _day.AddParticipant(film, "Liv Prøve", mailbox);
        await gateway.WaitForMail(mailbox);
        await _day.SetClockTo(hour);
        await _day.OpenList(film);
        await Staff.Press("Kryss av");
        var move = new
        {
            starts = _day.TimeOn(7, 18),
            reason = "Filmen kom ikke",
            reasonIsPublic = true,
        };

        await gateway.Operator.Patch($"/v1/activities/{film}", move, IfMatch.Any).IsStatus(200);

        var registrations = await gateway.Operator.Get($"/v1/activities/{film}/registrations");
        Assert.Equal("registered", Assert.Single(registrations.Items).GetProperty("state").GetString());
        var mail = await gateway.WaitForMail(mailbox, 2);
        Assert.Contains("Filmen kom ikke", mail.Text, StringComparison.Ordinal);
    }

    private string DateOf(int daysLater) => $"{_day.Today.AddDays(daysLater):O}";

    private async Task CloseAndCancel(string item, int first, int last)
    {
        var choices = new[] { new { item, goesAhead = false } };
        var closing = new
        {
            date = DateOf(first),
            until = DateOf(last),
            reason = "Oppussing",
            choices,
        };
        await gateway.Operator.Post($"{Hours}/close", closing).IsStatus(200);
    }
}
