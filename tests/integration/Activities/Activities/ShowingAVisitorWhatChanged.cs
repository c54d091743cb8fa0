using System.Text;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities;

[Collection("site")]
[Trait("Size", "rest")]
public class ShowingAVisitorWhatChanged(RunningGateway gateway)
{
    [Theory, InlineData("cancelled", "Avlyst"), InlineData("postponed", "Utsatt")]
    public async Task a_form_that_was_open_names_the_cancellation_and_its_reason(string state, string label)
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        using var visitor = await gateway.Visit($"/pamelding/{path.Split('/')[^1]}");
        await editor.Post($"{path}/shape", ExampleItems.Shape(state, "Vannskade"), IfMatch.Any).IsStatus(200);

        await visitor.Press("Meld meg på", ("navn", "Liv"), ("kontakt", "912 34 567"));

        visitor.Shows($"{label}. Vannskade");
    }

    [Fact]
    public async Task the_form_of_a_hybrid_activity_says_that_its_room_is_full()
    {
        var hybrid = new
        {
            owner = await gateway.CreateCentre(),
            kind = "course",
            title = "Kurs",
            format = "hybrid",
            starts = TestClock.Now.AddDays(2),
            ends = TestClock.Now.AddDays(2).AddHours(1),
            pools = new { physical = new { capacity = 1 }, digital = new { capacity = 9 } },
            publish = true,
        };
        var id = (await gateway.Operator.Post("/v1/activities", hybrid).IsStatus(201)).Text("id");
        using var first = await gateway.SignUp(id, "Liv", "912 34 567");

        using var form = await gateway.Visit($"/pamelding/{id}");

        var choices = form.Page.QuerySelectorAll("label:has([name=hvordan])");
        Assert.Equal([true, false], choices.Select(it => it.TextContent.Contains("fullt", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task a_higher_price_is_mailed_and_marked_on_her_page_but_a_lower_one_is_only_shown()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        await editor.Patch(path, new { price = "150 kr" }, IfMatch.Any).IsStatus(200);
        var address = gateway.Mailbox("liv");
        using var liv = await gateway.SignUp(path, "Liv", $"{address} 912 34 567");
        Assert.Contains("Pris: 150 kr", (await gateway.WaitForMail(address)).Text, StringComparison.Ordinal);

        await editor.Patch(path, new { price = "100 kr" }, IfMatch.Any).IsStatus(200);
        await liv.Open(liv.Path);
        liv.Shows("100 kr");
        liv.ShowsNo("høyere pris");

        await editor.Patch(path, new { price = "900 kr" }, IfMatch.Any).IsStatus(200);
        var mail = await gateway.WaitForMail(address, 2);
        await liv.Open(liv.Path);
        Assert.EndsWith("(høyere pris)", mail.Subject, StringComparison.Ordinal);
        Assert.Contains("Pris: 900 kr", mail.Text, StringComparison.Ordinal);
        liv.Shows("høyere pris");
    }

    [Fact]
    public async Task a_price_that_rises_during_a_postponement_is_mailed()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("liv");
        using var liv = await gateway.SignUp(path, "Liv", address);
        await gateway.WaitForMail(address);
        await editor.Post($"{path}/shape", new { to = "postponed", reason = "Sykdom" }, IfMatch.Any).IsStatus(200);
        await gateway.WaitForMail(address, 2);

        await editor.Patch(path, new { price = "900 kr" }, IfMatch.Any).IsStatus(200);

        var mail = await gateway.WaitForMail(address, 3);
        Assert.Contains("Pris: 900 kr (høyere enn før)", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task her_calendar_is_cancelled_when_she_leaves_and_no_other_is()
    {
        var (_, _, path) = await RegisteringByName.Open(gateway, 5);
        using var liv = await gateway.SignUp(path, "Liv", "912 34 567");
        using var nils = await gateway.SignUp(path, "Nils", "923 45 678");
        var calendar = CalendarOf(liv);
        var shared = calendar.Split('?')[0];
        var code = calendar.Split('=')[^1];
        var before = await Read(calendar);

        await liv.Press("Meld meg av");

        var after = await Read(calendar);
        Assert.Contains("STATUS:CONFIRMED", before, StringComparison.Ordinal);
        Assert.Contains("STATUS:CANCELLED", after, StringComparison.Ordinal);
        Assert.Contains(code, after, StringComparison.Ordinal);
        Assert.True(SequenceIn(after) > SequenceIn(before));
        Assert.Contains("STATUS:CONFIRMED", await Read(CalendarOf(nils)), StringComparison.Ordinal);
        Assert.Contains("STATUS:CONFIRMED", await Read(shared), StringComparison.Ordinal);
        Assert.Null(await gateway.ReadPageBehind($"/pamelding/{path.Split('/')[^1]}/{code}"));
        var withPrivateCode = await Read($"{shared}?participant={nils.Path.Split('/')[^1]}");
        Assert.Contains("STATUS:TENTATIVE", withPrivateCode, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_replaced_link_ends_her_calendar_address_and_her_page_has_the_new_one()
    {
        var (_, _, path) = await RegisteringByName.Open(gateway, 5);
        using var liv = await gateway.SignUp(path, "Liv", "912 34 567");
        var first = CalendarOf(liv);
        var seated = await Read(first);
        await liv.Press("Lag ny lenke");
        var second = CalendarOf(liv);
        await liv.Press("Lag ny lenke");
        var current = CalendarOf(liv);
        var ended = await Read(first);
        Assert.Contains("STATUS:CONFIRMED", await Read(current), StringComparison.Ordinal);

        await liv.Press("Meld meg av");

        Assert.Contains("STATUS:TENTATIVE", ended, StringComparison.Ordinal);
        Assert.Contains("hent den nye adressen", ended, StringComparison.Ordinal);
        Assert.True(SequenceIn(ended) > SequenceIn(seated));
        Assert.Equal(ended, await Read(first));
        Assert.Contains("STATUS:TENTATIVE", await Read(second), StringComparison.Ordinal);
        Assert.Contains("STATUS:CANCELLED", await Read(current), StringComparison.Ordinal);
    }

    [Fact]
    public async Task her_dates_stay_cancelled_when_she_replaces_her_link_after_leaving()
    {
        var (_, _, path) = await RegisteringByName.Open(gateway, 5);
        using var liv = await gateway.SignUp(path, "Liv", "912 34 567");
        var calendar = CalendarOf(liv);
        await liv.Press("Meld meg av");

        await liv.Press("Lag ny lenke");

        Assert.Contains("STATUS:CANCELLED", await Read(calendar), StringComparison.Ordinal);
    }

    [Theory, InlineData("liv HANSEN", true), InlineData("Ola Hansen", false)]
    public async Task only_the_mailbox_learns_of_a_second_sign_up_with_the_same_name(string name, bool isSaid)
    {
        var (_, _, path) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("liv");
        using var first = await gateway.SignUp(path, "Liv Hansen", address);
        var firstMail = await gateway.WaitForMail(address);

        using var second = await gateway.SignUp(path, name, address);

        var secondMail = await gateway.WaitForMail(address, 2);
        Assert.DoesNotContain("ring senteret", firstMail.Text, StringComparison.Ordinal);
        Assert.Equal(isSaid, secondMail.Text.Contains("ring senteret", StringComparison.Ordinal));
        second.ShowsNo("flere ganger");
    }

    [Fact]
    public async Task a_moved_drop_in_leaves_a_line_on_each_of_its_old_days()
    {
        var owner = await gateway.CreateCentre();
        var dropIn = new
        {
            owner,
            kind = "gathering",
            title = "Vaffelkveld",
            format = "physical",
            access = "walk-in",
            starts = "2099-01-07T18:00",
            ends = "2099-01-07T20:00",
            publish = true,
        };
        var id = (await gateway.Operator.Post("/v1/activities", dropIn).IsStatus(201)).Text("id");

        await MoveTo("2099-01-14");
        Assert.Equal(["Flyttet til 14. januar"], await ReadLabelsInWeek("2099-01-05"));
        Assert.Equal(["Bare kom"], await ReadLabelsInWeek("2099-01-12"));

        await MoveTo("2099-01-15");
        await MoveTo("2099-01-21");
        await gateway.Operator.Patch($"/v1/activities/{id}", new { title = "Vafler" }, IfMatch.Any).IsStatus(200);
        Assert.Equal(["Flyttet til 21. januar"], await ReadLabelsInWeek("2099-01-05"));
        Assert.Equal(["Flyttet til 21. januar", "Flyttet til 21. januar"], await ReadLabelsInWeek("2099-01-12"));

        await MoveTo("2099-01-07");
        Assert.Equal(["Bare kom"], await ReadLabelsInWeek("2099-01-05"));
        Assert.Equal(["Flyttet til 7. januar"], await ReadLabelsInWeek("2099-01-19"));

        async Task MoveTo(string day)
        {
            var times = new { starts = $"{day}T18:00", ends = $"{day}T20:00" };
            await gateway.Operator.Patch($"/v1/activities/{id}", times, IfMatch.Any).IsStatus(200);
        }

        async Task<IEnumerable<string>> ReadLabelsInWeek(string monday)
        {
            using var week = await gateway.Visit($"/tilbud?senter={owner}&uke={monday}");
            return [.. week.Page.QuerySelectorAll(".days li b").Select(it => it.TextContent)];
        }
    }

    [Fact]
    public async Task a_moved_drop_in_of_two_days_leaves_a_line_on_both()
    {
        var owner = await gateway.CreateCentre();
        var dropIn = new
        {
            owner,
            kind = "gathering",
            title = "Åpen helg",
            format = "physical",
            access = "walk-in",
            starts = "2099-01-10T12:00",
            ends = "2099-01-11T15:00",
            programme = new[] { Session("2099-01-10"), Session("2099-01-11") },
            publish = true,
        };
        var id = (await gateway.Operator.Post("/v1/activities", dropIn).IsStatus(201)).Text("id");

        var move = new
        {
            starts = "2099-01-17T12:00",
            ends = "2099-01-18T15:00",
            programme = new[] { Session("2099-01-17"), Session("2099-01-18") },
        };
        await gateway.Operator.Patch($"/v1/activities/{id}", move, IfMatch.Any).IsStatus(200);

        using var week = await gateway.Visit($"/tilbud?senter={owner}&uke=2099-01-05");
        Assert.Equal(2, week.Page.QuerySelectorAll(".days li b").Length);

        static object Session(string day) =>
            new
            {
                title = "Åpent hus",
                starts = $"{day}T12:00",
                ends = $"{day}T15:00",
            };
    }

    private static string CalendarOf(Visitor participant) =>
        participant.Page.QuerySelector("a[type='text/calendar']")!.GetAttribute("href")!;

    private static int SequenceIn(string calendar) =>
        int.Parse(calendar.Split("SEQUENCE:")[1].Split('\r')[0], provider: null);

    private async Task<string> Read(string address)
    {
        var reply = await gateway.Public.Get(address).IsStatus(200);
        return Encoding.UTF8.GetString(reply.Body).Replace("\r\n ", "", StringComparison.Ordinal);
    }
}
