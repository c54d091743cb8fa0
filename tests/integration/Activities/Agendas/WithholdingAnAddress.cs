using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Agendas;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Offerings.Desk;
using static NetworkBackend.Tests.Offerings.Desk.ListDesk;

namespace NetworkBackend.Tests.Agendas;

/// <summary>A group meets in Skjulveien on Tuesdays, and some of its dates have seats.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class WithholdingAnAddress(RunningGateway gateway) : IAsyncLifetime
{
    private const string Place = "Skjulveien 7, Hamar";
    private const string OnContact = "Du får adressen når du tar kontakt.";

    private static readonly object elsewhere = new { kind = "elsewhere" };
    private static readonly string lastWeek = $"{DateOnly.FromDateTime(TestClock.Now.UtcDateTime).AddDays(-7):O}";

    private ListDesk _desk = null!;
    private string _group = "";

    private Client Staff => gateway.Operator;

    public async Task InitializeAsync()
    {
        _desk = await Open(gateway);
        await _desk.PasteAndSave("Navn;Når\nSorggruppe;tirsdag 11-13");
        _group = await _desk.GroupPath("Sorggruppe");
        await ChangeGroup(new { address = "Skjulveien 7", location = elsewhere });
    }

    public Task DisposeAsync()
    {
        _desk.Dispose();
        return Task.CompletedTask;
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_finished_date_shows_only_its_town(bool isHeld)
    {
        var date = await PublishDate(lastWeek);
        if (isHeld)
        {
            await Staff.Post($"{date}/hold", null, IfMatch.Any).IsStatus(200);
        }

        await ChangeGroup(new { address = "" });

        await AssertShowsOnlyTown(date);
    }

    [Fact]
    public async Task a_finished_date_keeps_its_place_after_a_move_and_its_town_once_the_address_is_withheld()
    {
        var date = await PublishDate(lastWeek);
        await ChangeGroup(new { town = "Elverum", address = "Storgata 9" });
        Assert.Equal(Place, (await gateway.Public.Get(date)).Text("place"));

        await ChangeGroup(new { address = "" });

        await AssertShowsOnlyTown(date);
    }

    [Theory, InlineData("pause"), InlineData("end")]
    public async Task the_dates_of_a_paused_or_ended_group_lose_the_address_at_once(string step)
    {
        string[] dates = [await PublishDate(lastWeek), await PublishDate(Day(1))];
        await Staff.Post($"{_group}/{step}", null, IfMatch.Any).IsStatus(200);
        await CatchUp();

        await ChangeGroup(new { address = "" });

        await AssertShowsOnlyTown(dates[0]);
        await AssertShowsOnlyTown(dates[1]);
    }

    [Fact]
    public async Task a_finished_date_keeps_its_place_until_the_texts_of_its_ended_group_are_erased()
    {
        var date = await PublishDate(lastWeek);
        await Staff.Post($"{_group}/end", null, IfMatch.Any).IsStatus(200);
        await CatchUp();
        Assert.Equal(Place, (await gateway.Public.Get(date)).Text("place"));

        await Staff.Post($"{_group}/redactions", new { reason = "Privat adresse" }, IfMatch.Any).IsStatus(200);
        await CatchUp();

        await AssertShowsOnlyTown(date);
    }

    [Fact]
    public async Task a_date_with_only_the_street_loses_an_address_that_had_more_words()
    {
        await ChangeGroup(new { address = "Skjulvn. 7 inngang bak" });
        var date = await PublishDate(Day(1));

        await ChangeGroup(new { address = "" });

        await AssertShowsOnlyTown(date);
    }

    [Fact]
    public async Task a_draft_does_not_publish_the_address_later()
    {
        var date = await DraftDate(Day(1));

        await ChangeGroup(new { address = "" });
        await Staff.Post($"{date}/confirm", null, IfMatch.Any).IsStatus(200);

        await AssertShowsOnlyTown(date);
    }

    [Fact]
    public async Task a_participant_reads_how_to_get_the_address()
    {
        var date = await PublishDate(Day(1));
        var id = date.Split('/')[^1];
        await Staff.Post($"{date}/open", null, IfMatch.Any).IsStatus(200);
        using var participant = await gateway.Visit($"/pamelding/{id}");
        participant.ShowsNo(OnContact);

        await ChangeGroup(new { address = "" });

        await participant.Open($"/aktiviteter/{id}");
        participant.Shows(OnContact);
        await participant.Open($"/pamelding/{id}");
        participant.Shows(OnContact);
        await participant.Press("Meld meg på", ("navn", "Per Prøve"), ("kontakt", gateway.Mailbox("per")));
        Assert.Contains(OnContact, participant.Page.QuerySelector("dl.facts")!.TextContent, StringComparison.Ordinal);
        Assert.Contains(OnContact, await ReadPublicly($"/calendars/appointments/{id}.ics"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_date_with_only_a_town_does_not_call_a_published_address_withheld()
    {
        var date = await PublishDate(Day(1));
        await Staff.Patch(date, new { place = "Hamar" }, IfMatch.Any).IsStatus(200);

        using var visitor = await gateway.Visit($"/aktiviteter/{date.Split('/')[^1]}");

        visitor.ShowsNo(OnContact);
    }

    private async Task AssertShowsOnlyTown(string date)
    {
        var id = date.Split('/')[^1];
        Assert.Equal("Hamar", (await gateway.Public.Get(date)).Text("place"));
        string[] paths =
        [
            $"/aktiviteter/{id}",
            $"/calendars/activities/{id}.ics",
            $"/v1/agenda?centre={_desk.Centre}&from={lastWeek}&to={lastWeek}",
            $"/v1/updates?centre={_desk.Centre}",
        ];
        foreach (var path in paths)
        {
            Assert.DoesNotContain("Skjulveien", await ReadPublicly(path), StringComparison.Ordinal);
        }
    }

    private async Task<string> ReadPublicly(string path)
    {
        var reply = await gateway.Public.Get(path).IsStatus(200);
        return System.Text.Encoding.UTF8.GetString(reply.Body);
    }

    private async Task<string> DraftDate(string day)
    {
        var activity = ExampleItems.Activity(
            _desk.Centre,
            $"{day}T11:00",
            $"{day}T13:00",
            seats: 10,
            place: Place,
            location: elsewhere,
            offering: _group.Split('/')[^1]
        );
        var created = await Staff.Post("/v1/activities", activity).IsStatus(201);
        return $"/v1/activities/{created.Text("id")}";
    }

    private async Task<string> PublishDate(string day)
    {
        var date = await DraftDate(day);
        await Staff.Post($"{date}/confirm", null, IfMatch.Any).IsStatus(200);
        return date;
    }

    private async Task ChangeGroup(object fields)
    {
        await Staff.Patch(_group, fields, IfMatch.Any).IsStatus(200);
        await CatchUp();
    }

    private Task CatchUp() => DependentItems.CatchUp(gateway.Services.GetRequiredService<IGrainFactory>());
}
