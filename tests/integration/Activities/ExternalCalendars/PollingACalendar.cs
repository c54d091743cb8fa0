using Microsoft.Extensions.DependencyInjection;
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

    private Task PollAfter(CalendarAtDesk desk, TimeSpan time)
    {
        gateway.Clock.Now += time;
        return gateway
            .Services.GetRequiredService<IGrainFactory>()
            .ExternalCalendar(new(desk.Centre))
            .PollIfDue(default);
    }
}
