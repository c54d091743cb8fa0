using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.ExternalCalendars;

/// <summary>Hours pass, and nobody opens the desk.</summary>
[Collection("passing months"), Trait("Size", "rest")]
public sealed class PollingACalendar(AgeingSessions gateway)
{
    [Fact]
    public async Task the_poller_brings_a_new_time_after_half_an_hour()
    {
        await using var desk = await CalendarAtDesk.Open(gateway);
        CalendarEventLines quiz = new("quiz", "Quiz", desk.Monday, 18);
        await desk.FollowAll(quiz);
        desk.Serve(quiz with { Hour = 19 });
        await PollAfter(desk, TimeSpan.FromMinutes(29));
        Assert.Equal(["Quiz 0 18 on"], await desk.ReadAgenda());

        gateway.Clock.Now += TimeSpan.FromMinutes(1);

        await Waiting.Until(async () => await desk.ReadAgenda() is ["Quiz 0 19 on"]);
    }

    [Fact]
    public async Task visitors_are_asked_to_ring_after_a_day_without_a_readable_answer()
    {
        await using var desk = await CalendarAtDesk.Open(gateway);
        CalendarEventLines quiz = new("quiz", "Quiz", desk.Monday, 18);
        await desk.FollowAll(quiz);
        desk.Respond("200 OK", PublishedCalendars.Google(quiz)[..200]);

        await PollAfter(desk, TimeSpan.FromHours(23));
        Assert.Equal(["Quiz 0 18 on"], await desk.ReadAgenda());
        Assert.Equal(["calendar.failing: Kalenderen dere følger"], await desk.ReadTasks());

        await PollAfter(desk, TimeSpan.FromHours(1));
        Assert.Equal(["Quiz 0 18 ring-first"], await desk.ReadAgenda());

        desk.Serve(quiz);
        await PollAfter(desk, TimeSpan.FromMinutes(30));
        Assert.Equal(["Quiz 0 18 on"], await desk.ReadAgenda());
        Assert.Empty(await desk.ReadTasks());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task a_held_activity_is_unlisted_while_its_entry_is_private(bool isDateOfSeries)
    {
        await using var desk = await CalendarAtDesk.Open(gateway);
        CalendarEventLines quiz = new("quiz", "Quiz", desk.Monday, 18);
        var entry = isDateOfSeries ? quiz.With("RRULE:FREQ=DAILY;INTERVAL=9;COUNT=2") : quiz;
        await desk.FollowAll(entry);
        var id = await desk.FindItem("Quiz");
        await PollAfter(desk, Oslo.StartOfNextDay(desk.Monday.AddDays(2)) - gateway.Clock.Now);
        await gateway.Operator.Post($"/v1/activities/{id}/hold", null, IfMatch.Any).IsStatus(200);

        var privateDate = quiz.Moving(desk.Monday, desk.Monday, 18).With("CLASS:PRIVATE");
        string[] events = isDateOfSeries ? [entry, privateDate] : [quiz.With("CLASS:PRIVATE")];
        desk.Serve(events);
        await PollAfter(desk, TimeSpan.FromHours(1));
        await PollAfter(desk, TimeSpan.FromHours(1));
        Assert.DoesNotContain(id, await ListActivityIds(desk));

        desk.Serve(entry);
        await PollAfter(desk, TimeSpan.FromHours(1));
        Assert.Contains(id, await ListActivityIds(desk));
    }

    private async Task<string[]> ListActivityIds(CalendarAtDesk desk)
    {
        var list = await gateway.Public.Get($"/v1/activities?centre={desk.Centre}").IsStatus(200);
        return [.. list.Items.Select(it => it.GetProperty("id").GetString()!)];
    }

    private Task PollAfter(CalendarAtDesk desk, TimeSpan time)
    {
        gateway.Clock.Now += time;
        return gateway
            .Services.GetRequiredService<IGrainFactory>()
            .ExternalCalendar(new(desk.Centre))
            .PollIfDue(default);
    }
}
