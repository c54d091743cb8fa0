using System.Text;
using Microsoft.Extensions.DependencyInjection;

namespace NetworkBackend.Tests.ExternalCalendars.Desk;

/// <summary>Somebody has signed up for a calendar's entry, and a colleague then marks the entry as private.</summary>
[Collection("sources"), Trait("Size", "rest")]
public sealed class TurningAnEntryPrivate(RunningGateway gateway) : IAsyncLifetime
{
    private const string Title = "Sorggruppe";

    private CalendarAtDesk _desk = null!;

    private CalendarEventLines Single => new("group", Title, _desk.Monday, 11);

    private CalendarEventLines Series => Single.Weekly(until: _desk.Monday.AddDays(7));

    private CalendarEventLines LaterPart =>
        new CalendarEventLines("group_R2", Title, _desk.Monday.AddDays(15), 14).Weekly();

    public async Task InitializeAsync() => _desk = await CalendarAtDesk.Open(gateway);

    public async Task DisposeAsync() => await _desk.DisposeAsync();

    [Theory, InlineData(false, "PRIVATE"), InlineData(false, "CONFIDENTIAL"), InlineData(true, "PRIVATE")]
    public async Task the_item_leaves_all_public_lists_and_is_not_cancelled(bool isWeekly, string privacy)
    {
        var entry = isWeekly ? Series : Single;
        var activity = await FollowWithSignUp(isWeekly);

        await _desk.Change(entry.With($"CLASS:{privacy}"));
        await RelayChanges();

        _desk.Staff.Shows("Dette er nå privat i kalenderen");
        await AssertIsInNoPublicList();
        Assert.Equal("open", await ReadState(activity));
        Assert.Equal(Title, (await gateway.Public.Get($"/v1/activities/{activity}").IsStatus(200)).Text("title"));
        Assert.Equal(["calendar.review: 1 oppføring"], await _desk.ReadTasks());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task the_item_returns_when_the_entry_is_public_again(bool isWeekly)
    {
        var entry = isWeekly ? Series : Single;
        var activity = await FollowWithSignUp(isWeekly);
        var before = await _desk.ReadAgenda();
        await _desk.Change(entry.With("CLASS:PRIVATE"));

        await _desk.Change(entry);

        Assert.Equal(before, await _desk.ReadAgenda());
        Assert.Contains(activity, await ReadPublic($"/v1/activities?centre={_desk.Centre}"));
        Assert.Empty(await _desk.ReadTasks());
    }

    [Fact]
    public async Task an_unticked_row_leaves_the_activity_unlisted()
    {
        await FollowWithSignUp(isWeekly: false);
        await _desk.Change(Single.With("CLASS:PRIVATE"));

        await _desk.Save(_ => false);

        await AssertIsInNoPublicList();
        Assert.Empty(await _desk.ReadTasks());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_ticked_row_cancels_the_date_with_seats(bool isWeekly)
    {
        var activity = await FollowWithSignUp(isWeekly);
        await _desk.Change((isWeekly ? Series : Single).With("CLASS:PRIVATE"));
        await RelayChanges();

        await _desk.Save(_ => true);
        await RelayChanges();

        Assert.Equal("cancelled", await ReadState(activity));
        await AssertIsInNoPublicList();
    }

    [Fact]
    public async Task an_activity_that_staff_list_again_stays_listed()
    {
        var activity = await FollowWithSignUp(isWeekly: false);
        await _desk.Change(Single.With("CLASS:PRIVATE"));

        await gateway.Operator.Patch($"/v1/activities/{activity}", new { listed = true }, IfMatch.Any).IsStatus(200);
        await _desk.Review();

        Assert.Single(await _desk.ReadAgenda());
    }

    [Fact]
    public async Task an_activity_that_staff_had_unlisted_does_not_return_with_its_entry()
    {
        var activity = await FollowWithSignUp(isWeekly: false);
        await gateway.Operator.Patch($"/v1/activities/{activity}", new { listed = false }, IfMatch.Any).IsStatus(200);
        await _desk.Change(Single.With("CLASS:PRIVATE"));

        await _desk.Change(Single);

        Assert.Empty(await _desk.ReadAgenda());
    }

    [Fact]
    public async Task a_split_series_is_hidden_while_one_part_is_private()
    {
        await _desk.FollowAll(Series, LaterPart);
        var before = await _desk.ReadAgenda();

        await _desk.Change(Series, LaterPart.With("CLASS:PRIVATE"));

        await AssertIsInNoPublicList();
        await _desk.Change(Series, LaterPart);
        Assert.Equal(before, await _desk.ReadAgenda());
    }

    [Fact]
    public async Task a_split_series_that_staff_publish_again_follows_only_its_public_part()
    {
        await _desk.FollowAll(Series, LaterPart);
        var offering = await _desk.FindItem(Title);
        await _desk.Change(Series, LaterPart.With("CLASS:PRIVATE"));

        await gateway.Operator.Post($"/v1/offerings/{offering}/publish", null, IfMatch.Any).IsStatus(200);
        await _desk.Review();

        var held = (await _desk.ReadAgenda()).Where(it => it.EndsWith(" on", StringComparison.Ordinal));
        Assert.Equal([$"{Title} 0 11 on", $"{Title} 7 11 on"], held);
    }

    /// <summary>Returns the id of the activity that has the seat.</summary>
    private async Task<string> FollowWithSignUp(bool isWeekly)
    {
        await _desk.FollowAll(isWeekly ? Series : Single);
        var item = await _desk.FindItem(Title);
        var activity = isWeekly ? await AddDateWithSeats(item) : item;
        var path = $"/v1/activities/{activity}";
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{path}/registrations", new { name = "Liv Prøve" }).IsStatus(201);
        await RelayChanges();
        return activity;
    }

    private async Task<string> AddDateWithSeats(string offering)
    {
        var date = ExampleItems.Activity(
            _desk.Centre,
            $"{_desk.Monday:O}T11:00",
            $"{_desk.Monday:O}T12:00",
            Title,
            kind: "gathering",
            seats: 10,
            place: "Hamar",
            offering: offering
        );
        var id = (await gateway.Operator.Post("/v1/activities", date).IsStatus(201)).Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        return id;
    }

    private Task RelayChanges() =>
        gateway.Services.GetRequiredService<IGrainFactory>().VenueChangeRelay.RelayPendingChanges(default);

    private async Task<string> ReadState(string activity) =>
        (await gateway.Operator.Get($"/v1/activities/{activity}").IsStatus(200)).Text("state");

    private async Task<string> ReadPublic(string path) =>
        Encoding.UTF8.GetString((await gateway.Public.Get(path).IsStatus(200)).Body);

    private async Task AssertIsInNoPublicList()
    {
        var centre = _desk.Centre;
        string[] paths =
        [
            $"/v1/activities?centre={centre}",
            $"/v1/offerings?centre={centre}",
            $"/v1/updates?centre={centre}",
            $"/sentre/{centre}",
            $"/calendars/centres/{centre}.ics",
            $"/feeds/activities.rss?centre={centre}",
        ];
        Assert.Empty(await _desk.ReadAgenda());
        foreach (var path in paths)
        {
            Assert.DoesNotContain(Title, await ReadPublic(path));
        }
    }
}
